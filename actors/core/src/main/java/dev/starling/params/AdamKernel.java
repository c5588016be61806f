package dev.starling.params;

/**
 * The element-wise part of an Adam step. Each loop updates one vector in place, as a {@link
 * FloatWindow} requires, and hands its result to the next in an array. The root and the division
 * are in different loops, so that each overlaps with reading from memory. A step allocates nothing.
 * Used by one thread.
 */
public final class AdamKernel {
  /** Parameters per block, chosen so that the arrays stay in the L1 cache. */
  private static final int BLOCK = 2048;

  private final float meanDecay;
  private final float squareDecay;
  private final float newInMean;
  private final float newInSquare;
  private final FloatWindow window = new FloatWindow();
  private final float[] gradient;

  /** Holds √v, and then the step. */
  private final float[] moves;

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
    gradient = new float[block];
    moves = new float[block];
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
    if (Arithmetic.of(thetaVector, gradientVector, meanVector, squareVector) instanceof Device on) {
      on.adam(
          length,
          on.target(thetaVector, 0, length),
          on.source(gradientVector, 0, length),
          on.target(meanVector, 0, length),
          on.target(squareVector, 0, length),
          meanDecay,
          newInMean,
          squareDecay,
          newInSquare,
          keep,
          size,
          rootFactor,
          epsilon);
      return;
    }
    for (int from = 0; from < length; from += BLOCK) {
      int count = Math.min(BLOCK, length - from);
      gradientVector.copyTo(from, gradient, 0, count);
      averageSquares(window.wrap(squareVector, from, count));
      averageGradients(window.wrap(meanVector, from, count), size, rootFactor, epsilon);
      move(window.wrap(thetaVector, from, count), keep);
    }
  }

  private void averageSquares(FloatWindow square) {
    for (int i = 0, n = square.length(); i < n; i++) {
      float g = gradient[i];
      float v = squareDecay * square.get(i) + newInSquare * g * g;
      square.set(i, v);
      moves[i] = (float) Math.sqrt(v);
    }
  }

  private void averageGradients(FloatWindow mean, float size, float rootFactor, float epsilon) {
    for (int i = 0, n = mean.length(); i < n; i++) {
      float m = meanDecay * mean.get(i) + newInMean * gradient[i];
      mean.set(i, m);
      moves[i] = size * m / (rootFactor * moves[i] + epsilon);
    }
  }

  private void move(FloatWindow theta, float keep) {
    for (int i = 0, n = theta.length(); i < n; i++) {
      theta.set(i, keep * theta.get(i) - moves[i]);
    }
  }
}
