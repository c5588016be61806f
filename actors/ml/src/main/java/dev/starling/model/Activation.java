package dev.starling.model;

/**
 * Element-wise activation functions, applied to arrays so that the loops vectorize. The derivative
 * is computed from the activation's output, because the backward pass no longer has its input.
 */
enum Activation {
  /** Identity, for the output layer, whose non-linearity is part of the loss. */
  LINEAR(Layer.End.LINEAR) {
    @Override
    void apply(float[] values, int count) {}

    @Override
    void multiplyByDerivative(float[] deltas, float[] activated, int count) {}

    @Override
    double initialBound(int inputs, int outputs) {
      return xavierBound(inputs, outputs);
    }
  },

  /** max(0, x). */
  RELU(Layer.End.RELU) {
    @Override
    void apply(float[] values, int count) {
      for (int i = 0; i < count; i++) {
        values[i] = Math.max(values[i], 0);
      }
    }

    @Override
    void multiplyByDerivative(float[] deltas, float[] activated, int count) {
      // A comparison would be a branch, mispredicted for every other value; this vectorizes.
      for (int i = 0; i < count; i++) {
        deltas[i] *= Math.min(activated[i] * LARGE * LARGE, 1);
      }
    }

    @Override
    double initialBound(int inputs, int outputs) {
      return Math.sqrt(6.0 / inputs);
    }
  },

  /** tanh x. */
  TANH(Layer.End.TANH) {
    @Override
    void apply(float[] values, int count) {
      for (int i = 0; i < count; i++) {
        values[i] = Exponential.tanh(values[i]);
      }
    }

    @Override
    void multiplyByDerivative(float[] deltas, float[] activated, int count) {
      for (int i = 0; i < count; i++) {
        deltas[i] *= 1 - activated[i] * activated[i];
      }
    }

    @Override
    double initialBound(int inputs, int outputs) {
      return xavierBound(inputs, outputs);
    }
  };

  /** Multiplying by this twice takes any positive float above 1 and leaves 0 unchanged. */
  private static final float LARGE = 0x1p75f;

  private final Layer.End end;

  Activation(Layer.End end) {
    this.end = end;
  }

  /** Returns this activation's name in a layer description. */
  Layer.End end() {
    return end;
  }

  /** Applies the activation in place to the first {@code count} pre-activations. */
  abstract void apply(float[] values, int count);

  /**
   * Converts, in place, the loss gradient with respect to the activations into the gradient with
   * respect to the pre-activations.
   */
  abstract void multiplyByDerivative(float[] deltas, float[] activated, int count);

  /**
   * Returns the bound b of the uniform weight initialization in ±b. ReLU uses He et al. 2015 (eq.
   * 10), variance 2/inputs; the others use Glorot and Bengio 2010 (eq. 16), variance
   * 2/(inputs+outputs).
   */
  abstract double initialBound(int inputs, int outputs);

  private static double xavierBound(int inputs, int outputs) {
    return Math.sqrt(6.0 / ((double) inputs + outputs));
  }
}
