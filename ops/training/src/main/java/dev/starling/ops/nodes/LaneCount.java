package dev.starling.ops.nodes;

import dev.starling.cluster.aeron.TransportBudget;
import dev.starling.cluster.node.NodeSettings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The default number of lanes (worker threads).
 *
 * @param wanted the number of lanes that the cores and the work would keep busy
 * @param lanes how many of those fit the transport's memory budget, at least 1
 * @param nodes the number of nodes per media driver that the budget assumes
 */
public record LaneCount(int wanted, int lanes, int nodes) {

  /** Returns the number of cores, up to the most lanes that a node accepts. */
  public static int cores() {
    return Math.min(NodeSettings.MAX_LANES, Runtime.getRuntime().availableProcessors());
  }

  /** Fits {@code wanted} lanes for each of {@code nodes} into {@code budget}. */
  public static LaneCount of(TransportBudget budget, int nodes, int wanted) {
    return new LaneCount(wanted, budget.defaultLanes(nodes, wanted), nodes);
  }

  /** Fits {@code wanted} lanes of a standalone node into the space in {@code directory}. */
  public static LaneCount ofSingleNode(Path directory, int wanted) {
    return of(TransportBudget.ofEmbeddedDriver(directory), 1, wanted);
  }

  /** Fits a cluster node's lanes to this machine's cores and the space in {@code directory}. */
  public static LaneCount ofClusterNode(Path directory, String cluster, String host) {
    TransportBudget budget = TransportBudget.ofSharedDriver(directory, cluster, host);
    return of(budget, 1, cores());
  }

  /** Returns 1 if the lanes take the last of several cores, and otherwise 0. */
  public int extraLanes() {
    return lanes > 1 && lanes >= cores() ? 1 : 0;
  }

  /** Returns how many of the wanted lanes the default would allow with unlimited space. */
  public int lanesWithAmpleSpace() {
    return new TransportBudget(Long.MAX_VALUE).defaultLanes(nodes, wanted);
  }

  /** Returns the space in MiB that {@link #lanesWithAmpleSpace} needs. */
  public long ampleSpaceMib() {
    return TransportBudget.ceilMib(TransportBudget.recommendedBytes(nodes, lanesWithAmpleSpace()));
  }

  /** Explains why there are fewer lanes than wanted; empty if there are not. */
  public Optional<String> note(Path directory) {
    if (lanes == wanted) {
      return Optional.empty();
    }
    String remedy =
        lanes < lanesWithAmpleSpace()
            ? "%d MiB there would allow %d".formatted(ampleSpaceMib(), lanesWithAmpleSpace())
            : "--lanes sets more, with smaller buffers";
    return Optional.of(
        "using %d of %d possible lanes to keep the transport's buffers in %s within budget; %s"
            .formatted(lanes, wanted, directory, remedy));
  }
}
