package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Contender;
import java.util.List;
import java.util.Locale;

/**
 * Starling's contender: two free-running learners that push once per step. The staleness law sets
 * the gossip rate without feedback: r̂/S* pushes per second for two learners, where r̂ is their
 * current steps per second. The pushes per step therefore stay constant if the machine slows down.
 * Steps without a matching push are not counted.
 */
final class SteppingPair extends Contender {
  /**
   * S*, set for slightly more than one push per step, since some pushes find the previous one still
   * in flight.
   */
  private static final double STALENESS_TARGET = 0.96;

  private final NodeGroup nodes;
  private final List<String> keys;
  private String note = "";

  SteppingPair(NodeGroup nodes, SteppingCase which) {
    super(STARLING);
    this.nodes = own(nodes);
    keys = which.keys("gossip.feedback=false", "gossip.staleness-target=" + STALENESS_TARGET);
  }

  @Override
  public double measure(double seconds) {
    NodeGroup.Rates rates = nodes.run(keys, false, seconds);

    note =
        String.format(
            Locale.ROOT, "%.2f pushes per step; %s", rates.pushes() / rates.steps(), nodes.note());
    return Math.min(rates.steps(), rates.pushes());
  }

  @Override
  public String note() {
    return note;
  }
}
