package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Contender;
import java.util.ArrayList;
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
  private final int hidden;
  private final int batch;
  private final boolean gossips;
  private String note = "";

  SteppingPair(NodeGroup nodes, int hidden, int batch, boolean gossips) {
    this.nodes = nodes;
    this.hidden = hidden;
    this.batch = batch;
    this.gossips = gossips;
  }

  @Override
  public String name() {
    return gossips ? STARLING : "gossip off";
  }

  @Override
  public double measure(double seconds) {
    NodeGroup.Rates rates = nodes.run(keys(), seconds);
    if (!gossips) {
      return rates.steps();
    }
    note =
        String.format(
            Locale.ROOT, "%.2f pushes per step; %s", rates.pushes() / rates.steps(), nodes.note());
    return Math.min(rates.steps(), rates.pushes());
  }

  private List<String> keys() {
    List<String> keys = new ArrayList<>();
    keys.add("run.model=mlp:" + hidden);
    keys.add("steps.batch=" + batch);
    keys.add("steps.size=0.001");
    if (gossips) {
      keys.add("gossip.feedback=false");
      keys.add("gossip.staleness-target=" + STALENESS_TARGET);
    } else {
      keys.add("algorithm.name=gossip");
      keys.add("gossip.capacity=fixed");
      keys.add("gossip.rate=0");
    }
    return keys;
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
