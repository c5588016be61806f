package dev.starling.learning.stage;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.Wake;
import dev.starling.learning.mixing.GossipProcess;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.VersionVector;

/**
 * How a learner speaks that holds one stage of a model: passes go to the stages beside it, and all
 * else is as the run's algorithm has it, between like stages of different clusters. So push gossip
 * brings copies of the model together part by part, and an exact mean is as many means as there are
 * stages, all at the same time.
 *
 * <p>Each turn does one thing, so that other learners of the thread are not kept waiting: a pass
 * back, which is a mini-batch of the learner, or else a pass forward. Who has made all its updates
 * lets passes through without steps, for as long as others need them. Used by one thread.
 */
public final class StageProtocol implements GossipProtocol {
  private final GossipProtocol between;
  private final MicroBatchScheduler passes;
  private final MixedModel model;
  private final FrameValidator check;
  private final StageSender post;
  private boolean hasModel;
  private boolean isIdle;

  /**
   * @param between speaks to like stages; becomes this object's
   * @param passes become this object's
   */
  public StageProtocol(GossipProtocol between, MicroBatchScheduler passes, MixedModel model) {
    this.between = between;
    this.passes = passes;
    this.model = model;
    check = new FrameValidator(model.versions(), passes.longestMessage());
    post = new StageSender(passes);
  }

  @Override
  public boolean mayStep(boolean isFinished, long nowNs, LearnerEffects effects) {
    isIdle = false;
    passes.expire(nowNs);
    boolean canStep = passes.canGoBack() && !between.isWaiting();
    if (canStep && !isFinished) {
      return true;
    }
    if (canStep) {
      passes.goBack(model.theta());
    } else if (passes.canGoForward()) {
      passes.goForward(model.theta(), nowNs);
    } else {
      isIdle = true;
    }
    post.to(effects).sendNext(model.versions().own());
    effects.wakeAt(Wake.STEP, isIdle ? passes.nextExpiryNs(nowNs) : nowNs);
    return false;
  }

  @Override
  public void onStepped(long nowNs, LearnerEffects effects) {
    passes.onUpdated();
    post.to(effects).sendNext(model.versions().own());
    // Passes go forward during a round. Else the learner says when it goes on: it may be too far
    // ahead.
    if (between.isByUpdates()) {
      effects.wakeAt(Wake.STEP, nowNs);
    }
  }

  @Override
  public void onFinished(long nowNs, LearnerEffects effects) {
    effects.wakeAt(Wake.STEP, nowNs);
  }

  @Override
  public Mixed onFrame(FrameView frame, boolean replacing, long nowNs, LearnerEffects effects) {
    if (frame.kind() != FrameKind.PASS && frame.kind() != FrameKind.PASS_GRADIENT) {
      passes.beforeChange(model.theta());
      return between.onFrame(frame, replacing, nowNs, post.to(effects));
    }
    if (!check.isWellFormed(frame)) {
      model.counters().framesMalformed++;
    } else if (passes.receive(frame, nowNs) && hasModel && isIdle) {
      isIdle = false;
      effects.wakeAt(Wake.STEP, nowNs);
    }
    return Mixed.NOTHING;
  }

  @Override
  public void onSent(Offer outcome, long nowNs, LearnerEffects effects) {
    post.to(effects);
    if (post.end()) {
      passes.onSent(outcome != Offer.SENT);
    } else {
      passes.beforeChange(model.theta());
      between.onSent(outcome, nowNs, post);
    }
    post.sendNext(model.versions().own());
  }

  @Override
  public void armGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {
    between.armGossipClock(clock, nowNs, effects);
  }

  @Override
  public void resumeGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {
    between.resumeGossipClock(clock, nowNs, effects);
  }

  @Override
  public void countHeard(UpdateRateEstimator rates, LivePeers peers, VersionVector versions) {
    between.countHeard(rates, peers, versions);
  }

  @Override
  public boolean isByUpdates() {
    return between.isByUpdates();
  }

  @Override
  public boolean isWaiting() {
    return between.isWaiting();
  }

  @Override
  public boolean isBroken() {
    return between.isBroken();
  }

  /** A push goes out at once or not at all; it would be old if it waited for passes. */
  @Override
  public boolean isBusy() {
    return between.isBusy() || post.isSending();
  }

  @Override
  public boolean isSending() {
    return between.isSending();
  }

  @Override
  public long sequence() {
    return between.sequence();
  }

  @Override
  public void onTick(long nowNs, LearnerEffects effects) {
    passes.beforeChange(model.theta());
    between.onTick(nowNs, post.to(effects));
  }

  @Override
  public void begin(int peer, long nowNs, LearnerEffects effects) {
    between.begin(peer, nowNs, post.to(effects));
  }

  @Override
  public void onStart(boolean isFinished, long nowNs, LearnerEffects effects) {
    hasModel = true;
    between.onStart(isFinished, nowNs, post.to(effects));
    if (isFinished) {
      effects.wakeAt(Wake.STEP, nowNs);
    }
  }

  @Override
  public void onUpdate(boolean isLast, long nowNs, LearnerEffects effects) {
    passes.beforeChange(model.theta());
    between.onUpdate(isLast, nowNs, post.to(effects));
  }

  @Override
  public void onModelLost(long nowNs, LearnerEffects effects) {
    hasModel = false;
    between.onModelLost(nowNs, post.to(effects));
  }

  @Override
  public void onPeersChanged(LivePeers peers, long nowNs, LearnerEffects effects) {
    passes.beforeChange(model.theta());
    between.onPeersChanged(peers, nowNs, post.to(effects));
  }

  @Override
  public void abandonAll() {
    between.abandonAll();
  }

  @Override
  public void save(StateWriter out) {
    between.save(out);
  }

  @Override
  public void restore(StateReader in) {
    between.restore(in);
  }

  @Override
  public void close() {
    passes.close();
    between.close();
  }
}
