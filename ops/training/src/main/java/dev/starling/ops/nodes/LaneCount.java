package dev.starling.ops.nodes;

import dev.starling.cluster.aeron.TransportBudget;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The number of lanes (worker threads) to run when the user names none.
 *
 * @param wanted lanes that the cores and the work would keep busy
 * @param lanes those of them that fit the transport budget, at least 1
 * @param nodes on one media driver that the budget plans for
 */
public record LaneCount(int wanted, int lanes, int nodes) {

  /** Returns one lane per core but one, which stays free for the rest of the JVM and machine. */
  public static int spared() {
    return Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
  }

  /** Fits {@code wanted} lanes for each of {@code nodes} into {@code budget}. */
  public static LaneCount of(TransportBudget budget, int nodes, int wanted) {
    return new LaneCount(wanted, budget.defaultLanes(nodes, wanted), nodes);
  }

  /** Measures {@code directory} and fits {@code wanted} lanes of a node that nobody joins. */
  public static LaneCount ofSingleNode(Path directory, int wanted) {
    return of(TransportBudget.ofEmbeddedDriver(directory), 1, wanted);
  }

  /** Measures {@code directory} and fits the lanes of a cluster node on this machine's cores. */
  public static LaneCount ofClusterNode(Path directory, String cluster, String host) {
    TransportBudget budget = TransportBudget.ofSharedDriver(directory, cluster, host);
    return of(budget, TransportBudget.PLANNED_NODES, spared());
  }

  /** Returns the most of the wanted lanes that any amount of space would allow by default. */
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
