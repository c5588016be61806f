package dev.starling.learning;

import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import org.agrona.CloseHelper;

/**
 * Applies the results of a {@link MachineExchange} to one learner: each move to the model and to
 * the drift correction, and at the end the peer's versions. Used by one thread.
 */
final class IncomingMoves implements AutoCloseable {
  private final MixedModel model;
  private final UpdateProcess updates;
  private final int[] variances;
  private final FrameValidator validator;
  private final SourceMetadata metadata = new SourceMetadata();
  private final ParameterView slice = new ParameterView();

  /** A copy of the move with {@link #limitVariances limited} entries; null until needed. */
  private ParameterVector limited;

  /**
   * @param variances indices of the model's running variances; not copied
   */
  IncomingMoves(MixedModel model, UpdateProcess updates, int[] variances) {
    this.model = model;
    this.updates = updates;
    this.variances = variances;
    validator = new FrameValidator(model.versions(), model.parameters());
  }

  /** Returns whether the frame completed an exchange. */
  boolean onFrame(FrameView frame, long nowNs, LearnerEffects effects) {
    if (!validator.isWellFormed(frame)) {
      model.counters().increment(LearnerCounter.FRAMES_MALFORMED);
    } else if (frame.carriesVersions()) {
      return onVersions(frame, effects);
    } else if (!(frame.capacityIntegral() > 0 && frame.capacityIntegral() <= 1)) {
      model.counters().increment(LearnerCounter.FRAMES_MALFORMED);
    } else if (!model.guard().isSane(frame.offset(), frame.parameters())) {
      model.counters().increment(LearnerCounter.FRAMES_INSANE);
    } else {
      ParameterView move = limitVariances(frame.offset(), frame.parameters());
      model.move(frame.offset(), move);
      updates.onMove(frame, move, nowNs, effects);
      model.counters().increment(LearnerCounter.FRAMES_MIXED);
    }
    return false;
  }

  @Override
  public void close() {
    CloseHelper.close(limited);
  }

  private boolean onVersions(FrameView frame, LearnerEffects effects) {
    if (frame.offset() == 0) {
      metadata.begin(frame, model.versions());
    } else if (frame.source() != metadata.source() || !metadata.expects(frame)) {
      model.counters().increment(LearnerCounter.FRAMES_OUT_OF_ORDER);
      return false;
    }
    if (validator.claimsFutureVersion(frame)) {
      model.counters().increment(LearnerCounter.FRAMES_IMPOSSIBLE);
      return false;
    }
    metadata.take(frame);
    if (metadata.isComplete()) {
      model.learn(metadata, 0, false, effects);
    }
    return metadata.isComplete();
  }

  /**
   * A move was computed from earlier values, and could make a running variance negative. A variance
   * therefore loses at most half of its value.
   */
  private ParameterView limitVariances(int offset, ParameterView move) {
    if (variances.length == 0) {
      return move;
    }
    if (limited == null || limited.length() < move.length()) {
      close();
      limited = ParameterVector.allocate(move.length());
    }
    Kernels.clear(limited, 0, move.length());
    Kernels.axpy(1, move, limited, 0);
    for (int index : variances) {
      if (index >= offset && index - offset < move.length()) {
        float least = -model.theta().get(index) / 2;
        limited.set(index - offset, Math.max(least, move.get(index - offset)));
      }
    }
    return slice.wrap(limited, 0, move.length());
  }
}
