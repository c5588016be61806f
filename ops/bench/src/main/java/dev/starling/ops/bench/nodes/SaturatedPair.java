package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Contender;
import java.util.List;

/** Starling's contender: two learners that only push to each other, as fast as they can. */
final class SaturatedPair implements Contender {
  static final String SEALED = "starling, sealed";

  private final NodeGroup nodes;
  private final TransferCase which;
  private final boolean isSealed;

  SaturatedPair(NodeGroup nodes, TransferCase which) {
    this(nodes, which, false);
  }

  private SaturatedPair(NodeGroup nodes, TransferCase which, boolean isSealed) {
    this.nodes = nodes;
    this.which = which;
    this.isSealed = isSealed;
  }

  /** Returns a contender on the same nodes that seals its frames (authenticated encryption). */
  SaturatedPair sealed() {
    return new SaturatedPair(nodes, which, true);
  }

  @Override
  public String name() {
    return isSealed ? SEALED : STARLING;
  }

  @Override
  public double measure(double seconds) {
    List<String> keys = which.keys();
    NodeGroup.Rates rates = isSealed ? nodes.runSealed(keys, seconds) : nodes.run(keys, seconds);
    return which.bytes() * rates.pushes();
  }

  @Override
  public String note() {
    return nodes.note();
  }

  @Override
  public void close() {
    nodes.close();
  }
}
