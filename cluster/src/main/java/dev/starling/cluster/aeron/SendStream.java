package dev.starling.cluster.aeron;

import dev.starling.cluster.seal.FrameSealer;
import dev.starling.cluster.seal.RunSeal;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * The Aeron publication from one lane to another. The stream counts as disconnected while the
 * receiver has consumed nothing for {@link #STUCK_NS}. Aeron drops a dead receiver only after the
 * client timeout of 10 s, and a stalled one never, and a learner whose push waited that long would
 * send nothing to its other peers either. Used by the sending lane's thread; any thread may retire
 * it.
 */
public final class SendStream {
  /** Duration of continuous back-pressure after which the stream counts as stuck. */
  static final long STUCK_NS = TimeUnit.SECONDS.toNanos(3);

  /** Minimum window over which the drain rate is averaged. */
  private static final long RATE_NS = TimeUnit.SECONDS.toNanos(1);

  private final ExclusivePublication publication;
  private final int bytesUnderWay;
  private final NanoClock clock;
  private volatile boolean retired;
  private FrameSealer sealer;
  private boolean refused;
  private boolean stuck;
  private boolean full;
  private long refusedSinceNs;
  private long rateFromNs;
  private long rateFromPosition;
  private double nsPerByte;

  /**
   * @param bytesUnderWay bytes in flight to the receiver when the stream is back-pressured; 0 for
   *     an IPC stream
   */
  SendStream(ExclusivePublication publication, int bytesUnderWay, NanoClock clock) {
    this.publication = publication;
    this.bytesUnderWay = bytesUnderWay;
    this.clock = clock;
    rateFromNs = clock.nanoTime();
  }

  /** Returns whether a push may begin. */
  public boolean isConnected() {
    return !retired && publication.isConnected() && !(stuck && publication.availableWindow() <= 0);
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
    long result = publication.tryClaim(bytes, claim);
    if (result > 0) {
      refused = false;
      stuck = false;
    } else if (result == Publication.BACK_PRESSURED) {
      return onRefused(clock.nanoTime());
    }
    return result;
  }

  private long onRefused(long nowNs) {
    full = true;
    if (!refused) {
      refused = true;
      refusedSinceNs = nowNs;
    }
    stuck = nowNs - refusedSinceNs >= STUCK_NS;
    return stuck ? Publication.NOT_CONNECTED : Publication.BACK_PRESSURED;
  }

  /**
   * Estimates the remaining queueing delay of the frame claimed last. If a claim was back-pressured
   * since the previous call, the stream is full: the unsent window and the receiver window are both
   * ahead of the frame, mostly queued before a slow link. The estimate assumes that they drain at
   * the recent rate.
   *
   * @return nanoseconds; 0 if there was no back-pressure
   */
  public long transitNs() {
    if (bytesUnderWay == 0 || retired) {
      return 0;
    }
    long nowNs = clock.nanoTime();
    if (nowNs - rateFromNs >= RATE_NS) {
      long position = publication.position();
      long bytes = position - rateFromPosition;
      nsPerByte = bytes > 0 ? (double) (nowNs - rateFromNs) / bytes : 0;
      rateFromNs = nowNs;
      rateFromPosition = position;
    }
    boolean wasFull = full;
    full = false;
    return wasFull ? (long) (bytesUnderWay * nsPerByte) : 0;
  }

  /** Returns the sealer that encrypts this stream's frames for a run, or null for plaintext. */
  public FrameSealer sealerFor(RunSeal seal) {
    if (bytesUnderWay == 0 || !seal.isOn()) {
      return null;
    }
    if (sealer == null || !sealer.isOf(seal)) {
      sealer =
          seal.newSealer(
              publication.streamId(), publication.sessionId(), publication.maxPayloadLength());
    }
    return sealer;
  }

  public int maxPayloadLength() {
    return publication.maxPayloadLength();
  }

  public long position() {
    return publication.position();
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
