package dev.starling.privacy;

/**
 * A row count released by the Gaussian mechanism. One row changes a count by 1.
 *
 * @param rows the count with noise, at least 1
 * @param deviation the standard deviation of the noise, in rows
 */
public record NoisyCount(int rows, double deviation) {

  /**
   * Adds noise to {@code exact}.
   *
   * @param least the smallest count to state; at least 1
   */
  public static NoisyCount of(int exact, double deviation, int least, NoiseSource noise) {
    return new NoisyCount(
        Math.max(least, (int) Math.rint(noise.perturb(exact, deviation))), deviation);
  }

  /** Returns the cost of the release. */
  public SampledGaussian mechanism() {
    return new SampledGaussian(1, deviation, 1);
  }
}
