package dev.starling.ops.nodes;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.SeedList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Warns of a node that listens on loopback although it seems meant for other machines. Debian's
 * installer maps a machine's own name to 127.0.1.1.
 */
public final class LoopbackWarning {
  private LoopbackWarning() {}

  /**
   * Returns a warning if {@code bind} is a loopback address, and a seed is not. A node without
   * other seeds gets one if {@code bind} is a name that does not show this, unlike localhost.
   */
  public static Optional<String> of(HostPort bind, List<HostPort> seeds, SeedList dns) {
    if (!dns.isLoopback(bind)) {
      return Optional.empty();
    }
    Optional<HostPort> remote = seeds.stream().filter(seed -> !dns.isLoopback(seed)).findFirst();
    boolean isName = SeedList.isName(bind);
    boolean isHidden = isName && !bind.host().toLowerCase(Locale.ROOT).contains("localhost");
    boolean isAlone = seeds.stream().allMatch(seed -> dns.isSameNode(seed, bind));
    if (remote.isEmpty() && !(isHidden && isAlone)) {
      return Optional.empty();
    }
    String addresses = String.join(", ", new TreeSet<>(dns.addresses(bind)));
    return Optional.of(
        "--bind %s %s, which %s cannot reach: bind this machine's address in the network, as starling doctor lists it%s"
            .formatted(
                bind.host(),
                isName ? "resolves to the loopback address " + addresses : "is a loopback address",
                remote.map(HostPort::host).orElse("other machines"),
                isHidden ? ", or correct /etc/hosts" : ""));
  }
}
