package dev.starling.ops.training;

import dev.starling.measure.RunProgress;
import dev.starling.run.RunDescription;

/** Estimates the remaining time of a run. Immutable. */
record TimeLeft(RunDescription.Limits limits) {

  /** Returns the seconds until the first limit at the average pace so far; infinite if unknown. */
  double seconds(RunProgress now) {
    double left =
        limits.seconds() > 0 ? limits.seconds() - now.elapsedSeconds() : Double.POSITIVE_INFINITY;
    if (limits.updates() > 0 && now.updatesMin() > 0) {
      double perUpdate = now.elapsedSeconds() / now.updatesMin();
      left = Math.min(left, perUpdate * (limits.updates() - now.updatesMin()));
    }
    return left;
  }
}
