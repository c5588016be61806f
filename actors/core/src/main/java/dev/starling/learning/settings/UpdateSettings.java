package dev.starling.learning.settings;

import dev.starling.check.Check;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * Size, number and timing of one learner's updates.
 *
 * @param stepsPerUpdate τ, the mini-batches per update, at least 1
 * @param limit number of updates after which the learner stops training and only gossips; 0 for no
 *     limit
 * @param atomic whether the τ steps run without mixing in between
 * @param lead staleness bound of a free-running learner, as in SSP: the learner pauses briefly when
 *     it is this many updates ahead of a third of the peers that it knows, times the factors of
 *     {@code StalenessBound}; 0 for no bound
 * @param isLimitShared whether {@code limit} applies to the mean over all learners, so that a
 *     slower learner makes fewer updates
 * @param firstIncarnation lowest incarnation since the run was last resumed; 0 if it never was
 * @param resumedUpdates mean updates per learner with which the run was last resumed
 * @param mayStopEarly whether a target accuracy or early stopping may end the run before its limits
 */
@RecordBuilder
public record UpdateSettings(
    int stepsPerUpdate,
    long limit,
    boolean atomic,
    UpdatePace pace,
    int lead,
    boolean isLimitShared,
    int firstIncarnation,
    long resumedUpdates,
    boolean mayStopEarly)
    implements UpdateSettingsBuilder.With {

  /** Creates settings with a limit for each learner, and without a staleness bound. */
  public UpdateSettings(int stepsPerUpdate, long limit, boolean atomic, UpdatePace pace) {
    this(stepsPerUpdate, limit, atomic, pace, 0, false, 0, 0, false);
  }

  public UpdateSettings {
    Check.atLeast("lead", lead, 0);
    Check.atLeast("steps per update", stepsPerUpdate, 1);
    Check.atLeast("limit of updates", (double) limit, isLimitShared ? 1 : 0);
    pace.requireFeasible();
  }
}
