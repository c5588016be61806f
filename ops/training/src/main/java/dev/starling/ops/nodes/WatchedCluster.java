package dev.starling.ops.nodes;

import dev.starling.cluster.NodeException;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Polls a cluster's status, and fails over to another node when the current one stops responding.
 * Not thread-safe.
 */
public final class WatchedCluster implements AutoCloseable {
  private final Function<String, ClusterClient> connect;
  private final Consumer<String> people;
  private ClusterClient client;
  private List<NodeStatus> nodes = List.of();

  /**
   * @param client connected to the initial node; this object takes ownership and closes it
   * @param connect opens a client to the node at an address
   * @param people receives a one-line notice on each failover
   */
  public WatchedCluster(
      ClusterClient client, Function<String, ClusterClient> connect, Consumer<String> people) {
    this.client = client;
    this.connect = connect;
    this.people = people;
  }

  /**
   * Fetches the cluster's status.
   *
   * @throws NodeException if none of the nodes in the previous status responds
   */
  public ClusterStatus status() {
    ClusterStatus status;
    try {
      status = client.status();
    } catch (NodeException silent) {
      status = askAnother(silent);
    }
    nodes = status.nodes();
    return status;
  }

  private ClusterStatus askAnother(NodeException silent) {
    for (NodeStatus node : nodes) {
      // Close before reconnecting, or the replaced client would leak its threads.
      client.close();
      try {
        client = connect.apply(node.address());
        people.accept("the node stopped responding: switching to node " + node.name());
        return client.status();
      } catch (NodeException alsoSilent) {
        silent.addSuppressed(alsoSilent);
      }
    }
    throw silent;
  }

  @Override
  public void close() {
    client.close();
  }
}
