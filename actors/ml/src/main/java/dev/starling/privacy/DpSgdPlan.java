package dev.starling.privacy;

/**
 * The parameters of DP-SGD at one learner. All of them are public.
 *
 * @param mechanism q, σ, and the most steps that the learner may take
 * @param clipNorm C, the largest Euclidean norm of one row's gradient; above 0
 * @param rows the number of rows as others know it, which may be a noisy count; at least 1
 */
public record DpSgdPlan(SampledGaussian mechanism, double clipNorm, int rows) {
  public DpSgdPlan {
    if (!(clipNorm > 0) || Double.isInfinite(clipNorm) || rows < 1) {
      throw new IllegalArgumentException(
          "DP-SGD needs a clip norm above 0 and a row, was %s and %d".formatted(clipNorm, rows));
    }
  }

  /** Returns the expected batch size, by which the noisy sum is divided. */
  public double expectedBatch() {
    return mechanism.samplingRate() * rows;
  }
}
