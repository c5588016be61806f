package dev.starling.learning.mixing;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * State transfer of a complete model to a learner that has lost its own. Frames are accepted in
 * order; the sender may keep training meanwhile, as with a push. Used by one thread.
 */
public final class WholeModel {
  private static final int NOBODY = -1;

  private final MixedModel model;
  private final ParameterVector arriving;
  private final SourceMetadata metadata = new SourceMetadata();
  private final long[] versions;
  private int donor = NOBODY;
  private boolean hasMetadata;
  private int taken;

  /**
   * @param arriving staging buffer of θ's length, otherwise unused while the learner has no model;
   *     θ changes only when the transfer is complete
   */
  public WholeModel(MixedModel model, ParameterVector arriving) {
    this.model = model;
    this.arriving = arriving;
    versions = new long[model.versions().count()];
  }

  /** Starts a new transfer from {@code learner}, beginning with the first frame. */
  public void expectFrom(int learner) {
    donor = learner;
    hasMetadata = false;
    taken = 0;
  }

  /** Whether a frame holds versions or parameters of a model, and is from the expected sender. */
  public boolean isAwaited(FrameView frame) {
    return frame.source() == donor
        && (frame.kind() == FrameKind.MODEL_VERSIONS || frame.kind() == FrameKind.MODEL_PARAMETERS);
  }

  public void forget() {
    donor = NOBODY;
  }

  /**
   * Accepts a frame of the transfer.
   *
   * @return whether the transfer is complete and θ has been replaced
   */
  public boolean take(FrameView frame, LearnerEffects effects) {
    if (frame.source() != donor) {
      return false;
    }
    if (frame.carriesVersions()) {
      if (!hasMetadata) {
        metadata.begin(frame, model.versions());
        hasMetadata = true;
      }
      if (metadata.expects(frame)) {
        metadata.take(frame);
      }
      return false;
    }
    if (!hasMetadata || !metadata.isComplete() || frame.offset() != taken) {
      return false;
    }
    Kernels.clear(arriving, taken, frame.length());
    Kernels.mix(arriving, taken, frame.parameters(), 1);
    taken += frame.length();
    if (taken < model.parameters()) {
      return false;
    }
    forget();
    model.theta().copyFrom(arriving);
    model.learn(metadata, 1, true, effects);
    return true;
  }

  /** Attaches the current θ and its versions to {@code peerMessage}. */
  public void fill(PeerMessage peerMessage) {
    model.versions().copyTo(versions);
    peerMessage.carryVersions(versions, model.versions().own(), 0);
    peerMessage.carryParameters(model.theta(), 0, model.parameters());
  }
}
