package dev.starling.learning.settings;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The updates of one learner.
 *
 * @param stepsPerUpdate τ: mini-batches of one update, at least 1
 * @param limit updates after which it stops training and only gossips; 0 for no limit
 * @param atomic whether the τ steps are one input, so that nothing is mixed in between
 * @param pace when updates happen
 * @param lead with no pace: by how many updates it may be ahead of a third of the others that it
 *     knows before it waits for news of them, for a moment; 0 for any
 */
@RecordBuilder
public record UpdateSettings(
    int stepsPerUpdate, long limit, boolean atomic, UpdatePace pace, int lead)
    implements UpdateSettingsBuilder.With {

  /** A learner that waits for nobody. */
  public UpdateSettings(int stepsPerUpdate, long limit, boolean atomic, UpdatePace pace) {
    this(stepsPerUpdate, limit, atomic, pace, 0);
  }

  public UpdateSettings {
    LearnerSettings.requireAtLeast("lead", lead, 0);
    LearnerSettings.requireAtLeast("steps per update", stepsPerUpdate, 1);
    LearnerSettings.requireAtLeast("limit of updates", limit, 0);
  }

  /** Whether a learner that has made {@code made} updates is through. */
  public boolean isLast(long made) {
    return limit > 0 && made >= limit;
  }
}
