package dev.starling.model;

import dev.starling.params.FloatWindow;
import java.util.Arrays;

/**
 * Element-wise activation functions, in the loops that a {@link FloatWindow} needs to vectorize.
 * The derivative is computed from the activation's output or from a memo, because the backward pass
 * no longer has its input.
 */
enum Activation {
  /** Identity, for the output layer, whose non-linearity is part of the loss. */
  LINEAR(Layer.End.LINEAR) {
    @Override
    void apply(FloatWindow values, float[] biases, float[] memo) {
      for (int i = 0, n = values.length(); i < n; i++) {
        values.set(i, values.get(i) + biases[i]);
      }
    }

    @Override
    void derivative(FloatWindow values, float[] memo, float[] slopes) {
      Arrays.fill(slopes, 0, values.length(), 1);
    }

    @Override
    double initialBound(int inputs, int outputs) {
      return xavierBound(inputs, outputs);
    }
  },

  /** max(0, x). */
  RELU(Layer.End.RELU) {
    @Override
    void apply(FloatWindow values, float[] biases, float[] memo) {
      for (int i = 0, n = values.length(); i < n; i++) {
        values.set(i, Math.max(values.get(i) + biases[i], 0));
      }
    }

    @Override
    void derivative(FloatWindow values, float[] memo, float[] slopes) {
      for (int i = 0, n = values.length(); i < n; i++) {
        slopes[i] = reluSlope(values.get(i));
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
    void apply(FloatWindow values, float[] biases, float[] memo) {
      for (int i = 0, n = values.length(); i < n; i++) {
        values.set(i, Exponential.tanh(values.get(i) + biases[i]));
      }
    }

    @Override
    void derivative(FloatWindow values, float[] memo, float[] slopes) {
      for (int i = 0, n = values.length(); i < n; i++) {
        slopes[i] = 1 - values.get(i) * values.get(i);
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
    void apply(FloatWindow values, float[] biases, float[] memo) {
      // Short loop bodies, which C2 vectorizes.
      for (int i = 0, n = values.length(); i < n; i++) {
        float x = values.get(i) + biases[i];
        memo[i] = x / (float) Math.sqrt(x * x + 3);
      }
      gate(values, biases, memo);
    }

    private void gate(FloatWindow values, float[] biases, float[] memo) {
      for (int i = 0, n = values.length(); i < n; i++) {
        values.set(i, (values.get(i) + biases[i]) * (0.5f + 0.5f * memo[i]));
      }
    }

    @Override
    void derivative(FloatWindow values, float[] memo, float[] slopes) {
      for (int i = 0, n = values.length(); i < n; i++) {
        slopes[i] = 0.5f + memo[i] * (1 - 0.5f * memo[i] * memo[i]);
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

  /** Adds the bias of the same index to each value, and applies the activation in place. */
  abstract void apply(FloatWindow values, float[] biases, float[] memo);

  /**
   * Writes the derivatives to {@code slopes}, from the values and the memo that {@link #apply} has
   * left.
   */
  abstract void derivative(FloatWindow values, float[] memo, float[] slopes);

  /**
   * Returns the bound b of the uniform weight initialization in ±b. ReLU and SiLU use He et al.
   * 2015 (eq. 10), variance 2/inputs; the others use Glorot and Bengio 2010 (eq. 16), variance
   * 2/(inputs+outputs).
   */
  abstract double initialBound(int inputs, int outputs);

  /**
   * Returns 1 for a positive output of ReLU, and 0 for 0. A comparison would be a branch,
   * mispredicted for every other value; this vectorizes.
   */
  static float reluSlope(float activated) {
    return Math.min(activated * LARGE * LARGE, 1);
  }

  private static double xavierBound(int inputs, int outputs) {
    return Math.sqrt(6.0 / ((double) inputs + outputs));
  }
}
