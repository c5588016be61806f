package dev.starling.ops.results;

/** Decides whether a report can afford the permutation importance. Stateless. */
final class ImportanceBudget {
  private static final double MAX_SHARE = 0.1;

  private ImportanceBudget() {}

  /**
   * Returns whether the passes add at most a tenth to the command.
   *
   * @param passCost the time or work of one pass
   * @param spent the command's time or work so far, in the same unit
   */
  static boolean allows(long passes, double passCost, double spent) {
    return passes * passCost <= MAX_SHARE * spent;
  }
}
