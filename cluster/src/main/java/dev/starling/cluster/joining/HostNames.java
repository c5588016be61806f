package dev.starling.cluster.joining;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Supplier;

/** What else a host may be called. Stateless. */
final class HostNames {
  private HostNames() {}

  /**
   * The number of a host, and the names that the number has; each is looked up when it is asked
   * for, which may take seconds. Where there is no other, what was typed comes again.
   */
  static List<Supplier<String>> beside(String typed) {
    return List.of(
        () -> number(typed),
        () -> address(typed),
        () -> name(typed, false),
        () -> name(typed, true));
  }

  /**
   * The number of an address as people write it: without the zeros in the middle of an IPv6 one.
   */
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

  /** Without the longest row of zeros, the first of equal ones, as RFC 5952 has it. */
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
