package dev.starling.learning.async;

import dev.starling.algorithm.async.CompressedPush;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.LinkBudget;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.mixing.GossipProcess;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.Arrays;

/**
 * Push gossip with compressed models. The gossip clock and its rate policy schedule the pushes.
 * They travel as {@link AsyncProtocol} messages, because a compressed model is usable only when
 * complete. A few pushes may queue for the link; they are written when they leave, so queueing does
 * not make them stale. A restarted learner measures its link again. Used by one thread.
 */
public final class CompressedPushProtocol implements GossipProtocol {
  /** Maximum number of queued pushes; further ticks count as busy. */
  private static final int MOST_WAITING = 6;

  private final AsyncProtocol messages;
  private final AsyncSender sender;
  private final MixedModel model;
  private final CompressedPush algorithm;
  private final int[] kinds;
  private final LinkBudget budget;
  private final boolean slowsUpdates;
  private boolean isAsking;
  private long leavingSinceNs;

  public CompressedPushProtocol(
      LearnerSettings settings,
      CompressedPush algorithm,
      LivePeers peers,
      MixedModel model,
      int incarnation) {
    this.model = model;
    this.algorithm = algorithm;
    algorithm.beginWith(model.theta());
    messages = new AsyncProtocol(settings, algorithm, peers, model, incarnation);
    sender = messages.sender();
    kinds = algorithm.choices();
    budget = new LinkBudget(Arrays.stream(kinds).map(algorithm::endOf).toArray());
    // Slowing the updates does not lower a fixed gossip rate.
    slowsUpdates = algorithm.isAdaptive() && settings.capacity() instanceof CapacitySettings.Law;
  }

  @Override
  public boolean keepsOwnTime() {
    return isAsking;
  }

  @Override
  public boolean isBroken() {
    return messages.isBroken();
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
  public long sequence() {
    return messages.sequence();
  }

  @Override
  public void onStart(boolean isFinished, long nowNs, LearnerEffects effects) {
    isAsking = false;
    // The gossip clock keeps running after the last update.
    messages.onStart(false, nowNs, effects);
  }

  @Override
  public void onModelLost(long nowNs, LearnerEffects effects) {
    isAsking = true;
    messages.onModelLost(nowNs, effects);
  }

  @Override
  public void onTick(long nowNs, LearnerEffects effects) {
    messages.onTick(nowNs, effects);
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
  public Mixed onFrame(FrameView frame, boolean replacing, long nowNs, LearnerEffects effects) {
    return messages.onFrame(frame, replacing, nowNs, effects);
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
    messages.onSent(outcome, nowNs, effects);
  }

  @Override
  public void onPeersChanged(LivePeers peers, long nowNs, LearnerEffects effects) {
    messages.onPeersChanged(peers, nowNs, effects);
  }

  @Override
  public void abandonAll() {
    messages.abandonAll();
  }

  @Override
  public void save(StateWriter out) {
    messages.save(out);
  }

  @Override
  public void restore(StateReader in) {
    messages.restore(in);
  }

  @Override
  public void close() {
    messages.close();
  }

  private boolean isJammed() {
    return sender.waiting() >= Math.max(1, Math.min(MOST_WAITING, algorithm.neighbours()));
  }
}
