package dev.starling.measure;

/**
 * The learner with the worst model over recent evaluations, compared with the median of the other
 * learners.
 *
 * @param learner the learner's id; -1 if none has been evaluated
 * @param isDiverged whether its model has diverged, in which case the other figures are meaningless
 * @param isOfClasses true if models are compared by accuracy, false if by loss
 * @param behind the gap to the median learner: a difference in accuracy, or a fraction of the
 *     median loss
 * @param chance the largest gap that sampling noise can explain, in the same unit
 * @param samples size of the evaluation set
 * @param updates updates that the learner has made
 * @param medianUpdates median number of updates of the other learners
 */
public record WorstModel(
    int learner,
    boolean isDiverged,
    boolean isOfClasses,
    double behind,
    double chance,
    int samples,
    long updates,
    double medianUpdates) {
  /** The result when no learner has been evaluated. */
  public static final WorstModel NONE = new WorstModel(-1, false, true, 0, 0, 0, 0, 0);

  /** Returns whether a learner was identified. */
  public boolean isKnown() {
    return learner >= 0;
  }

  /** Returns whether the gap is within sampling noise. */
  public boolean isByChance() {
    return !isDiverged && behind <= chance;
  }
}
