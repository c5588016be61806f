package dev.starling.learning.async;

import dev.starling.algorithm.async.CompressedPush;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.LinkBudget;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.mixing.GossipProcess;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.settings.LearnerSettings;
import java.util.Arrays;

/**
 * Push gossip with compressed models. A compressed model is usable only when complete. A few pushes
 * may queue for the link; they are written when they leave, so queueing does not make them stale. A
 * restarted learner measures its link again. Used by one thread.
 */
public final class CompressedPushProtocol extends MessageProtocol {
  /** Maximum number of queued pushes; further ticks count as busy. */
  private static final int MOST_WAITING = 6;

  private final CompressedPush algorithm;
  private final int[] kinds;
  private final LinkBudget budget;
  private final boolean slowsUpdates;

  private long leavingSinceNs;

  public CompressedPushProtocol(
      LearnerSettings settings,
      CompressedPush algorithm,
      LivePeers peers,
      MixedModel model,
      int incarnation) {
    super(settings, algorithm, peers, model, incarnation);
    this.algorithm = algorithm;
    algorithm.beginWith(model.theta());
    kinds = algorithm.choices();
    budget = new LinkBudget(Arrays.stream(kinds).map(algorithm::endOf).toArray());
    // Slowing the updates does not lower a fixed gossip rate.
    slowsUpdates = algorithm.isAdaptive() && settings.capacity() instanceof CapacitySettings.Law;
  }

  /**
   * False when the link budget manages the load, so that back-pressure does not limit the clock to
   * a rate measured with larger pushes.
   */
  @Override
  public boolean isBusy() {
    return !slowsUpdates && isJammed();
  }

  @Override
  public boolean isSending() {
    return isJammed();
  }

  @Override
  public void begin(int peer, long nowNs, LearnerEffects effects) {
    if (isJammed()) {
      skipPush();
      return;
    }
    if (!sender.isSending()) {
      leavingSinceNs = nowNs;
    }
    int waiting = sender.waiting();
    sender.add(peer, algorithm.takeKind(peer, kinds[budget.choice()]));
    // A push to that peer may already be queued.
    if (sender.waiting() == waiting) {
      skipPush();
    }
    sender.sendNext(effects);
  }

  private void skipPush() {
    model.counters().increment(LearnerCounter.PUSHES_BUSY);
    model.gossip().onRefused();
  }

  @Override
  public long nextUpdateNs(long nowNs) {
    GossipProcess gossip = model.gossip();
    if (!slowsUpdates || gossip.updateRate() <= 0) {
      return nowNs;
    }
    return budget.onUpdate(gossip.gossipRate() / gossip.updateRate(), nowNs);
  }

  @Override
  public void onSent(Offer outcome, long nowNs, LearnerEffects effects) {
    if (sender.leaving().isPush() && outcome != Offer.SENT) {
      algorithm.onUnsent(sender.leaving().target());
      if (outcome == Offer.PEER_FULL) {
        model.gossip().onRefused();
      }
    } else if (sender.leaving().isPush()) {
      int before = budget.choice();
      model.gossip().onSent(nowNs - leavingSinceNs);
      budget.onSent(
          sender.wordsLeaving(), nowNs - leavingSinceNs, model.gossip().gossipRate(), isJammed());
      if (budget.choice() > before) {
        sender.discard();
      }
    }
    leavingSinceNs = nowNs;
    super.onSent(outcome, nowNs, effects);
  }

  private boolean isJammed() {
    return sender.waiting() >= Math.max(1, Math.min(MOST_WAITING, algorithm.neighbours()));
  }
}
