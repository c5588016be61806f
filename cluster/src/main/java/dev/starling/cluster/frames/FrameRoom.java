package dev.starling.cluster.frames;

import dev.starling.cluster.aeron.SendStream;
import dev.starling.cluster.seal.FrameSealer;
import dev.starling.cluster.seal.RunSeal;
import io.aeron.logbuffer.BufferClaim;
import org.agrona.MutableDirectBuffer;

/**
 * Claims space in a stream's term buffer, one frame at a time. On an encrypted stream the claim
 * includes the seal's header and tag, and the frame is encrypted on commit. Used by the lane's
 * thread.
 */
final class FrameRoom {
  private final RunSeal seal;
  private final BufferClaim claim = new BufferClaim();
  private SendStream stream;

  /** Null if frames are sent as plaintext. */
  private FrameSealer sealer;

  FrameRoom(RunSeal seal) {
    this.seal = seal;
  }

  /** Selects the stream for the following frames. */
  void moveTo(SendStream next) {
    stream = next;
    sealer = next.sealerFor(seal);
  }

  /** Returns the size of the largest frame that can be claimed. */
  int maxFrameBytes() {
    return stream.maxPayloadLength() - (sealer == null ? 0 : FrameSealer.OVERHEAD_BYTES);
  }

  /** Claims space for a frame; the result is that of {@link SendStream#tryClaim}. */
  long tryClaim(int frameBytes) {
    return stream.tryClaim(
        sealer == null ? frameBytes : frameBytes + FrameSealer.OVERHEAD_BYTES, claim);
  }

  MutableDirectBuffer buffer() {
    return claim.buffer();
  }

  int offset() {
    return sealer == null ? claim.offset() : claim.offset() + FrameSealer.FRAME_OFFSET;
  }

  /** Turns the claimed space into padding, which the receiver skips. */
  void abort() {
    if (sealer != null) {
      // No plaintext stays in a log that the media driver sends from.
      claim.buffer().setMemory(claim.offset(), claim.length(), (byte) 0);
    }
    claim.abort();
  }

  /** Encrypts the frame if required, and publishes it. */
  void commit() {
    if (sealer != null) {
      try {
        sealer.seal(claim.buffer(), claim.offset(), claim.length());
      } catch (RuntimeException fault) {
        abort();
        throw fault;
      }
    }
    claim.commit();
  }
}
