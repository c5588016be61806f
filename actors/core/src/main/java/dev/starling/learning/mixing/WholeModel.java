package dev.starling.learning.mixing;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Parcel;
import dev.starling.learning.message.SourceNews;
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
  private final SourceNews news = new SourceNews();
  private final long[] versions;
  private int giver = NOBODY;
  private boolean hasNews;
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
    hasNews = false;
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
      if (!hasNews) {
        news.begin(frame, model.versions());
        hasNews = true;
      }
      if (news.expects(frame)) {
        news.take(frame);
      }
      return false;
    }
    if (!hasNews || !news.isComplete() || frame.offset() != taken) {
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

  /** Puts θ as it is now into {@code parcel}. */
  public void fill(Parcel parcel) {
    model.versions().copyTo(versions);
    parcel.carryVersions(versions, model.versions().own(), 0);
    parcel.carryParameters(model.theta(), 0, model.parameters());
  }
}
