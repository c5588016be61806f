package dev.starling.model;

/**
 * Loss functions, each with the output activation that turns raw outputs (logits) into predictions.
 * They work on arrays of rows × width, in place where possible. The loss is the mean over the rows,
 * and the deltas are the gradient of that mean.
 */
enum Loss {
  /** ½(y − t)², one output. */
  SQUARED(Layer.End.LINEAR) {
    @Override
    double lossAndDeltas(float[] outputs, int width, Batch batch, float[] deltas) {
      int rows = batch.rows();
      float share = 1f / rows;
      double sum = 0;
      for (int row = 0; row < rows; row++) {
        float error = outputs[row] - batch.target(row);
        float weight = batch.weight(row);
        sum += 0.5 * weight * error * error;
        deltas[row] = error * share * weight;
      }
      return sum / rows;
    }

    @Override
    void toPredictions(float[] outputs, int width, int rows) {}
  },

  /**
   * Binary cross-entropy of a logit z with p = 1/(1+e^−z): log(1+e^z) − t·z, in a form that does
   * not overflow.
   */
  LOGISTIC(Layer.End.SIGMOID) {
    @Override
    double lossAndDeltas(float[] outputs, int width, Batch batch, float[] deltas) {
      int rows = batch.rows();
      float share = 1f / rows;
      double sum = 0;
      for (int row = 0; row < rows; row++) {
        float z = outputs[row];
        float target = batch.target(row);
        requireBinary(target);
        float small = Exponential.exp(-Math.abs(z));
        float weight = batch.weight(row);
        sum += weight * (Math.max(z, 0) - target * z + Exponential.log1p(small));
        deltas[row] = (probability(z, small) - target) * share * weight;
      }
      return sum / rows;
    }

    @Override
    void toPredictions(float[] outputs, int width, int rows) {
      for (int row = 0; row < rows; row++) {
        float z = outputs[row];
        outputs[row] = probability(z, Exponential.exp(-Math.abs(z)));
      }
    }
  },

  /** Cross-entropy of a softmax over the outputs, one per class. */
  SOFTMAX(Layer.End.SOFTMAX) {
    @Override
    double lossAndDeltas(float[] outputs, int width, Batch batch, float[] deltas) {
      int rows = batch.rows();
      float share = 1f / rows;
      double sum = 0;
      for (int row = 0; row < rows; row++) {
        int from = row * width;
        int label = batch.label(row);
        requireClass(label, width);
        float highest = highest(outputs, from, width);
        float total = exponentials(outputs, from, width, highest, deltas);
        float weight = batch.weight(row);
        sum += weight * (StrictMath.log(total) + highest - outputs[from + label]);
        multiply(deltas, from, width, weight * share / total);
        deltas[from + label] -= weight * share;
      }
      return sum / rows;
    }

    @Override
    void toPredictions(float[] outputs, int width, int rows) {
      for (int row = 0; row < rows; row++) {
        int from = row * width;
        float highest = highest(outputs, from, width);
        float total = exponentials(outputs, from, width, highest, outputs);
        multiply(outputs, from, width, 1 / total);
      }
    }
  },

  /**
   * {@link #SOFTMAX} with negligible deltas set to 0. Once a deep network separates the classes,
   * their products would be subnormal numbers, on which a processor is many times slower.
   */
  FLUSHED_SOFTMAX(Layer.End.SOFTMAX) {
    @Override
    double lossAndDeltas(float[] outputs, int width, Batch batch, float[] deltas) {
      double mean = SOFTMAX.lossAndDeltas(outputs, width, batch, deltas);
      for (int i = 0; i < batch.rows() * width; i++) {
        deltas[i] = Math.abs(deltas[i]) < NEGLIGIBLE_DELTA ? 0 : deltas[i];
      }
      return mean;
    }

    @Override
    void toPredictions(float[] outputs, int width, int rows) {
      SOFTMAX.toPredictions(outputs, width, rows);
    }
  };

  private static final float NEGLIGIBLE_DELTA = 1e-10f;
  private static final int ONE_BITS = Float.floatToRawIntBits(1);

  private final Layer.End end;

  Loss(Layer.End end) {
    this.end = end;
  }

  /** Returns the output activation that {@link #toPredictions} applies. */
  Layer.End end() {
    return end;
  }

  /**
   * Computes the batch's mean loss and its gradient with respect to the outputs.
   *
   * @param outputs rows × width raw outputs; not modified
   * @param deltas receives the rows × width gradient
   */
  abstract double lossAndDeltas(float[] outputs, int width, Batch batch, float[] deltas);

  /** Converts logits to probabilities in place; leaves regression outputs unchanged. */
  abstract void toPredictions(float[] outputs, int width, int rows);

  /** Computes the sigmoid 1/(1+e^−z) from {@code small} = e^−|z|, which cannot overflow. */
  private static float probability(float z, float small) {
    // Select with a bit mask: a branch on the sign would be mispredicted for every other sample.
    int isNegative = Float.floatToRawIntBits(z) >> (Integer.SIZE - 1);
    int above = ONE_BITS ^ ((ONE_BITS ^ Float.floatToRawIntBits(small)) & isNegative);
    return Float.intBitsToFloat(above) / (1 + small);
  }

  private static float highest(float[] values, int from, int count) {
    float highest = values[from];
    for (int i = from + 1; i < from + count; i++) {
      highest = Math.max(highest, values[i]);
    }
    return highest;
  }

  /**
   * Writes e^(value − highest) to {@code target}, which may be {@code values}, and returns the sum.
   */
  private static float exponentials(
      float[] values, int from, int count, float highest, float[] target) {
    float total = 0;
    for (int i = from; i < from + count; i++) {
      float power = Exponential.exp(values[i] - highest);
      target[i] = power;
      total += power;
    }
    return total;
  }

  private static void multiply(float[] values, int from, int count, float factor) {
    for (int i = from; i < from + count; i++) {
      values[i] *= factor;
    }
  }

  private static void requireBinary(float target) {
    // One product instead of two comparisons, the first of which would branch on a random label.
    if (target * (target - 1) != 0) {
      throw new IllegalArgumentException(
          "the model logistic needs targets 0 and 1, found " + target);
    }
  }

  private static void requireClass(int label, int classes) {
    if (label < 0 || label >= classes) {
      throw new IllegalArgumentException(
          "the model expects labels 0 to " + (classes - 1) + ", found " + label);
    }
  }
}
