package dev.starling.learning.settings;

/**
 * The last phase of a {@link StepSchedule.Shape#PLATEAU} schedule, in which the learning rate falls
 * linearly to 0. Both bounds are mean updates per learner, and the run ends at the second.
 */
public record Anneal(long fromUpdates, long untilUpdates) {

  /** Leaves the learning rate and the length of the run as they are. */
  public static final Anneal NONE = new Anneal(0, 0);

  public Anneal {
    if (fromUpdates < 0
        || (untilUpdates <= fromUpdates && (fromUpdates != 0 || untilUpdates != 0))) {
      throw new IllegalArgumentException(
          "an anneal cannot last from update " + fromUpdates + " until update " + untilUpdates);
    }
  }

  public boolean isPresent() {
    return untilUpdates > 0;
  }

  /** Returns the factor on the learning rate, in [0, 1]. */
  public double factorAt(double updates) {
    return isPresent() && updates > fromUpdates
        ? Math.max(0, (untilUpdates - updates) / (untilUpdates - fromUpdates))
        : 1;
  }

  /** Returns the earlier of this anneal's end and a limit of updates, where 0 is no limit. */
  public long shorten(long limit) {
    return isPresent() && (limit == 0 || untilUpdates < limit) ? untilUpdates : limit;
  }
}
