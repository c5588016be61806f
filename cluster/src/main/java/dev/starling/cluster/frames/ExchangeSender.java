package dev.starling.cluster.frames;

import dev.starling.cluster.aeron.SendStream;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.gossiprate.NodeSum;
import dev.starling.learning.exchange.ExchangeHost;
import dev.starling.learning.message.FrameView;
import dev.starling.measure.LaneCounter;
import dev.starling.wire.FrameWriter;
import java.util.function.IntFunction;
import org.agrona.concurrent.NanoClock;

/**
 * Writes the requests and replies of a {@link MachineExchange} into the streams to other machines.
 * Used by the lane's thread.
 */
public final class ExchangeSender {
  private final IntFunction<SendStream> streams;
  private final FrameRun run;
  private final LaneLog log;
  private final NanoClock clock;
  private final FrameRoom room;
  private final FrameWriter writer = new FrameWriter();
  private SendStream stream;

  /**
   * @param streams returns the stream to a learner, or null if there is none
   */
  public ExchangeSender(
      IntFunction<SendStream> streams, FrameRun run, LaneLog log, NanoClock clock) {
    this.streams = streams;
    this.run = run;
    this.log = log;
    this.clock = clock;
    room = new FrameRoom(run.seal());
  }

  /** See {@link ExchangeHost#maxPayloadBytes}. */
  public int maxPayloadBytes(int peer) {
    stream = streams.apply(peer);
    if (stream == null || !stream.isConnected()) {
      log.add(LaneCounter.PUSHES_STUCK, stream != null && stream.isStuck() ? 1 : 0);
      return ExchangeHost.NOT_CONNECTED;
    }
    if (run.egress().isLimited() && !run.egress().isFree(clock.nanoTime())) {
      log.add(LaneCounter.HELD_BY_EGRESS, 1);
      return ExchangeHost.FULL;
    }
    if (stream.isBackPressured()) {
      log.add(LaneCounter.BACK_PRESSURED, 1);
      return ExchangeHost.FULL;
    }
    room.moveTo(stream);
    return room.maxFrameBytes() - FrameWriter.headerBytes();
  }

  /** See {@link ExchangeHost#send}. */
  public boolean send(FrameView frame) {
    long before = stream.position();
    boolean isClaimed = room.tryClaim(FrameWriter.partBytes(frame, frame.length())) > 0;
    // A refused claim may still have padded the end of a term.
    long bytes = Math.max(0, stream.position() - before);
    log.add(LaneCounter.BYTES_SENT, bytes);
    log.add(LaneCounter.LINK_BYTES, bytes);
    run.link().measured().add(NodeSum.LINK_BYTES, bytes);
    if (run.egress().isLimited()) {
      run.egress().occupy(bytes, clock.nanoTime());
    }
    if (isClaimed) {
      writer.encodePart(room.buffer(), room.offset(), run.key(), frame, 0, frame.length());
      room.commit();
      log.add(LaneCounter.FRAMES_SENT, 1);
    }
    return isClaimed;
  }
}
