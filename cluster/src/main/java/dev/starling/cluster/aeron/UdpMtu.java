package dev.starling.cluster.aeron;

import dev.starling.check.Check;
import io.aeron.logbuffer.FrameDescriptor;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Collections;

/** The largest fragment that Aeron sends over UDP, its header included. */
public final class UdpMtu {
  /** Room for a frame's header and a worthwhile part of a model. */
  public static final int MIN_BYTES = 512;

  public static final int MAX_BYTES = NodeDriver.IPC_MTU_BYTES;

  /** The usual size of a jumbo frame. The loopback interface reports 65,536. */
  private static final int MAX_LINK_BYTES = 9000;

  private static final int IPV4_AND_UDP_HEADER_BYTES = 20 + 8;
  private static final int IPV6_AND_UDP_HEADER_BYTES = 40 + 8;

  private UdpMtu() {}

  /**
   * Returns the largest MTU that the network interface of {@code host} carries without IP
   * fragmentation. For a wildcard address, the interface with the smallest MTU decides.
   *
   * @return {@link DataPlane#DEFAULT_UDP_MTU_BYTES} if the interface is unknown
   */
  public static int ofInterface(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      int linkBytes = Integer.MAX_VALUE;
      for (NetworkInterface link : Collections.list(NetworkInterface.getNetworkInterfaces())) {
        boolean isUsed =
            link.inetAddresses()
                .anyMatch(own -> address.isAnyLocalAddress() || own.equals(address));
        if (isUsed && link.isUp() && link.getMTU() > 0) {
          linkBytes = Math.min(linkBytes, link.getMTU());
        }
      }
      return linkBytes == Integer.MAX_VALUE
          ? DataPlane.DEFAULT_UDP_MTU_BYTES
          : ofLink(linkBytes, address instanceof Inet6Address);
    } catch (IOException unknown) {
      // Binding the address reports the problem.
      return DataPlane.DEFAULT_UDP_MTU_BYTES;
    }
  }

  /** Returns the largest valid MTU that fits an IP packet of {@code linkBytes}. */
  static int ofLink(int linkBytes, boolean isIpv6) {
    int bytes =
        Math.min(linkBytes, MAX_LINK_BYTES)
            - (isIpv6 ? IPV6_AND_UDP_HEADER_BYTES : IPV4_AND_UDP_HEADER_BYTES);
    return Math.max(MIN_BYTES, bytes - bytes % FrameDescriptor.FRAME_ALIGNMENT);
  }

  /**
   * Validates an MTU.
   *
   * @return {@code bytes}
   * @throws IllegalArgumentException if the MTU is invalid; the message gives the valid values
   */
  public static int require(int bytes) {
    return require("aeron.mtu", bytes);
  }

  /** Validates an MTU that the user has set as {@code setting}. */
  public static int require(String setting, int bytes) {
    Check.argument(
        bytes >= MIN_BYTES && bytes <= MAX_BYTES && bytes % FrameDescriptor.FRAME_ALIGNMENT == 0,
        "%s must be a multiple of %s in [%s, %s] bytes, was %s",
        setting,
        FrameDescriptor.FRAME_ALIGNMENT,
        MIN_BYTES,
        MAX_BYTES,
        bytes);
    return bytes;
  }
}
