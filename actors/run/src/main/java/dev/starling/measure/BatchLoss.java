package dev.starling.measure;

/** The training loss in the form of counters, which add over learners, lanes and nodes. */
public final class BatchLoss {
  private static final double MICROS = 1e6;

  /** Keeps the sum between two reports within a long. */
  private static final double MAX_LOSS = 1e6;

  private BatchLoss() {}

  /** Returns false for the loss of a diverging model, including NaN. */
  public static boolean isCounted(double loss) {
    return Math.abs(loss) <= MAX_LOSS;
  }

  /** Returns the amount to add to {@link LaneCounter#BATCH_LOSS_MICROS}. */
  public static long micros(double loss) {
    return Math.round(loss * MICROS);
  }

  /** Returns the mean loss of the mini-batches in {@code interval}; NaN if there are none. */
  public static double mean(CounterTotals interval) {
    long batches = interval.get(LaneCounter.BATCH_LOSSES);
    return batches > 0
        ? interval.get(LaneCounter.BATCH_LOSS_MICROS) / MICROS / batches
        : Double.NaN;
  }
}
