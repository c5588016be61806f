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
    if (limits.updates() > 0 && made > 0) {
      double perUpdate = now.elapsedSeconds() / made;
      left = Math.min(left, perUpdate * Math.max(0, limits.updates() - made));
    }
    return left;
  }

  /** Returns the updates per learner that count toward the limit. */
  long updates(RunProgress now) {
    return run.countedUpdates(now.updatesMin(), now.updatesTotal());
  }
}
