package dev.starling.cluster.reporter;

/**
 * Spaces a node's evaluations so that they take at most a twentieth of the time of any lane. An
 * evaluation is expected to last as long as the previous one. The first runs before the code is
 * compiled and predicts nothing, so the first two may exceed the budget, which later ones make up
 * for. Used by one thread.
 */
final class EvaluationBudget {
  static final int LANE_TIME_PER_EVALUATION_TIME = 20;

  private final long startNs;
  private long spentNs;
  private long expectedNs;

  EvaluationBudget(long startNs) {
    this.startNs = startNs;
  }

  /**
   * Records the end of an evaluation.
   *
   * @param totalNs the longest time that one lane has spent on evaluations since the start
   * @return the duration of this evaluation
   */
  long onEvaluated(long totalNs) {
    long costNs = totalNs - spentNs;
    expectedNs = spentNs == 0 ? 0 : costNs;
    spentNs = totalNs;
    return costNs;
  }

  /** Returns whether an evaluation that begins now would end within the budget. */
  boolean allows(long nowNs) {
    return (spentNs + expectedNs) * LANE_TIME_PER_EVALUATION_TIME <= nowNs + expectedNs - startNs;
  }
}
