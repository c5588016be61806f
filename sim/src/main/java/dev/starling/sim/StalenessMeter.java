package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterSnapshot;
import dev.starling.measure.LinkTable;
import dev.starling.measure.StalenessGrid;
import dev.starling.measure.StalenessPart;
import dev.starling.measure.SteadyWindow;
import dev.starling.run.VirtualTime;
import dev.starling.version.Origins;
import java.util.function.DoubleUnaryOperator;

/**
 * Measures exact staleness on a time grid, and determines the steady-state window. The window
 * begins after the burn-in for the achieved gossip rate. It ends when the first learner finishes,
 * because staleness about a learner that makes no more updates falls to 0. Used by one thread.
 */
final class StalenessMeter {
  private final VirtualCluster cluster;
  private final DoubleUnaryOperator burnInSeconds;
  private final StalenessGrid grid;
  private final SteadyWindow window = new SteadyWindow();
  private long index;
  private long churnSeen;
  private boolean closed;

  /**
   * Creates the meter.
   *
   * @param gridSeconds interval of the grid, above 0
   * @param burnInSeconds maps the gossip rate so far, in pushes per second and learner, to the
   *     length of the burn-in
   */
  StalenessMeter(
      VirtualCluster cluster,
      Origins origins,
      double gridSeconds,
      DoubleUnaryOperator burnInSeconds) {
    this.cluster = cluster;
    this.burnInSeconds = burnInSeconds;
    closed = cluster.size() < 2;
    long intervalNs = Math.max(1, VirtualTime.nanos(gridSeconds));
    grid = new StalenessGrid(cluster.size(), origins, intervalNs, 0);
    index = (cluster.nowNs() + intervalNs - 1) / intervalNs;
    grid.expect(cluster.live());
  }

  /** Returns the next grid instant; {@link Long#MAX_VALUE} once the window has closed. */
  long nextNs() {
    return closed ? Long.MAX_VALUE : grid.timeNs(index);
  }

  /** Records the versions of all live learners at the current grid instant. */
  void record() {
    if (cluster.churned() != churnSeen) {
      churnSeen = cluster.churned();
      grid.expect(cluster.live());
    }
    if (cluster.count(LearnerState.FINISHED) > 0) {
      closed = true;
      return;
    }
    if (cluster.machines() != null) {
      grid.setUpdateLength(cluster.machines().updateLength());
    }
    for (int id = cluster.live().nextSetBit(0); id >= 0; id = cluster.live().nextSetBit(id + 1)) {
      Learner learner = cluster.learner(id);
      grid.record(id, index, learner.versions(), learner.state() == LearnerState.AWAITING_MODEL);
    }
    index++;
    noteWindow();
  }

  /** Returns whether the burn-in has ended and the window has begun. */
  boolean isBurnInOver() {
    return window.hasBegun();
  }

  /** Returns the traffic and staleness of each link. */
  LinkTable links() {
    return grid.links(cluster.links());
  }

  /** Returns whether measuring has ended: a learner has finished, or there is only one. */
  boolean isClosed() {
    return closed;
  }

  StalenessPart part() {
    return grid.part();
  }

  SteadyWindow window() {
    return window;
  }

  private void noteWindow() {
    CounterSnapshot now = cluster.snapshot();
    long mixed = now.totals().get(LearnerCounter.PUSHES_MIXED);
    if (window.hasBegun()) {
      window.extendTo(now);
    } else if (mixed > 0) {
      double gossipRate = mixed / now.learnerSeconds();
      if (now.seconds() > burnInSeconds.applyAsDouble(gossipRate)) {
        grid.measureFrom(index);
        window.extendTo(now);
      }
    }
  }
}
