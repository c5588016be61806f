package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Contender;
import java.util.List;
import java.util.Locale;

/**
 * Starling's contender: two free-running learners that push once per step, or never. The staleness
 * law sets the gossip rate without feedback: r̂/S* pushes per second for two learners, where r̂ is
 * their current steps per second. The pushes per step therefore stay constant if the machine slows
 * down. With gossip on, steps without a matching push are not counted.
 */
final class SteppingPair implements Contender {
  /**
   * S*, set for slightly more than one push per step, since some pushes find the previous one still
   * in flight.
   */
  private static final double STALENESS_TARGET = 0.96;

  private final NodeGroup nodes;
  private final List<String> keys;
  private final boolean gossips;
  private String note = "";

  SteppingPair(NodeGroup nodes, SteppingCase which, boolean gossips) {
    this.nodes = nodes;
    keys =
        gossips
            ? which.keys("gossip.feedback=false", "gossip.staleness-target=" + STALENESS_TARGET)
            : which.keys("algorithm.name=gossip", "gossip.capacity=fixed", "gossip.rate=0");
    this.gossips = gossips;
  }

  @Override
  public String name() {
    return gossips ? STARLING : "gossip off";
  }

  @Override
  public double measure(double seconds) {
    NodeGroup.Rates rates = nodes.run(keys, false, seconds);
    if (!gossips) {
      return rates.steps();
    }
    note =
        String.format(
            Locale.ROOT, "%.2f pushes per step; %s", rates.pushes() / rates.steps(), nodes.note());
    return Math.min(rates.steps(), rates.pushes());
  }

  @Override
  public String note() {
    return note;
  }

  @Override
  public void close() {
    nodes.close();
  }
}
