package dev.starling.cluster.joining;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Supplier;

/** Resolves the aliases of a host: its IP address and reverse DNS names. Stateless. */
final class HostNames {
  private HostNames() {}

  /**
   * Returns suppliers of a host's IP address and of that address's names. Each does its lookup when
   * called, which may take seconds, and returns {@code typed} if the host does not resolve.
   */
  static List<Supplier<String>> beside(String typed) {
    return List.of(
        () -> number(typed),
        () -> address(typed),
        () -> name(typed, false),
        () -> name(typed, true));
  }

  /** Formats an IP address, compressing the zeros of an IPv6 address. */
  static String number(InetAddress address) {
    return shortened(longNumber(address));
  }

  /** Returns the first IP address of a host in RFC 5952 form, or the host if it has none. */
  static String address(String host) {
    return shortened(number(host));
  }

  private static String longNumber(InetAddress address) {
    return address.getHostAddress().replaceFirst("%.*", "");
  }

  private static String number(String typed) {
    try {
      return longNumber(InetAddress.getByName(typed));
    } catch (UnknownHostException unknown) {
      return typed;
    }
  }

  /** Compresses the longest run of zero groups, the first on a tie, as RFC 5952 specifies. */
  private static String shortened(String number) {
    for (int more = 7; more > 0; more--) {
      String without = number.replaceFirst("(^|:)0(:0){" + more + "}(:|$)", "::");
      if (!without.equals(number)) {
        return without;
      }
    }
    return number;
  }

  private static String name(String typed, boolean isWhole) {
    try {
      InetAddress address = InetAddress.getByAddress(InetAddress.getByName(typed).getAddress());
      String found = isWhole ? address.getCanonicalHostName() : address.getHostName();
      return found.replaceFirst("%.*", "");
    } catch (UnknownHostException unknown) {
      return typed;
    }
  }
}
