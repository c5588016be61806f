package dev.starling.learning.async;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Wake;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.UpdateDrivenProtocol;
import dev.starling.learning.settings.LearnerSettings;

/**
 * The protocol for asynchronous (wait-free) algorithms. After each update the learner sends the
 * messages that its {@link AsyncAlgorithm} requests. A finished learner keeps sending at the
 * network's update rate, so that stragglers do not finish in isolation. Used by one thread.
 */
public final class AsyncProtocol extends MessageProtocol implements UpdateDrivenProtocol {
  private static final double SHORTEST_REST_NS = 1e6;
  private static final double LONGEST_REST_NS = 1e9;

  private boolean isResting;

  public AsyncProtocol(
      LearnerSettings settings,
      AsyncAlgorithm algorithm,
      LivePeers peers,
      MixedModel model,
      int incarnation) {
    super(settings, algorithm, peers, model, incarnation);
  }

  @Override
  public boolean keepsOwnTime() {
    return true;
  }

  @Override
  public boolean isBusy() {
    return false;
  }

  @Override
  public void onStart(boolean isFinished, long nowNs, LearnerEffects effects) {
    super.onStart(isFinished, nowNs, effects);
    isResting = isFinished;
    restUntilNext(nowNs, effects);
  }

  @Override
  public void sendUpdate(boolean isLast, long nowNs, LearnerEffects effects) {
    isResting = isLast;
    share(nowNs, effects);
    restUntilNext(nowNs, effects);
  }

  /** Ticks occur only while the learner awaits a model, and after its last update. */
  @Override
  public void onTick(long nowNs, LearnerEffects effects) {
    if (hasModel && isResting) {
      rests++;
      share(nowNs, effects);
      restUntilNext(nowNs, effects);
    } else {
      super.onTick(nowNs, effects);
    }
  }

  @Override
  public void begin(int peer, long nowNs, LearnerEffects effects) {
    throw new IllegalStateException("these learners send after their updates");
  }

  private void restUntilNext(long nowNs, LearnerEffects effects) {
    if (isResting) {
      double gapNs = 1e9 / model.updatesPerSecond(nowNs);
      effects.wakeAt(
          Wake.GOSSIP, nowNs + (long) Math.max(SHORTEST_REST_NS, Math.min(gapNs, LONGEST_REST_NS)));
    }
  }
}
