package dev.starling.cluster.reporter;

/**
 * Chooses the validation rows of a node's periodic evaluations. A slow model gets so few that it is
 * evaluated every ten seconds within the {@link EvaluationBudget}. Used by one thread.
 */
final class CurveSample {
  private static final long MAX_AGE_NS = 10_000_000_000L;
  private static final double MAX_COST_NS =
      MAX_AGE_NS / EvaluationBudget.LANE_TIME_PER_EVALUATION_TIME;

  /** Fewer rows would show little but noise. */
  private static final int MIN_ROWS = 100;

  private final int allRows;
  private int rows;
  private double nsPerRow = Double.NaN;
  private long evaluatedNs;

  CurveSample(int allRows, long startNs) {
    this.allRows = allRows;
    rows = allRows;
    evaluatedNs = startNs;
  }

  int rows() {
    return rows;
  }

  boolean hasEstimate() {
    return !Double.isNaN(nsPerRow);
  }

  /**
   * Keeps the rows while their cost is between half of the limit and the limit, because each change
   * makes the curve jump.
   *
   * @param nsPerRow the time of the busiest lane for one row, with all its learners
   */
  void expect(double nsPerRow) {
    this.nsPerRow = nsPerRow;
    double costNs = rows * nsPerRow;
    if (costNs > MAX_COST_NS || 2 * costNs < MAX_COST_NS) {
      long affordable = Math.round(0.75 * MAX_COST_NS / nsPerRow);
      rows = Math.clamp(affordable, Math.min(MIN_ROWS, allRows), allRows);
    }
  }

  void onEvaluated(long costNs, long nowNs) {
    evaluatedNs = nowNs;
    expect((double) costNs / rows);
  }

  /** Returns whether the scores are old, and new ones would keep to the budget from now on. */
  boolean isOverdue(long nowNs) {
    return nowNs - evaluatedNs >= MAX_AGE_NS && rows * nsPerRow <= MAX_COST_NS;
  }
}
