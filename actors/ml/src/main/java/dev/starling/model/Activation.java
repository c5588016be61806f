package dev.starling.model;

/**
 * Element-wise activation functions, applied to arrays so that the loops vectorize. The derivative
 * is computed from the activation's output or from a memo, because the backward pass no longer has
 * its input.
 */
enum Activation {
  /** Identity, for the output layer, whose non-linearity is part of the loss. */
  LINEAR(Layer.End.LINEAR) {
    @Override
    void apply(float[] values, float[] memo, int count) {}

    @Override
    void multiplyByDerivative(float[] deltas, float[] activated, float[] memo, int count) {}

    @Override
    double initialBound(int inputs, int outputs) {
      return xavierBound(inputs, outputs);
    }
  },

  /** max(0, x). */
  RELU(Layer.End.RELU) {
    @Override
    void apply(float[] values, float[] memo, int count) {
      for (int i = 0; i < count; i++) {
        values[i] = Math.max(values[i], 0);
      }
    }

    @Override
    void multiplyByDerivative(float[] deltas, float[] activated, float[] memo, int count) {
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
    void apply(float[] values, float[] memo, int count) {
      for (int i = 0; i < count; i++) {
        values[i] = Exponential.tanh(values[i]);
      }
    }

    @Override
    void multiplyByDerivative(float[] deltas, float[] activated, float[] memo, int count) {
      for (int i = 0; i < count; i++) {
        deltas[i] *= 1 - activated[i] * activated[i];
      }
    }

    @Override
    double initialBound(int inputs, int outputs) {
      return xavierBound(inputs, outputs);
    }
  },

  /**
   * x·(1 + q)/2 with q = x/√(x² + 3): SiLU with an algebraic sigmoid, which vectorizes. The memo
   * holds q.
   */
  ALGEBRAIC_SILU(Layer.End.ALGEBRAIC_SILU) {
    @Override
    boolean needsMemo() {
      return true;
    }

    @Override
    void apply(float[] values, float[] memo, int count) {
      // Java 17 vectorizes only short loop bodies.
      for (int i = 0; i < count; i++) {
        memo[i] = values[i] / (float) Math.sqrt(values[i] * values[i] + 3);
      }
      gate(values, memo, count);
    }

    private void gate(float[] values, float[] memo, int count) {
      for (int i = 0; i < count; i++) {
        values[i] *= 0.5f + 0.5f * memo[i];
      }
    }

    @Override
    void multiplyByDerivative(float[] deltas, float[] activated, float[] memo, int count) {
      for (int i = 0; i < count; i++) {
        deltas[i] *= 0.5f + memo[i] * (1 - 0.5f * memo[i] * memo[i]);
      }
    }

    @Override
    double initialBound(int inputs, int outputs) {
      return RELU.initialBound(inputs, outputs);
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

  /**
   * Returns whether the forward pass leaves a value per activation for the backward pass. Otherwise
   * the memo may be null.
   */
  boolean needsMemo() {
    return false;
  }

  /** Applies the activation in place to the first {@code count} pre-activations. */
  abstract void apply(float[] values, float[] memo, int count);

  /**
   * Converts, in place, the loss gradient with respect to the activations into the gradient with
   * respect to the pre-activations.
   */
  abstract void multiplyByDerivative(float[] deltas, float[] activated, float[] memo, int count);

  /**
   * Returns the bound b of the uniform weight initialization in ±b. ReLU and SiLU use He et al.
   * 2015 (eq. 10), variance 2/inputs; the others use Glorot and Bengio 2010 (eq. 16), variance
   * 2/(inputs+outputs).
   */
  abstract double initialBound(int inputs, int outputs);

  private static double xavierBound(int inputs, int outputs) {
    return Math.sqrt(6.0 / ((double) inputs + outputs));
  }
}
