package dev.starling.cluster.frames;

import dev.starling.cluster.aeron.NodeDriver;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.cluster.seal.FrameOpener;
import dev.starling.cluster.seal.SealFault;
import dev.starling.measure.LaneCounter;
import dev.starling.version.Origins;
import dev.starling.wire.SentVersions;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Decrypts and authenticates the frames that a lane receives from other machines. Forwards frames
 * that a node of the run sealed for this lane, with implausible versions removed. All other frames
 * are dropped and counted by reason. Used by the lane's thread.
 */
final class SealedFrames implements FragmentHandler {
  private final FrameOpener opener;
  private final VersionLimits limits;
  private final Origins origins;
  private final FragmentHandler receiver;
  private final LaneLog log;

  SealedFrames(FrameRun run, FragmentHandler receiver, LaneLog log) {
    opener = new FrameOpener(run.seal(), NodeDriver.MAX_PAYLOAD_BYTES);
    limits = run.limits();
    origins = run.origins();
    this.receiver = receiver;
    this.log = log;
  }

  @Override
  public void onFragment(DirectBuffer buffer, int offset, int length, Header header) {
    SealFault fault = opener.open(buffer, offset, length, header.streamId(), header.sessionId());
    if (fault != SealFault.NONE) {
      drop(counterOf(fault));
    } else if (isTrue(opener.frame(), opener.frameBytes())) {
      receiver.onFragment(opener.frame(), 0, opener.frameBytes(), header);
    } else {
      drop(LaneCounter.DROPPED_MADE_UP);
    }
  }

  /**
   * Returns whether the source's own version is plausible, and erases implausible versions of other
   * learners. A frame without a header is left for the receiver to reject.
   */
  private boolean isTrue(MutableDirectBuffer frame, int frameBytes) {
    if (!SentVersions.hasHeader(frameBytes)) {
      return true;
    }
    int column = origins.columnOf(SentVersions.source(frame));
    if (!limits.allows(column, SentVersions.ofSource(frame))) {
      return false;
    }
    if (SentVersions.strike(frame, frameBytes, limits) > 0) {
      log.add(LaneCounter.DROPPED_VERSIONS, 1);
    }
    return true;
  }

  private void drop(LaneCounter reason) {
    log.add(LaneCounter.FRAMES_RECEIVED, 1);
    log.add(reason, 1);
  }

  private static LaneCounter counterOf(SealFault fault) {
    return switch (fault) {
      case UNSEALED -> LaneCounter.DROPPED_UNSEALED;
      case FOREIGN_RUN -> LaneCounter.DROPPED_FOREIGN;
      case REFLECTED -> LaneCounter.DROPPED_REFLECTED;
      case MISDIRECTED -> LaneCounter.DROPPED_MISDIRECTED;
      case REPLAYED -> LaneCounter.DROPPED_REPLAYED;
      case FORGED -> LaneCounter.DROPPED_FORGED;
      case NONE -> throw new IllegalArgumentException("the frame is valid");
    };
  }
}
