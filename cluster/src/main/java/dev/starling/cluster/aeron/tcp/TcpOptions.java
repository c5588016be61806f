package dev.starling.cluster.aeron.tcp;

import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.channels.SocketChannel;

/**
 * Linux's TCP socket options that Java does not name, set through the JDK's own {@code setsockopt}
 * in {@code sun.nio.ch}, a package that Aeron needs opened too. Every option is an optimization, so
 * a refusal by the JDK or the kernel is no error. Stateless.
 */
public final class TcpOptions {
  /** With the value {@code system}, this environment variable keeps the system's algorithm. */
  public static final String CONGESTION_VARIABLE = "STARLING_TCP_CONGESTION";

  private static final int IPPROTO_TCP = 6;
  private static final int TCP_MAXSEG = 2;
  private static final int TCP_CONGESTION = 13;
  private static final int TCP_NOTSENT_LOWAT = 25;

  /** The JDK sets only options of type int; "bbr" and its terminator are four bytes. */
  private static final int BBR = 'b' | 'b' << 8 | 'r' << 16;

  /** A TCP header is this much longer than a UDP header. */
  private static final int EXTRA_HEADER_BYTES = 20 - 8;

  private static final int MAX_SEGMENT_BYTES = Short.MAX_VALUE;

  /** Null if this JDK hides the methods. */
  private static final Setter SETTER = findSetter();

  private record Setter(Method getDescriptor, Method setOption) {}

  private TcpOptions() {}

  /** Returns whether this process's data connections get BBR as their congestion control. */
  public static boolean canUseBbr() {
    try (SocketChannel socket = SocketChannel.open()) {
      return useBbr(socket);
    } catch (IOException unavailable) {
      return false;
    }
  }

  /**
   * Selects BBR, which paces by the measured rate. CUBIC and Reno instead fill the queue before a
   * slow link, and slow down at each random loss.
   */
  static boolean useBbr(SocketChannel socket) {
    return !"system".equals(System.getenv(CONGESTION_VARIABLE)) && set(socket, TCP_CONGESTION, BBR);
  }

  /** Keeps IP packets as small as those that carry {@code udpBytes}. Call before connecting. */
  static void limitSegments(SocketChannel socket, int udpBytes) {
    set(socket, TCP_MAXSEG, Math.min(MAX_SEGMENT_BYTES, udpBytes - EXTRA_HEADER_BYTES));
  }

  /** Limits the bytes that wait in the kernel to be sent; bytes in flight do not count. */
  static void limitUnsent(SocketChannel socket, int bytes) {
    set(socket, TCP_NOTSENT_LOWAT, bytes);
  }

  private static boolean set(SocketChannel socket, int option, int value) {
    if (SETTER == null) {
      return false;
    }
    try {
      Object descriptor = SETTER.getDescriptor().invoke(socket);
      SETTER.setOption().invoke(null, descriptor, false, IPPROTO_TCP, option, value, false);
      return true;
    } catch (ReflectiveOperationException refused) {
      return false;
    }
  }

  private static Setter findSetter() {
    try {
      Method getDescriptor = Class.forName("sun.nio.ch.SelChImpl").getMethod("getFD");
      Method setOption =
          Class.forName("sun.nio.ch.Net")
              .getDeclaredMethod(
                  "setIntOption0",
                  FileDescriptor.class,
                  boolean.class,
                  int.class,
                  int.class,
                  int.class,
                  boolean.class);
      return getDescriptor.trySetAccessible() && setOption.trySetAccessible()
          ? new Setter(getDescriptor, setOption)
          : null;
    } catch (ReflectiveOperationException hidden) {
      return null;
    }
  }
}
