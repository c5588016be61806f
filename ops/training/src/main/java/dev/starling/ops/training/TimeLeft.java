package dev.starling.ops.training;

import dev.starling.measure.RunProgress;
import dev.starling.run.RunDescription;

/** Estimates the remaining time of a run. Immutable. */
record TimeLeft(RunDescription run) {

  /** Returns the seconds until the first limit at the average pace so far; infinite if unknown. */
  double seconds(RunProgress now) {
    RunDescription.Limits limits = run.limits();
    double left =
        limits.seconds() > 0 ? limits.seconds() - now.elapsedSeconds() : Double.POSITIVE_INFINITY;
    long made = updates(now);
    long planned = plannedUpdates(now);
    if (planned > 0 && made > 0) {
      double perUpdate = now.elapsedSeconds() / made;
      left = Math.min(left, perUpdate * Math.max(0, planned - made));
    }
    return left;
  }

  /** See {@link RunDescription#plannedUpdates}. */
  long plannedUpdates(RunProgress now) {
    return run.plannedUpdates(now.anneal());
  }

  /** Returns the updates per learner that count toward the limit. */
  long updates(RunProgress now) {
    return run.countedUpdates(now.updatesMin(), now.updatesTotal());
  }
}
