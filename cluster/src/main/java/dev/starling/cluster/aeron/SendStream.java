package dev.starling.cluster.aeron;

import dev.starling.cluster.seal.FrameSealer;
import dev.starling.cluster.seal.RunSeal;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;

/**
 * The ordered stream of frames from one lane to another, in a {@link SendLog} that other lanes of
 * the node may share. Such lanes hold the log's monitor only to claim a range, and then write their
 * frames in parallel. Used by the sending lane's thread.
 *
 * <p>Aeron's concurrent publication needs no lock, but all nodes of a media driver would share its
 * log, and a node that died within a claim would block the others for seconds.
 */
public final class SendStream {
  private final SendLog log;
  private final boolean isShared;
  private final int targetLane;
  private FrameSealer sealer;
  private long writtenBytes;

  SendStream(SendLog log, boolean isShared, int targetLane) {
    this.log = log;
    this.isShared = isShared;
    this.targetLane = targetLane;
  }

  /**
   * Returns whether a push may begin. The call counts as a wish to send; see {@link LinkMonitor}.
   */
  public boolean isConnected() {
    return log.isConnected();
  }

  /**
   * Returns whether a claim would be back-pressured now, for a sender whose frames are expensive to
   * prepare. A true result counts as a refused claim.
   */
  public boolean isBackPressured() {
    return log.isBackPressured();
  }

  /** Returns whether the last claim in the log was back-pressured. */
  public boolean isFull() {
    return log.isFull();
  }

  /** Returns whether the receiver has consumed nothing for {@link SendLog#STUCK_NS}. */
  public boolean isStuck() {
    return log.isStuck();
  }

  /**
   * Claims space for a frame, as {@link ExclusivePublication#tryClaim} does.
   *
   * @return Aeron's result, or {@link Publication#NOT_CONNECTED} if the stream is stuck
   */
  public long tryClaim(int bytes, BufferClaim claim) {
    if (!isShared) {
      return claim(bytes, claim);
    }
    synchronized (log) {
      return claim(bytes, claim);
    }
  }

  private long claim(int bytes, BufferClaim claim) {
    long before = log.position();
    long result = log.tryClaim(bytes, claim);
    writtenBytes += Math.max(0, log.position() - before);
    if (result > 0) {
      // For a NodeInbox, which cannot read the target of a sealed frame.
      claim.reservedValue(targetLane);
    }
    return result;
  }

  /** Estimates the remaining queueing delay of the last frame; see {@link SendLog#transitNs}. */
  public long transitNs() {
    return log.transitNs();
  }

  /** Returns the sealer that encrypts this stream's frames for a run, or null for plaintext. */
  public FrameSealer sealerFor(RunSeal seal) {
    if (!log.isRemote() || !seal.isOn()) {
      return null;
    }
    if (sealer == null || !sealer.isOf(seal)) {
      sealer = log.newSealer(seal);
    }
    return sealer;
  }

  /** Returns the size of the largest frame that should be claimed now. */
  public int maxPayloadLength() {
    return log.maxPayloadLength();
  }

  /** Returns the bytes that this stream has taken in its log, including end-of-term padding. */
  public long position() {
    return writtenBytes;
  }
}
