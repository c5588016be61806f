package dev.starling.cluster.frames;

import dev.starling.cluster.aeron.NodeDriver;
import dev.starling.cluster.aeron.SendStream;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.measure.LaneCounter;
import dev.starling.wire.FrameWriter;
import io.aeron.Publication;
import io.aeron.logbuffer.BufferClaim;
import java.nio.ByteBuffer;
import java.util.function.IntFunction;
import org.agrona.ExpandableRingBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Forwards the moves of a {@link MachineExchange} to another lane of this machine, over shared
 * memory. A move that one learner misses would change the sum of the models, so frames wait in a
 * backlog while the stream is back-pressured. They are dropped only if the lane is unreachable.
 * Used by the sending lane's thread.
 */
final class MoveRelay {
  private final int target;
  private final IntFunction<SendStream> streams;
  private final long runKey;
  private final LaneLog log;
  private final FrameWriter writer = new FrameWriter();
  private final BufferClaim claim = new BufferClaim();
  private final ExpandableRingBuffer backlog = new ExpandableRingBuffer();
  private final ExpandableRingBuffer.MessageConsumer resend = this::resend;

  /** Holds one frame on its way into the backlog; null until the first back-pressure. */
  private UnsafeBuffer scratch;

  /**
   * @param target any live learner of the other lane
   * @param streams returns the stream to a learner, or null if there is none
   */
  MoveRelay(int target, IntFunction<SendStream> streams, long runKey, LaneLog log) {
    this.target = target;
    this.streams = streams;
    this.runKey = runKey;
    this.log = log;
  }

  int target() {
    return target;
  }

  boolean hasBacklog() {
    return !backlog.isEmpty();
  }

  /** Sends or queues a frame, in as many parts as the stream needs; sets the frame's target. */
  void forward(ExchangeFrame frame) {
    SendStream stream = streams.apply(target);
    if (stream == null || !stream.isConnected()) {
      return;
    }
    frame.to(target);
    int most =
        frame.carriesVersions()
            ? FrameWriter.maxVersionsPerFrame(stream.maxPayloadLength())
            : FrameWriter.maxParametersPerFrame(stream.maxPayloadLength());
    for (int from = 0; from < frame.length(); from += most) {
      int count = Math.min(most, frame.length() - from);
      int bytes = FrameWriter.partBytes(frame, count);
      if (backlog.isEmpty() && tryClaim(stream, bytes) > 0) {
        writer.encodePart(claim.buffer(), claim.offset(), runKey, frame, from, count);
        claim.commit();
      } else {
        if (scratch == null) {
          scratch = new UnsafeBuffer(ByteBuffer.allocateDirect(NodeDriver.MAX_PAYLOAD_BYTES));
        }
        writer.encodePart(scratch, 0, runKey, frame, from, count);
        backlog.append(scratch, 0, bytes);
      }
    }
  }

  /** Sends as much of the backlog as the stream takes, and returns whether it took any. */
  boolean flush() {
    return !backlog.isEmpty() && backlog.consume(resend, Integer.MAX_VALUE) > 0;
  }

  /** Returns false to keep the frame in the backlog. */
  private boolean resend(MutableDirectBuffer buffer, int offset, int length, int headOffset) {
    SendStream stream = streams.apply(target);
    if (stream == null || length > stream.maxPayloadLength()) {
      return true;
    }
    long result = tryClaim(stream, length);
    if (result > 0) {
      claim.buffer().putBytes(claim.offset(), buffer, offset, length);
      claim.commit();
    }
    return result != Publication.BACK_PRESSURED && result != Publication.ADMIN_ACTION;
  }

  private long tryClaim(SendStream stream, int bytes) {
    long before = stream.position();
    long result = stream.tryClaim(bytes, claim);
    log.add(LaneCounter.BYTES_SENT, Math.max(0, stream.position() - before));
    log.add(LaneCounter.FRAMES_SENT, result > 0 ? 1 : 0);
    return result;
  }
}
