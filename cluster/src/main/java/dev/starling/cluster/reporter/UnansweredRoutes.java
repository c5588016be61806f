package dev.starling.cluster.reporter;

import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.churn.DataPorts;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Explains why a node's streams to other nodes do not open. Stateless. */
final class UnansweredRoutes {
  /**
   * Longer than the cluster takes to remove a lost node, which ends the wait for that node, and
   * shorter than the coordinator's timeout, which cannot name the port.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(25);

  private UnansweredRoutes() {}

  /**
   * Returns one line that names each node and its data ports.
   *
   * @param silent the nodes that have not answered; not empty
   * @param others number of other nodes in the run
   */
  static String describe(List<Route> silent, int others) {
    String ports = silent.stream().map(DataPorts::of).collect(Collectors.joining(", "));
    String remedy =
        others > 1 && silent.size() == others
            ? "no other node answers, so check the firewall of this node first"
            : "open or forward a data port, and let its replies through";
    return "no answer from %s within %d s, although the control port answers: %s; starling doctor --join tests both directions"
        .formatted(ports, TIMEOUT.toSeconds(), remedy);
  }
}
