package dev.starling.learning.mixing;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/**
 * A whole model that one learner gives another which has lost its own. Frames are taken in order;
 * the giver may train on meanwhile, as with a push. Used by one thread.
 */
public final class WholeModel {
  private static final int NOBODY = -1;

  private final MixedModel model;
  private final ParameterVector arriving;
  private final SourceMetadata news = new SourceMetadata();
  private final long[] versions;
  private int giver = NOBODY;
  private boolean hasMetadata;
  private int taken;

  /**
   * @param arriving as long as θ, and free as long as the learner has no model: θ changes only when
   *     all is there
   */
  public WholeModel(MixedModel model, ParameterVector arriving) {
    this.model = model;
    this.arriving = arriving;
    versions = new long[model.versions().count()];
  }

  /** From now on it is taken from {@code learner}, from the first frame on. */
  public void expectFrom(int learner) {
    giver = learner;
    hasMetadata = false;
    taken = 0;
  }

  /** Whether frames of {@code learner} are what is waited for. */
  public boolean isFrom(int learner) {
    return learner == giver;
  }

  public void forget() {
    giver = NOBODY;
  }

  /**
   * Takes a frame.
   *
   * @return whether θ is now whole
   */
  public boolean take(FrameView frame, LearnerEffects effects) {
    if (frame.source() != giver) {
      return false;
    }
    if (frame.carriesVersions()) {
      if (!hasMetadata) {
        news.begin(frame, model.versions());
        hasMetadata = true;
      }
      if (news.expects(frame)) {
        news.take(frame);
      }
      return false;
    }
    if (!hasMetadata || !news.isComplete() || frame.offset() != taken) {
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
    model.learn(news, 1, true, effects);
    return true;
  }

  /** Puts θ as it is now into {@code peerMessage}. */
  public void fill(PeerMessage peerMessage) {
    model.versions().copyTo(versions);
    peerMessage.carryVersions(versions, model.versions().own(), 0);
    peerMessage.carryParameters(model.theta(), 0, model.parameters());
  }
}
