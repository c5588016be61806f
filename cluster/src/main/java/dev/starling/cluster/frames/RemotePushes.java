package dev.starling.cluster.frames;

import dev.starling.cluster.aeron.NodeDriver;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.gossiprate.NodeDemand;
import dev.starling.learning.LearnerView;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.RelayedFrame;
import dev.starling.learning.push.LagSampler;
import dev.starling.measure.LaneCounter;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceQuantizer;

/**
 * Receives the pushes that a controlled node sends from another machine. Each frame is decoded
 * once, unless it has 32 bits per parameter, and then mixed into several learners of the lane,
 * which see an ordinary push. Used by the lane's thread.
 */
final class RemotePushes implements AutoCloseable {
  /** The most values in a frame, at one byte each. */
  private static final int MAX_VALUES = NodeDriver.MAX_PAYLOAD_BYTES;

  private final LaneLog log;
  private final RelayedFrame relayed = new RelayedFrame();
  private final ParameterView slice = new ParameterView();

  /** Allocated with the first quantized push. */
  private ParameterVector decoded;

  RemotePushes(LaneLog log) {
    this.log = log;
  }

  static boolean handles(FrameKind kind) {
    return kind == FrameKind.NODE_DEMAND
        || kind == FrameKind.NODE_VERSIONS
        || kind == FrameKind.NODE_PARAMETERS;
  }

  /**
   * @param addressee the learner that the frame names as its target
   */
  @SuppressWarnings("ReferenceEquality")
  void onFrame(FrameView frame, FrameRun run, FrameRun.Taker addressee, long nowNs) {
    LaneLink link = run.link();
    if (frame.kind() == FrameKind.NODE_DEMAND) {
      onDemand(frame, link, addressee.learner());
      return;
    }
    ParameterView parameters = null;
    if (frame.kind() == FrameKind.NODE_PARAMETERS) {
      parameters = decode(frame, link, addressee.learner());
      if (parameters == null) {
        log.add(LaneCounter.DROPPED_MALFORMED, 1);
        return;
      }
    }
    int target = frame.target();
    for (int left = link.fanOut(target); left > 0; left--) {
      FrameRun.Taker taker = run.takerOf(target);
      if (taker != null) {
        if (parameters == null) {
          LagSampler.sample(frame, taker.learner().versions(), true, link.measured());
        }
        if (parameters == null && frame.offset() == 0 && taker != addressee) {
          log.add(LaneCounter.PUSHES_FANNED_OUT, 1);
          run.links().onSent(frame.source(), target);
        }
        taker.onFrame(relayed.wrap(frame, target, parameters), nowNs);
      }
      target = left > 1 ? link.nextOnLane(target) : target;
    }
  }

  /**
   * A demand sets the pace of the whole node, so only a learner on another machine may make one.
   * Other sources are not counted as malformed: nodes learn of a new placement at different times.
   */
  private void onDemand(FrameView frame, LaneLink link, LearnerView addressee) {
    if (!FrameValidator.isValidMetadata(frame, addressee.versions())
        || !NodeDemand.isValid(frame.value())) {
      log.add(LaneCounter.DROPPED_MALFORMED, 1);
    } else if (link.isPlacedElsewhere(frame.source())) {
      link.measured().addDemand(frame.value());
    }
  }

  /** Returns the frame's parameters, or null if they are no valid slice of the learner's model. */
  private ParameterView decode(FrameView frame, LaneLink link, LearnerView learner) {
    int count = SliceQuantizer.count(frame.parameters());
    if (count < 0 || count > MAX_VALUES || frame.offset() > learner.parameters().length() - count) {
      return null;
    }
    if (SliceQuantizer.isExact(frame.parameters())) {
      return slice.wrap(frame.parameters(), frame.length() - count, count);
    }
    if (decoded == null) {
      decoded = ParameterVector.allocate(MAX_VALUES);
    }
    ParameterVector own = learner.state().isActive() ? learner.parameters() : null;
    link.quantizer().decode(frame.parameters(), own, frame.offset(), decoded);
    return slice.wrap(decoded, 0, count);
  }

  /** Frees the scratch memory; a later push allocates it again. */
  @Override
  public void close() {
    if (decoded != null) {
      decoded.close();
      decoded = null;
    }
  }
}
