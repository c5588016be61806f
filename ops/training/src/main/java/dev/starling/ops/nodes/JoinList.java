package dev.starling.ops.nodes;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodePorts;
import dev.starling.cluster.joining.SeedList;
import java.util.List;

/** Parses the seed list that {@code --join} names. Stateless. */
public final class JoinList {
  private JoinList() {}

  /**
   * Returns the entries in {@link SeedList#ORDER}. Any IP address of the local node is replaced by
   * {@code host}. Host names are kept, because their addresses may change.
   *
   * @param typed the entries, each as {@code HOST[:PORT]}
   * @param host the local node's host
   * @param port the local node's port; 0 for an ephemeral port, which matches no entry
   */
  public static List<HostPort> parse(List<String> typed, String host, int port) {
    return typed.stream()
        .map(text -> HostPort.parse(text.strip(), NodePorts.DEFAULT_CONTROL))
        .map(entry -> isOwnAddress(entry, host, port) ? new HostPort(host, port) : entry)
        .distinct()
        .sorted(SeedList.ORDER)
        .toList();
  }

  private static boolean isOwnAddress(HostPort entry, String host, int port) {
    return entry.port() == port
        && !SeedList.isName(entry)
        && SeedList.DNS.isSelf(entry, new HostPort(host, port));
  }
}
