package dev.starling.cluster.aeron;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FragmentHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a test of a link: sends or receives a short Aeron stream of zeros over TCP or UDP. The
 * stream uses the same ports, packet size, term length and flow control as models do, so it meets
 * the same firewall rules and limits. Aeron sends only setup frames until the receiver has
 * answered. Used by one thread; calls block for seconds.
 */
public final class LinkProbe implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LinkProbe.class);

  /** Above the stream id of every lane, so that a probe never reaches a learner. */
  private static final int FIRST_STREAM = Route.STREAM_BASES + (1 << 16);

  private static final int STREAMS = 1 << 29;

  private static final long CONNECT_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

  /** Not measured, because a token bucket lets an initial burst through at any rate. */
  private static final long MIN_WARM_UP_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** TCP's slow start doubles the rate once per round trip. */
  private static final int WARM_UP_ROUND_TRIPS = 16;

  private static final long MAX_WARM_UP_NS = TimeUnit.SECONDS.toNanos(3);

  private static final long MEASURING_NS = TimeUnit.SECONDS.toNanos(1);

  /** The sender goes on for this long after the receiver should have finished. */
  private static final long TAIL_NS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(100);
  private static final int MAX_FRAGMENTS = 256;

  /** Null if the driver belongs to a node. */
  private final MediaDriver driver;

  private final Aeron aeron;
  private final Route local;
  private final NanoClock clock;
  private final IdleStrategy idle = new SleepingIdleStrategy(IDLE_NS);

  /**
   * The test that both ends run.
   *
   * @param isMeasured whether to measure the rate; otherwise the test ends at the first full packet
   * @param roundTripNs the round-trip time of the link, or -1 if it is unknown
   */
  public record Plan(boolean isTcp, boolean isMeasured, long roundTripNs) {
    public LinkTransport transport() {
      return isTcp ? LinkTransport.TCP : LinkTransport.UDP;
    }

    private long warmUpNs() {
      long slowStartNs =
          WARM_UP_ROUND_TRIPS
              * Math.min(Math.max(0, roundTripNs), MAX_WARM_UP_NS / WARM_UP_ROUND_TRIPS);
      return Math.max(MIN_WARM_UP_NS, slowStartNs);
    }
  }

  /**
   * The receiver's view of a probe.
   *
   * @param hasSetup whether the sender's first, small packet arrived
   * @param hasData whether packets of full size arrived
   * @param bytesPerSecond payload rate after the warm-up; 0 if it was not measured
   */
  public record Reception(boolean hasSetup, boolean hasData, double bytesPerSecond) {}

  private LinkProbe(MediaDriver driver, String directory, Route local, NanoClock clock) {
    this.driver = driver;
    this.local = local;
    this.clock = clock;
    aeron =
        Aeron.connect(
            new Aeron.Context()
                .aeronDirectoryName(directory)
                .epochClock(DriverClock.INSTANCE)
                .errorHandler(LinkProbe::log));
  }

  /** Connects to a node's running media driver, which owns the data ports of {@code node}. */
  public static LinkProbe onDriver(String directory, Route node, NanoClock clock) {
    if (!DriverLife.isAlive(Path.of(directory))) {
      throw new DataPlaneException("the media driver in " + directory + " is not running");
    }
    return new LinkProbe(null, directory, node, clock);
  }

  /**
   * Starts a media driver in this process, configured like that of a node.
   *
   * @param parent directory in which the driver keeps its files until {@link #close}
   * @throws DataPlaneException if the driver cannot start
   */
  public static LinkProbe withOwnDriver(Path parent, Route planned, NanoClock clock) {
    DriverDirectory.requireUsable(parent);
    Path directory = DriverDirectory.ofHost(parent, "probe", UUID.randomUUID().toString());
    MediaDriver driver = null;
    try {
      Path files = DriverDirectory.createPrivate(directory);
      driver =
          MediaDriver.launch(
              DriverProcess.context(
                      files,
                      TransportBudget.MIN_TERM_BYTES,
                      planned.mtuBytes(),
                      false,
                      new DelayTolerance())
                  .errorHandler(LinkProbe::log));
      return new LinkProbe(driver, files.toString(), planned, clock);
    } catch (IOException | AeronException fault) {
      CloseHelper.quietClose(driver);
      DriverDirectory.remove(directory);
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
   * Sends full frames as fast as the receiver accepts them: for under two seconds, or a little
   * longer on a long link.
   *
   * @param ticket identifies the probe; the receiver must use the same
   * @return whether the receiver answered
   * @throws DataPlaneException if either end has no space for the stream
   */
  public boolean send(Route receiver, long ticket, Plan plan) {
    int termBytes =
        ClusterLogs.between(
                local, receiver, plan.isTcp() ? plan.roundTripNs() : -1, List.of(local, receiver))
            .termBytes();
    String channel = receiver.channelOver(plan.transport(), local.mtuBytes(), termBytes);
    try (ExclusivePublication publication =
        aeron.addExclusivePublication(channel, streamOf(ticket))) {
      long startNs = clock.nanoTime();
      while (!publication.isConnected()) {
        if (clock.nanoTime() - startNs > CONNECT_TIMEOUT_NS) {
          return false;
        }
        idle.idle();
      }
      fill(
          new SendLog(publication, plan.transport(), 0, () -> 0, clock),
          TAIL_NS + (plan.isMeasured() ? plan.warmUpNs() + MEASURING_NS : 0));
      return true;
    }
  }

  /** Commits frames without writing to them, because Aeron's logs hold zeros. */
  private void fill(SendLog stream, long durationNs) {
    BufferClaim claim = new BufferClaim();
    long startNs = clock.nanoTime();
    do {
      boolean isClaimed = stream.tryClaim(stream.maxPayloadLength(), claim) > 0;
      if (isClaimed) {
        claim.commit();
      }
      idle.idle(isClaimed ? 1 : 0);
    } while (clock.nanoTime() - startNs < durationNs);
  }

  /** Receives the stream of {@link #send} at the local data ports. */
  public Reception receive(long ticket, Plan plan) {
    try (Subscription stream = aeron.addSubscription(local.listeningChannel(), streamOf(ticket))) {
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
      if (!plan.isMeasured()) {
        return new Reception(true, true, 0);
      }
      poll(stream, count, plan.warmUpNs());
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
    if (driver != null) {
      DriverDirectory.remove(Path.of(driver.aeronDirectoryName()).getParent());
    }
  }
}
