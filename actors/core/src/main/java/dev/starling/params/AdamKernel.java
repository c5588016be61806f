package dev.starling.params;

/**
 * The element-wise part of an Adam step. Copies blocks into heap arrays, because the JIT compiler
 * vectorizes loops over arrays but not over off-heap memory. A step allocates nothing. Used by one
 * thread.
 */
public final class AdamKernel {
  /** Parameters per block, chosen so that all four blocks fit in the L1 cache. */
  private static final int BLOCK = 512;

  private final float meanDecay;
  private final float squareDecay;
  private final float newInMean;
  private final float newInSquare;
  private final float[] theta;
  private final float[] gradient;
  private final float[] mean;
  private final float[] square;

  /**
   * @param meanDecay β₁, in [0, 1)
   * @param squareDecay β₂, in [0, 1)
   * @param parameters length of all vectors
   */
  public AdamKernel(double meanDecay, double squareDecay, int parameters) {
    this.meanDecay = (float) meanDecay;
    this.squareDecay = (float) squareDecay;
    this.newInMean = (float) (1 - meanDecay);
    this.newInSquare = (float) (1 - squareDecay);
    int block = Math.min(BLOCK, parameters);
    theta = new float[block];
    gradient = new float[block];
    mean = new float[block];
    square = new float[block];
  }

  /**
   * Applies m ← β₁·m + (1−β₁)·g, v ← β₂·v + (1−β₂)·g², θ ← k·θ − s·m/(c·√v + ε) element-wise.
   *
   * @param thetaVector θ
   * @param gradientVector g; not modified
   * @param meanVector m, the first moment
   * @param squareVector v, the second moment
   * @param keep k
   * @param size s
   * @param rootFactor c
   * @param epsilon ε, above 0
   */
  public void step(
      ParameterVector thetaVector,
      ParameterVector gradientVector,
      ParameterVector meanVector,
      ParameterVector squareVector,
      float keep,
      float size,
      float rootFactor,
      float epsilon) {
    int length = thetaVector.length();
    for (int from = 0; from < length; from += BLOCK) {
      stepBlock(
          from,
          thetaVector,
          gradientVector,
          meanVector,
          squareVector,
          keep,
          size,
          rootFactor,
          epsilon);
    }
  }

  /**
   * A method of its own, so that the JIT compiles the block once, and not again with the outer
   * loop.
   */
  private void stepBlock(
      int from,
      ParameterVector thetaVector,
      ParameterVector gradientVector,
      ParameterVector meanVector,
      ParameterVector squareVector,
      float keep,
      float size,
      float rootFactor,
      float epsilon) {
    int count = Math.min(BLOCK, thetaVector.length() - from);
    thetaVector.copyTo(from, theta, 0, count);
    gradientVector.copyTo(from, gradient, 0, count);
    meanVector.copyTo(from, mean, 0, count);
    squareVector.copyTo(from, square, 0, count);
    average(count);
    move(count, keep, size, rootFactor, epsilon);
    thetaVector.copyFrom(from, theta, 0, count);
    meanVector.copyFrom(from, mean, 0, count);
    squareVector.copyFrom(from, square, 0, count);
  }

  private void average(int count) {
    for (int i = 0; i < count; i++) {
      float g = gradient[i];
      mean[i] = meanDecay * mean[i] + newInMean * g;
      square[i] = squareDecay * square[i] + newInSquare * g * g;
    }
  }

  private void move(int count, float keep, float size, float rootFactor, float epsilon) {
    for (int i = 0; i < count; i++) {
      float root = (float) Math.sqrt(square[i]);
      theta[i] = keep * theta[i] - size * mean[i] / (rootFactor * root + epsilon);
    }
  }
}
