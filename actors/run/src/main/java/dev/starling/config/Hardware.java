package dev.starling.config;

import dev.starling.run.NodeCapacity;
import java.util.List;

/**
 * The nodes on which a run is about to start in real time.
 *
 * @param mayGrow whether further nodes can join during the run
 */
public record Hardware(List<NodeCapacity> nodes, boolean mayGrow) {
  public Hardware {
    nodes = nodes.stream().filter(node -> node.lanes() > 0).toList();
  }

  /** Returns a standalone node on this machine. */
  public static Hardware ofThisMachine(int lanes) {
    return new Hardware(List.of(NodeCapacity.ofThisMachine(lanes, 0)), false);
  }

  int lanes() {
    return nodes.stream().mapToInt(NodeCapacity::lanes).sum();
  }
}
