package dev.starling.learning.stage;

import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.SendMultiplexer;
import dev.starling.learning.message.Wake;
import dev.starling.learning.mixing.GossipProcess;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.ModelCheck;
import dev.starling.learning.mixing.UpdateDrivenProtocol;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.VersionVector;
import java.util.Optional;

/**
 * The protocol of a learner that holds one pipeline stage. Activations and gradients go to the
 * adjacent stages; everything else follows the run's algorithm, between the same stage of different
 * replicas. Push gossip thus averages the replicas stage by stage, and an exact mean is one
 * concurrent mean per stage.
 *
 * <p>Each input runs one pass, so as not to delay the thread's other learners: a backward pass,
 * which counts as the learner's mini-batch, or else a forward pass. A finished learner keeps
 * serving passes, without optimizer steps, as long as other stages need it. Used by one thread.
 */
public final class StageProtocol implements GossipProtocol {
  private final GossipProtocol between;
  private final MicroBatchScheduler passes;
  private final MixedModel model;
  private final FrameValidator check;
  private final SendMultiplexer sender = new SendMultiplexer();
  private final PeerMessage passMessage = new PeerMessage();
  private boolean hasModel;
  private boolean isIdle;
  private boolean isSendingPass;

  /**
   * @param between the protocol between replicas of this stage; owned by this object from now on
   * @param passes owned by this object from now on
   */
  public StageProtocol(GossipProtocol between, MicroBatchScheduler passes, MixedModel model) {
    this.between = between;
    this.passes = passes;
    this.model = model;
    check = new FrameValidator(model.versions(), passes.longestMessage());
  }

  /**
   * Returns the micro-batch scheduler of a pipeline stage; empty if the learner holds a whole
   * model.
   */
  public static Optional<MicroBatchScheduler> passesOf(Learner learner) {
    return learner.protocol() instanceof StageProtocol stage
        ? Optional.of(stage.passes)
        : Optional.empty();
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
    sendNext(effects);
    effects.wakeAt(Wake.STEP, isIdle ? passes.nextExpiryNs(nowNs) : nowNs);
    return false;
  }

  @Override
  public void onStepped(long nowNs, LearnerEffects effects) {
    passes.onUpdated();
    sendNext(effects);
    // Forward passes continue during a round. In other modes the learner schedules the next step,
    // since it may be too far ahead.
    if (between instanceof UpdateDrivenProtocol) {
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
      return between.onFrame(frame, replacing, nowNs, sender.to(effects));
    }
    if (!check.isWellFormed(frame)) {
      model.counters().increment(LearnerCounter.FRAMES_MALFORMED);
    } else if (passes.receive(frame, nowNs) && hasModel && isIdle) {
      isIdle = false;
      effects.wakeAt(Wake.STEP, nowNs);
    }
    return Mixed.NOTHING;
  }

  @Override
  public void onSent(Offer outcome, long nowNs, LearnerEffects effects) {
    sender.to(effects).onSent();
    if (isSendingPass) {
      isSendingPass = false;
      passes.onSent(outcome != Offer.SENT);
    } else {
      passes.beforeChange(model.theta());
      between.onSent(outcome, nowNs, sender);
    }
    sendNext(effects);
  }

  /** Sends the next waiting message, unless one is in flight. Gossip goes before passes. */
  private void sendNext(LearnerEffects effects) {
    sender.to(effects).sendDeferred();
    if (!sender.isHostBusy() && passes.fill(passMessage)) {
      passMessage.carryVersions(null, model.versions().own(), 0);
      isSendingPass = true;
      sender.send(passMessage);
    }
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
  public void advanceGossipClock(GossipProcess clock, long nowNs, LearnerEffects effects) {
    between.advanceGossipClock(clock, nowNs, effects);
  }

  @Override
  public boolean keepsOwnTime() {
    return between.keepsOwnTime();
  }

  @Override
  public boolean isWaiting() {
    return between.isWaiting();
  }

  @Override
  public boolean isBroken() {
    return between.isBroken();
  }

  /** A push is sent at once or skipped; it would go stale if it queued behind micro-batches. */
  @Override
  public boolean isBusy() {
    return between.isBusy() || sender.isHostBusy();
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
    between.onTick(nowNs, sender.to(effects));
  }

  @Override
  public void begin(int peer, long nowNs, LearnerEffects effects) {
    between.begin(peer, nowNs, sender.to(effects));
  }

  @Override
  public void onStart(boolean isFinished, long nowNs, LearnerEffects effects) {
    hasModel = true;
    between.onStart(isFinished, nowNs, sender.to(effects));
    if (isFinished) {
      effects.wakeAt(Wake.STEP, nowNs);
    }
  }

  @Override
  public boolean onUpdate(ModelCheck sanity, boolean isLast, long nowNs, LearnerEffects effects) {
    // Only a round can change θ here.
    if (between instanceof UpdateDrivenProtocol && sanity.isSane()) {
      passes.beforeChange(model.theta());
    }
    return between.onUpdate(sanity, isLast, nowNs, sender.to(effects));
  }

  @Override
  public void onModelLost(long nowNs, LearnerEffects effects) {
    hasModel = false;
    between.onModelLost(nowNs, sender.to(effects));
  }

  @Override
  public void onPeersChanged(LivePeers peers, long nowNs, LearnerEffects effects) {
    passes.beforeChange(model.theta());
    between.onPeersChanged(peers, nowNs, sender.to(effects));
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
