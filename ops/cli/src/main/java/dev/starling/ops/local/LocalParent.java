package dev.starling.ops.local;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.node.NodeSettings;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A child JVM's side of {@link LocalCluster}: the commands that the parent writes to its standard
 * input, one per line. Thread-safe.
 */
public final class LocalParent {
  /** Followed by the control address of the first JVM, once that has formed the cluster. */
  static final String JOIN = "join ";

  /** The run is over and all JVMs end together, so none needs to hand anything over. */
  static final String END = "end";

  /** A JVM that ends at the same moment never confirms the flush. */
  static final String SHORT_FLUSH = "akka.remote.artery.advanced.shutdown-flush-timeout = 100ms";

  /**
   * By default, Akka announces a member and its actors at intervals of 1 or 2 s, and a run would
   * wait for several such intervals in turn. A JVM that a busy machine starves must not count as
   * lost; one that has died is noticed by its closed port.
   */
  private static final String AKKA =
      """
      akka.cluster {
        failure-detector.acceptable-heartbeat-pause = %ds
        periodic-tasks-initial-delay = 0s
        leader-actions-interval = 100ms
        gossip-interval = 300ms
        typed.receptionist.distributed-data {
          gossip-interval = 300ms
          notify-subscribers-interval = 20ms
        }
        # The parent limits the time of the start.
        shutdown-after-unsuccessful-join-seed-nodes = off
      }
      """
              .formatted(LocalJvm.MAX_STILL_SECONDS)
          + SHORT_FLUSH;

  /** How a JVM enters the cluster. */
  public enum Entry {
    FORM,
    JOIN
  }

  private final CompletableFuture<HostPort> seed = new CompletableFuture<>();
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  /** Handles a line from the parent, and ignores any that is no command. */
  public void onLine(String line) {
    if (line.startsWith(JOIN)) {
      seed.complete(HostPort.parse(line.substring(JOIN.length()), 0));
    } else if (line.equals(END)) {
      end.complete(null);
    }
  }

  /** Returns {@code settings} for a node of a local cluster. */
  public NodeSettings adapt(NodeSettings settings, Entry entry) {
    return settings
        .withOverrides(ConfigFactory.parseString(AKKA))
        .withLateSeed(entry == Entry.JOIN ? Optional.of(seed) : Optional.empty());
  }

  /** Completes when the node is to end without leaving the cluster. */
  public CompletionStage<Void> whenToldToEnd() {
    return end;
  }
}
