package dev.starling.cluster.joining;

import dev.starling.cluster.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Compares the entries of a seed list, which may be host names or IP addresses. Names are looked up
 * on every call, which may block, because a name can move to another address at any time.
 */
public final class SeedList {
  /** Orders by host, with digits compared as numbers (.9 before .10), then by port. */
  public static final Comparator<HostPort> ORDER =
      Comparator.comparing((HostPort node) -> sortable(node.host()))
          .thenComparing(HostPort::host)
          .thenComparingInt(HostPort::port);

  /** Uses the JVM's name service. */
  public static final SeedList DNS = new SeedList(SeedList::lookUp);

  private static final Pattern DIGITS = Pattern.compile("[0-9]{1,9}");
  private static final Pattern IP_ADDRESS = Pattern.compile("[0-9]+(\\.[0-9]+){3}|.*:.*");

  private final Function<String, Set<String>> resolver;

  /**
   * @param resolver returns the IP addresses of a host in RFC 5952 form; none for an unknown name
   */
  public SeedList(Function<String, Set<String>> resolver) {
    this.resolver = resolver;
  }

  /** Returns whether the entry is a host name rather than an IP address. */
  public static boolean isName(HostPort entry) {
    return !IP_ADDRESS.matcher(entry.host()).matches();
  }

  /** Returns the IP addresses of an entry; none if its name does not resolve at present. */
  public Set<String> addresses(HostPort entry) {
    return resolver.apply(entry.host());
  }

  /** Returns whether two spellings denote the same control port at present. */
  public boolean isSameNode(HostPort one, HostPort other) {
    return one.port() == other.port()
        && (one.host().equalsIgnoreCase(other.host())
            || addresses(one).stream().anyMatch(addresses(other)::contains));
  }

  /** Returns whether {@code entry} denotes the local node, which is bound to {@code self}. */
  public boolean isSelf(HostPort entry, HostPort self) {
    // Debian resolves a machine's own name to 127.0.1.1.
    return isSameNode(entry, self)
        || (entry.port() == self.port() && isLoopback(entry) && !isLoopback(self));
  }

  /**
   * Returns whether the list contains the local node, or may do so once DNS has caught up. A single
   * entry that is not the local node is always taken for another node.
   */
  public boolean mayContain(List<HostPort> entries, HostPort self) {
    return entries.stream()
        .anyMatch(entry ->
            (entries.size() > 1 && isName(entry) && entry.port() == self.port())
                || isSelf(entry, self));
  }

  /**
   * Returns one entry per node: an IP address is dropped if a listed name resolves to it. Two names
   * stay two nodes even if they resolve alike. After a restart a stale DNS record may point to an
   * address that another node has taken over, and merging the two would lower the quorum. A
   * loopback alias of the local node is dropped if the address {@code self} is listed too.
   */
  public List<HostPort> distinctNodes(List<HostPort> entries, HostPort self) {
    List<HostPort> nodes = withoutNamedAddresses(entries);
    boolean listsOwnAddress =
        nodes.stream().anyMatch(entry -> !isName(entry) && isSameNode(entry, self));
    return listsOwnAddress
        ? nodes.stream().filter(entry -> isSameNode(entry, self) || !isSelf(entry, self)).toList()
        : nodes;
  }

  private List<HostPort> withoutNamedAddresses(List<HostPort> entries) {
    List<HostPort> distinct =
        entries.stream()
            .map(entry -> new HostPort(entry.host().toLowerCase(Locale.ROOT), entry.port()))
            .distinct()
            .toList();
    List<HostPort> names = distinct.stream().filter(SeedList::isName).toList();
    return distinct.stream()
        .filter(entry -> isName(entry) || names.stream().noneMatch(name -> isSameNode(name, entry)))
        .toList();
  }

  /** Returns whether the entry resolves to a loopback address. */
  public boolean isLoopback(HostPort entry) {
    return addresses(entry).stream()
        .anyMatch(address -> address.startsWith("127.") || address.equals("::1"));
  }

  private static Set<String> lookUp(String host) {
    try {
      return Arrays.stream(InetAddress.getAllByName(host))
          .map(HostNames::number)
          .collect(Collectors.toSet());
    } catch (UnknownHostException unknown) {
      return Set.of();
    }
  }

  private static String sortable(String host) {
    return DIGITS
        .matcher(host)
        .replaceAll(digits -> "0".repeat(9 - digits.group().length()) + digits.group());
  }
}
