package dev.starling.measure;

/**
 * The learner whose model is worst over the last evaluations, beside the one in the middle of the
 * others.
 *
 * @param learner its id; -1 when none has been scored
 * @param isDiverged whether its model is of no use any more; the rest says nothing then
 * @param isOfClasses whether models are held against each other by their accuracy, not by their
 *     loss
 * @param behind by how much it is worse: as a share of the samples, or of the loss in the middle
 * @param chance up to which difference the samples cannot tell two models apart, in the same unit
 * @param samples by which the models were judged
 * @param updates that it has made
 * @param medianUpdates what the one in the middle has made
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
  /** Nobody has been scored. */
  public static final WorstModel NONE = new WorstModel(-1, false, true, 0, 0, 0, 0, 0);

  /** Whether there is one. */
  public boolean isKnown() {
    return learner >= 0;
  }

  /** Whether the samples cannot tell it from the others. */
  public boolean isByChance() {
    return !isDiverged && behind <= chance;
  }
}
