package dev.starling.cluster.aeron.tcp;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.status.SystemCounterDescriptor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;

/**
 * Lets a media driver use TCP for the channels that ask for it by a parameter of their URI. Other
 * channels use UDP as in any Aeron driver. Stateless.
 */
public final class TcpTransport {
  /** Names the TCP port on which a subscription listens, besides its UDP port. */
  static final String LISTEN_PARAMETER = "tcp-port";

  /** Marks a publication's endpoint as TCP. The value is the path's largest UDP payload. */
  static final String SEND_PARAMETER = "tcp-path-mtu";

  private TcpTransport() {}

  /** Extends a subscription's UDP channel so that it also receives on a TCP port. */
  public static String alsoListening(String channel, int tcpPort) {
    return channel + "|" + LISTEN_PARAMETER + "=" + tcpPort;
  }

  /**
   * Turns a publication's channel, which ends with its endpoint, into one to a TCP data port.
   *
   * @param udpMtuBytes the largest UDP payload of the path, which limits TCP's segments too
   */
  public static String overTcp(String channel, int udpMtuBytes) {
    // Channels whose endpoints are spelled alike share one send endpoint. A leading zero keeps
    // this one apart from a UDP port of the same number.
    int port = channel.lastIndexOf(':') + 1;
    return channel.substring(0, port)
        + "0"
        + channel.substring(port)
        + "|"
        + SEND_PARAMETER
        + "="
        + udpMtuBytes;
  }

  /** Returns whether a stream that Aeron received from {@code source} came over TCP. */
  public static boolean isTcp(InetSocketAddress source) {
    return Hello.isSender(source);
  }

  /**
   * Configures a driver with one thread for all its agents, which then also runs the connections.
   *
   * @param idle the driver's idle strategy
   */
  public static void install(MediaDriver.Context context, IdleStrategy idle, NanoClock clock)
      throws IOException {
    TcpPoller poller = new TcpPoller(clock);
    context
        .threadingMode(ThreadingMode.SHARED)
        .sharedIdleStrategy(new PollingIdleStrategy(poller, context, idle))
        .sharedThreadFactory(agents ->
            new Thread(() -> {
              try (poller) {
                agents.run();
              }
            }))
        .receiveChannelEndpointSupplier((channel, dispatcher, status, concluded) ->
            new DataPortEndpoint(channel, dispatcher, status, concluded, poller))
        .sendChannelEndpointSupplier((channel, status, concluded) ->
            channel.channelUri().containsKey(SEND_PARAMETER)
                ? new TcpSendEndpoint(channel, status, concluded, conductorOf(concluded), poller)
                : new SendChannelEndpoint(channel, status, concluded));
  }

  /** An endpoint's public handlers of replies need this object, but its getter is not public. */
  private static DriverConductorProxy conductorOf(MediaDriver.Context context) {
    try {
      Method getter = MediaDriver.Context.class.getDeclaredMethod("driverConductorProxy");
      getter.setAccessible(true);
      return (DriverConductorProxy) getter.invoke(context);
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException("this version of Aeron is not supported", changed);
    }
  }

  /** Polls the sockets once per duty cycle: the idle strategy is Aeron's only hook for that. */
  private record PollingIdleStrategy(
      TcpPoller poller, MediaDriver.Context context, IdleStrategy delegate)
      implements IdleStrategy {
    @Override
    public void idle(int workCount) {
      try {
        int bytes = poller.poll();
        context
            .systemCounters()
            .get(SystemCounterDescriptor.BYTES_RECEIVED)
            .getAndAddRelease(bytes);
        delegate.idle(workCount + bytes);
      } catch (IOException fault) {
        throw new UncheckedIOException(fault);
      }
    }

    @Override
    public void idle() {
      idle(0);
    }

    @Override
    public void reset() {
      delegate.reset();
    }
  }
}
