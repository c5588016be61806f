package dev.starling.run;

/**
 * Spaces a learner's validations by its steps, so that they take about a tenth of the training time
 * or less. The first few are closer, because a noisy table has its best model early.
 *
 * @param rows rows per validation
 * @param batch rows per training step
 */
public record ValidationSpacing(int rows, int batch) {

  /** A larger validation set is sampled. */
  public static final int MAX_ROWS = 20_000;

  /** A forward pass costs about a third of a training step. */
  private static final double TRAINED_ROWS_PER_VALIDATED_ROW = 10.0 / 3;

  private static final int MIN_GAP_STEPS = 8;

  /** Returns the steps until the validation that follows one after {@code steps} steps. */
  public long gapAfter(long steps) {
    long affordable = (long) (TRAINED_ROWS_PER_VALIDATED_ROW * rows / batch);
    long early = Math.max(affordable / 4, steps / 2);
    return Math.max(Math.max(MIN_GAP_STEPS, steps / 20), Math.min(early, affordable));
  }
}
