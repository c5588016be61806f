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
   * {@code host}. Names stay names, because their addresses may change.
   *
   * @param typed each as {@code HOST[:PORT]}
   * @param host of the local node
   * @param port of the local node; 0 for any free one, which is in no list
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
