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
 * An Aeron publication, which carries one or more {@link SendStream}s. It counts as disconnected
 * while the receiver has consumed nothing for {@link #STUCK_NS}. Aeron drops a dead receiver only
 * after the client timeout of 10 s, and a stalled one never, and a learner whose push waited that
 * long would send nothing to its other peers either.
 *
 * <p>Over TCP the log has room for half a term of unsent bytes, but the stream takes only as many
 * as leave in {@link #UNSENT_NS}, so that a model waits at its learner, where it stays fresh.
 *
 * <p>Lanes that share the log must hold its monitor for {@link #tryClaim} and {@link #position}.
 * Any lane or thread of the data plane may call the other methods.
 */
final class SendLog {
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
  private volatile boolean refused;
  private volatile boolean stuck;
  private boolean full;
  private long refusedSinceNs;

  /**
   * @param udpBytesUnderWay bytes in flight to the receiver when a UDP stream is back-pressured
   * @param acknowledged reads the position that a receiver on another machine has consumed
   */
  SendLog(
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

  boolean isConnected() {
    wasWanted.setRelease(true);
    return !retired && publication.isConnected() && !(stuck && isStillFull());
  }

  private synchronized boolean isStillFull() {
    return !hasRoom();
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

  synchronized boolean isBackPressured() {
    if (retired || hasRoom() || !publication.isConnected()) {
      return false;
    }
    onRefused(clock.nanoTime());
    return true;
  }

  boolean isFull() {
    return refused;
  }

  boolean isStuck() {
    return stuck;
  }

  long tryClaim(int bytes, BufferClaim claim) {
    if (retired) {
      return Publication.CLOSED;
    }
    boolean wasEmpty = unsent != null && unsentBytes() <= 0;
    boolean isOverLimit = unsent != null && !hasRoom() && publication.isConnected();
    long result = isOverLimit ? Publication.BACK_PRESSURED : publication.tryClaim(bytes, claim);
    if (result > 0) {
      if (refused) {
        refused = false;
        stuck = false;
      }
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
    if (nowNs - refusedSinceNs >= STUCK_NS) {
      stuck = true;
    }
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
  long transitNs() {
    return isRemote() && !retired ? remoteTransitNs() : 0;
  }

  private synchronized long remoteTransitNs() {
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

  boolean isRemote() {
    return transport != LinkTransport.SHARED_MEMORY;
  }

  FrameSealer newSealer(RunSeal seal) {
    return seal.newSealer(
        publication.streamId(), publication.sessionId(), publication.maxPayloadLength());
  }

  /**
   * Returns the size of the largest frame that should be claimed now. Over TCP the size follows the
   * rate, because a frame is mixed only once all of it has arrived. A lane may see an outdated
   * size, which is valid too.
   */
  int maxPayloadLength() {
    int most = publication.maxPayloadLength();
    return unsent == null
        ? most
        : Math.min(most, unsent.bytes() / 2 & -FrameDescriptor.FRAME_ALIGNMENT);
  }

  long position() {
    return publication.position();
  }

  /** Returns the position after the frame that was claimed last. */
  long claimedPosition() {
    return claimed.get();
  }

  long acknowledgedPosition() {
    return acknowledged.getAsLong();
  }

  /** Returns whether a lane has wanted to send since the last call. */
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
