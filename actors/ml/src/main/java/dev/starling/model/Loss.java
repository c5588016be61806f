package dev.starling.model;

/**
 * The end of a network: what its raw outputs cost, and what they say once they are made into a
 * prediction. All work is on arrays of rows × width, in place where possible; the mean is taken
 * over the rows, and the deltas are those of the mean.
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
        sum += 0.5 * error * error;
        deltas[row] = error * share;
      }
      return sum / rows;
    }

    @Override
    void toPredictions(float[] outputs, int width, int rows) {}
  },

  /**
   * Cross-entropy of one output z that stands for p = 1/(1+e^−z): log(1+e^z) − t·z, in the form
   * that does not overflow.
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
  };

  private static final int ONE_BITS = Float.floatToRawIntBits(1);

  private final Layer.End end;

  Loss(Layer.End end) {
    this.end = end;
  }

  /** What {@link #toPredictions} does to the last layer's sums. */
  Layer.End end() {
    return end;
  }

  /**
   * Computes the mean loss of the batch and the derivatives of that mean by the outputs.
   *
   * @param outputs rows × width raw outputs, left as they are
   * @param deltas receives rows × width derivatives
   */
  abstract double lossAndDeltas(float[] outputs, int width, Batch batch, float[] deltas);

  /** Turns raw outputs into probabilities, or leaves them when they are the prediction. */
  abstract void toPredictions(float[] outputs, int width, int rows);

  /** 1/(1+e^−z), given e^−|z|, so that nothing overflows. */
  private static float probability(float z, float small) {
    // By a mask: a branch on the sign would be mispredicted for every other sample.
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

  /** Writes e^(value − highest) to {@code target}, which may be {@code values}. */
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
    // Not "neither 0 nor 1", whose first half is a branch on a random label.
    if (target * (target - 1) != 0) {
      throw new IllegalArgumentException(
          "the model logistic needs targets 0 and 1, found " + target);
    }
  }

  private static void requireClass(int label, int classes) {
    if (label < 0 || label >= classes) {
      throw new IllegalArgumentException(
          "the model knows classes 0 to " + (classes - 1) + ", found " + label);
    }
  }
}
