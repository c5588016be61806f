package dev.starling.cluster.aeron;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a test of a UDP path: sends or receives a short Aeron stream of zeros. The stream uses
 * the same port, packet size and flow control as models do, so it meets the same firewall rules.
 * Aeron sends only setup frames until the receiver has answered. Used by one thread; calls block
 * for seconds.
 */
public final class UdpProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UdpProbe.class);

  /** Above the stream id of every lane, so that a probe never reaches a learner. */
  private static final int FIRST_STREAM = Route.STREAM_BASES + (1 << 16);

  private static final int STREAMS = 1 << 29;

  /** Twice the largest default receiver window. */
  private static final int TERM_BYTES = 512 * 1024;

  private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

  /** Not measured, because a token bucket lets an initial burst through at any rate. */
  private static final long WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long MEASURING_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long SENDING_NS = WARM_UP_NS + MEASURING_NS + WARM_UP_NS / 2;
  private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(100);
  private static final int MAX_FRAGMENTS = 256;

  /** Null if the driver belongs to a node. */
  private final MediaDriver driver;

  private final Aeron aeron;
  private final NanoClock clock;
  private final IdleStrategy idle = new SleepingIdleStrategy(IDLE_NS);

  /**
   * The receiver's view of a probe.
   *
   * @param hasSetup whether the sender's first, small packet arrived
   * @param hasData whether packets of full size arrived
   * @param bytesPerSecond payload rate after the warm-up
   */
  public record Reception(boolean hasSetup, boolean hasData, double bytesPerSecond) {}

  private UdpProbe(MediaDriver driver, String directory, NanoClock clock) {
    this.driver = driver;
    this.clock = clock;
    aeron =
        Aeron.connect(
            new Aeron.Context()
                .aeronDirectoryName(directory)
                .epochClock(DriverClock.INSTANCE)
                .errorHandler(UdpProbe::log));
  }

  /** Connects to a node's running media driver, which owns the node's data port. */
  public static UdpProbe onDriver(String directory, NanoClock clock) {
    if (!DriverLife.isAlive(Path.of(directory))) {
      throw new DataPlaneException("the media driver in " + directory + " is not running", null);
    }
    return new UdpProbe(null, directory, clock);
  }

  /**
   * Starts a media driver in this process, configured like that of a node.
   *
   * @param parent directory in which the driver keeps its files until {@link #close}
   * @throws DataPlaneException if the driver cannot start
   */
  public static UdpProbe withOwnDriver(Path parent, int mtuBytes, NanoClock clock) {
    DriverDirectory.requireUsable(parent);
    Path directory = DriverDirectory.ofHost(parent, "probe", UUID.randomUUID().toString());
    MediaDriver driver = null;
    try {
      driver =
          MediaDriver.launch(
              DriverProcess.context(directory, TERM_BYTES, mtuBytes)
                  .dirDeleteOnShutdown(true)
                  .errorHandler(UdpProbe::log));
      return new UdpProbe(driver, directory.toString(), clock);
    } catch (IOException | AeronException fault) {
      CloseHelper.quietClose(driver);
      throw new DataPlaneException(
          "a media driver cannot start in " + parent + ": " + fault.getMessage(), fault);
    }
  }

  private static void log(Throwable fault) {
    LOG.debug("Aeron reported an error during a probe", fault);
  }

  private static int streamOf(long ticket) {
    return FIRST_STREAM + Math.floorMod(ticket, STREAMS);
  }

  /**
   * Sends packets of {@code mtuBytes} as fast as the receiver accepts them, for under two seconds.
   *
   * @param ticket identifies the probe; the receiver must use the same
   * @return whether the receiver answered
   */
  public boolean send(String host, int port, long ticket, int mtuBytes) {
    String channel = Route.udpChannel(host, port) + "|" + Route.sizes(mtuBytes, TERM_BYTES);
    try (ExclusivePublication stream = aeron.addExclusivePublication(channel, streamOf(ticket))) {
      long startNs = clock.nanoTime();
      while (!stream.isConnected()) {
        if (clock.nanoTime() - startNs > CONNECT_TIMEOUT_NS) {
          return false;
        }
        idle.idle();
      }
      DirectBuffer zeros = new UnsafeBuffer(new byte[stream.maxPayloadLength()]);
      long connectedNs = clock.nanoTime();
      while (clock.nanoTime() - connectedNs < SENDING_NS) {
        idle.idle(stream.offer(zeros) > 0 ? 1 : 0);
      }
      return true;
    }
  }

  /** Receives the stream of {@link #send} at a local address, and measures its rate. */
  public Reception receive(String host, int port, long ticket) {
    try (Subscription stream =
        aeron.addSubscription(Route.udpChannel(host, port), streamOf(ticket))) {
      long[] bytes = {0};
      FragmentHandler count = (buffer, offset, length, header) -> bytes[0] += length;
      boolean hasSetup = false;
      long startNs = clock.nanoTime();
      while (bytes[0] == 0) {
        hasSetup |= stream.imageCount() > 0;
        if (clock.nanoTime() - startNs > CONNECT_TIMEOUT_NS) {
          return new Reception(hasSetup, false, 0);
        }
        idle.idle(stream.poll(count, MAX_FRAGMENTS));
      }
      poll(stream, count, WARM_UP_NS);
      bytes[0] = 0;
      long elapsedNs = poll(stream, count, MEASURING_NS);
      return new Reception(true, true, bytes[0] * 1e9 / elapsedNs);
    }
  }

  /** Polls for at least {@code durationNs}, and returns the elapsed time. */
  private long poll(Subscription stream, FragmentHandler handler, long durationNs) {
    long startNs = clock.nanoTime();
    while (clock.nanoTime() - startNs < durationNs) {
      idle.idle(stream.poll(handler, MAX_FRAGMENTS));
    }
    return clock.nanoTime() - startNs;
  }

  @Override
  public void close() {
    CloseHelper.closeAll(aeron, driver);
  }
}
