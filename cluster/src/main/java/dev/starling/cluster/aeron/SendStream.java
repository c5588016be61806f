package dev.starling.cluster.aeron;

import dev.starling.cluster.aeron.tcp.UnsentLimit;
import dev.starling.cluster.seal.FrameSealer;
import dev.starling.cluster.seal.RunSeal;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;
import io.aeron.logbuffer.FrameDescriptor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * The Aeron publication from one lane to another. The stream counts as disconnected while the
 * receiver has consumed nothing for {@link #STUCK_NS}. Aeron drops a dead receiver only after the
 * client timeout of 10 s, and a stalled one never, and a learner whose push waited that long would
 * send nothing to its other peers either.
 *
 * <p>Over TCP the log has room for half a term of unsent bytes, but the stream takes only as many
 * as leave in {@link #UNSENT_NS}, so that a model waits at its learner, where it stays fresh. Used
 * by the sending lane's thread; the package-private methods are for the data plane's threads.
 */
public final class SendStream {
  /** Duration of continuous back-pressure after which the stream counts as stuck. */
  static final long STUCK_NS = TimeUnit.SECONDS.toNanos(3);

  private static final long UNSENT_NS = TimeUnit.MILLISECONDS.toNanos(8);

  private final ExclusivePublication publication;
  private final LinkTransport transport;
  private final int udpBytesUnderWay;
  private final LongSupplier acknowledged;
  private final NanoClock clock;
  private final DrainRate drain;

  /** Null unless the transport is TCP. */
  private final UnsentLimit unsent;

  private final AtomicLong claimed = new AtomicLong();
  private final AtomicBoolean wasWanted = new AtomicBoolean();
  private final AtomicBoolean wasFull = new AtomicBoolean();
  private volatile boolean retired;
  private FrameSealer sealer;
  private boolean refused;
  private boolean stuck;
  private boolean full;
  private long refusedSinceNs;

  /**
   * @param udpBytesUnderWay bytes in flight to the receiver when a UDP stream is back-pressured
   * @param acknowledged reads the position that a receiver on another machine has consumed
   */
  SendStream(
      ExclusivePublication publication,
      LinkTransport transport,
      int udpBytesUnderWay,
      LongSupplier acknowledged,
      NanoClock clock) {
    this.publication = publication;
    this.transport = transport;
    this.udpBytesUnderWay = udpBytesUnderWay;
    this.acknowledged = acknowledged;
    this.clock = clock;
    unsent =
        transport == LinkTransport.TCP
            ? new UnsentLimit(UNSENT_NS, publication.termBufferLength() / 2)
            : null;
    drain = new DrainRate(clock.nanoTime());
  }

  /**
   * Returns whether a push may begin. The call counts as a wish to send; see {@link LinkMonitor}.
   */
  public boolean isConnected() {
    wasWanted.setRelease(true);
    return !retired && publication.isConnected() && !(stuck && !hasRoom());
  }

  private boolean hasRoom() {
    return unsent == null ? publication.availableWindow() > 0 : unsentBytes() < unsent.bytes();
  }

  /**
   * The driver keeps the publication's limit half a term ahead of the position that it has sent.
   */
  private long unsentBytes() {
    return publication.termBufferLength() / 2 - publication.availableWindow();
  }

  /**
   * Returns whether a claim would be back-pressured now, for a sender whose frames are expensive to
   * prepare. A true result counts as a refused claim.
   */
  public boolean isBackPressured() {
    if (retired || hasRoom() || !publication.isConnected()) {
      return false;
    }
    onRefused(clock.nanoTime());
    return true;
  }

  /** Returns whether the last claim was back-pressured. */
  public boolean isFull() {
    return refused;
  }

  /** Returns whether the receiver has consumed nothing for {@link #STUCK_NS}. */
  public boolean isStuck() {
    return stuck;
  }

  /**
   * Claims space for a frame, as {@link ExclusivePublication#tryClaim} does.
   *
   * @return Aeron's result, or {@link Publication#NOT_CONNECTED} if the stream is stuck
   */
  public long tryClaim(int bytes, BufferClaim claim) {
    if (retired) {
      return Publication.CLOSED;
    }
    boolean wasEmpty = unsent != null && unsentBytes() <= 0;
    boolean isOverLimit = unsent != null && !hasRoom() && publication.isConnected();
    long result = isOverLimit ? Publication.BACK_PRESSURED : publication.tryClaim(bytes, claim);
    if (result > 0) {
      refused = false;
      stuck = false;
      claimed.setRelease(result);
      if (unsent != null) {
        if (wasEmpty) {
          unsent.onEmpty();
        }
        unsent.onAccepted(bytes, clock.nanoTime());
      }
    } else if (result == Publication.BACK_PRESSURED) {
      return onRefused(clock.nanoTime());
    }
    return result;
  }

  private long onRefused(long nowNs) {
    full = true;
    drain.onRefused(publication.position(), nowNs);
    wasFull.setRelease(true);
    wasWanted.setRelease(true);
    if (unsent != null) {
      unsent.onRefused(nowNs);
    }
    if (!refused) {
      refused = true;
      refusedSinceNs = nowNs;
    }
    stuck = nowNs - refusedSinceNs >= STUCK_NS;
    return stuck ? Publication.NOT_CONNECTED : Publication.BACK_PRESSURED;
  }

  /**
   * Estimates the remaining queueing delay of the frame claimed last, if the stream is full: the
   * bytes ahead of the frame, at the recent rate.
   *
   * <p>A UDP stream is full if a claim was back-pressured since the previous call. Its unsent
   * window and its receiver window are then ahead of the frame, mostly queued before a slow link. A
   * TCP stream frees room in steps that can exceed a small push, so it counts as full for {@link
   * DrainRate#WINDOW_NS} after a refusal.
   *
   * @return nanoseconds; 0 if there was no back-pressure
   */
  public long transitNs() {
    if (transport == LinkTransport.SHARED_MEMORY || retired) {
      return 0;
    }
    double nsPerByte = drain.nsPerByte(clock.nanoTime());
    long udpBytesAhead = full ? udpBytesUnderWay : 0;
    full = false;
    return nsPerByte == 0
        ? 0
        : (long) (nsPerByte * (unsent == null ? udpBytesAhead : tcpBytesAhead()));
  }

  /**
   * Returns the unsent bytes plus half of those in flight. A byte stays unacknowledged for a round
   * trip, of which only the first half delays the frame.
   */
  private long tcpBytesAhead() {
    long unsentBytes = Math.max(0, unsentBytes());
    long inFlightBytes = Math.max(0, publication.position() - acknowledgedPosition() - unsentBytes);
    return unsentBytes + inFlightBytes / 2;
  }

  /** Returns the sealer that encrypts this stream's frames for a run, or null for plaintext. */
  public FrameSealer sealerFor(RunSeal seal) {
    if (transport == LinkTransport.SHARED_MEMORY || !seal.isOn()) {
      return null;
    }
    if (sealer == null || !sealer.isOf(seal)) {
      sealer =
          seal.newSealer(
              publication.streamId(), publication.sessionId(), publication.maxPayloadLength());
    }
    return sealer;
  }

  /**
   * Returns the size of the largest frame that should be claimed now. Over TCP the size follows the
   * rate, because a frame is mixed only once all of it has arrived.
   */
  public int maxPayloadLength() {
    int most = publication.maxPayloadLength();
    return unsent == null
        ? most
        : Math.min(most, unsent.bytes() / 2 & -FrameDescriptor.FRAME_ALIGNMENT);
  }

  public long position() {
    return publication.position();
  }

  /** Returns the position after the frame that was claimed last. */
  long claimedPosition() {
    return claimed.get();
  }

  long acknowledgedPosition() {
    return acknowledged.getAsLong();
  }

  /** Returns whether the lane has wanted to send since the last call. */
  boolean takeWasWanted() {
    return wasWanted.getAndSet(false);
  }

  /** Returns whether a claim was back-pressured since the last call. */
  boolean takeWasFull() {
    return wasFull.getAndSet(false);
  }

  /**
   * Stops this stream from claiming space in its Aeron log. A pending claim can still be committed.
   */
  void retire() {
    retired = true;
  }

  /** Frees the log buffer. No lane may still be using it. */
  void close() {
    publication.close();
  }

  /** Returns Aeron's own connection state, ignoring stalls; for threads other than the lane's. */
  boolean hasSubscriber() {
    return !retired && publication.isConnected();
  }
}
