package dev.starling.cluster.lane;

import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.Learner;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.settings.Anneal;
import dev.starling.params.StateReader;
import dev.starling.run.InputLog;
import java.util.BitSet;

/**
 * Forwards a host's inputs to a learner, together with the host's effects, and first records each
 * input if the learner has an input log. Used by the learner's thread.
 */
final class LearnerInputs {
  private final Learner learner;

  /** Null for most learners. */
  private final InputLog log;

  private boolean hasEnded;

  private final LearnerEffects effects;

  /**
   * @param learner remains owned by the caller
   * @param log null if this learner's inputs are not recorded
   * @param host performs the learner's effects
   */
  LearnerInputs(Learner learner, InputLog log, LearnerEffects host) {
    this.learner = learner;
    this.log = log;
    effects = log == null ? host : log.recording(host);
  }

  void start(long nowNs) {
    if (log != null) {
      log.onStart(nowNs);
    }
    learner.start(nowNs, effects);
  }

  /** See {@link Learner#awaitModel}. */
  void awaitModel(long updatesMade, long elapsedNs, long nowNs) {
    if (log != null) {
      log.onAwaitModel(updatesMade, elapsedNs, nowNs);
    }
    learner.awaitModel(updatesMade, elapsedNs, nowNs, effects);
  }

  /**
   * See {@link Learner#onRestored}. A log must start with its learner, so a restored one has none.
   */
  void onRestored(StateReader saved, long nowNs) {
    learner.onRestored(saved, nowNs, effects);
  }

  void onStep(long nowNs) {
    if (log != null) {
      log.onStep(nowNs);
    }
    learner.onStep(nowNs, effects);
  }

  void onGossipTick(long nowNs) {
    if (log != null) {
      log.onGossipTick(nowNs);
    }
    learner.onGossipTick(nowNs, effects);
  }

  /** {@code frame} is valid only during this call. */
  void onFrame(FrameView frame, long nowNs) {
    if (log != null) {
      log.onFrame(frame, nowNs);
    }
    learner.onFrame(frame, nowNs, effects);
  }

  void onPushSent(Offer outcome, long nowNs) {
    if (log != null) {
      log.onPushSent(outcome, nowNs);
    }
    learner.onPushSent(outcome, nowNs, effects);
  }

  /** {@code live} is copied. */
  void onPeersChanged(BitSet live, long nowNs) {
    if (log != null) {
      log.onPeersChanged(live, nowNs);
    }
    learner.onPeersChanged(live, nowNs, effects);
  }

  void onPlan(GossipPlan plan, long nowNs) {
    if (log != null) {
      log.onPlan(plan, nowNs);
    }
    learner.onPlan(plan, nowNs, effects);
  }

  void onStall(long stalledNs, long nowNs) {
    if (log != null) {
      log.onStall(stalledNs, nowNs);
    }
    learner.onStall(stalledNs);
  }

  /** Passes on an anneal that the learner does not follow yet. */
  void onAnneal(Anneal anneal, long nowNs) {
    if (anneal.isPresent() && !anneal.equals(learner.anneal())) {
      if (log != null) {
        log.onAnneal(anneal, nowNs);
      }
      learner.onAnneal(anneal);
    }
  }

  void stop(long nowNs) {
    if (log != null) {
      log.onStop(nowNs);
    }
    learner.stop(nowNs);
  }

  /** Completes the log after the learner has stopped and before it is closed; idempotent. */
  void end() {
    if (log != null && !hasEnded) {
      hasEnded = true;
      log.onEnd(learner);
    }
  }
}
