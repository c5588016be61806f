package dev.starling.measure;

import dev.starling.learning.message.LearnerCounter;

/**
 * Accumulates a {@link MeasuredWindow}. The host extends the window for as long as the run is in
 * its steady state: a coordinator at each round of reports, the simulator at each instant of the
 * staleness grid. Used by one thread.
 */
public final class SteadyWindow {
  private CounterSnapshot start;
  private CounterSnapshot end;
  private AchievedGossip achieved = AchievedGossip.NONE;

  /** Moves the end of the window to {@code now}; the first call also sets its start. */
  public void extendTo(CounterSnapshot now) {
    if (start == null) {
      start = now;
    }
    end = now;
  }

  /** Adds a sample of the back-pressure; ignored before the window has begun. */
  public void sample(AchievedGossip now) {
    if (hasBegun()) {
      achieved = achieved.plusLater(now);
    }
  }

  public boolean hasBegun() {
    return start != null;
  }

  /** Returns the window so far; {@link MeasuredWindow#NONE} if it spans no time. */
  public MeasuredWindow measured() {
    if (start == null || end.seconds() <= start.seconds()) {
      return MeasuredWindow.NONE;
    }
    double seconds = end.seconds() - start.seconds();
    double learnerSeconds = end.learnerSeconds() - start.learnerSeconds();
    return new MeasuredWindow(
        seconds,
        end.updateRateSince(start),
        end.gossipRateSince(start),
        end.localStalenessSince(start),
        achieved,
        end.totals().since(start.totals()),
        end.countSince(start, LearnerCounter.UPDATES) / learnerSeconds * seconds);
  }
}
