package dev.starling.learning.async;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.ModelCheck;
import dev.starling.learning.settings.LearnerSettings;

/**
 * Push gossip whose messages a user's class writes and mixes. As in plain push gossip, one push is
 * under way at a time, and a tick that comes meanwhile counts as back-pressure. Used by one thread.
 */
public final class CustomPushProtocol extends MessageProtocol {
  private long askedNs;

  public CustomPushProtocol(
      LearnerSettings settings,
      AsyncAlgorithm algorithm,
      LivePeers peers,
      MixedModel model,
      int incarnation) {
    super(settings, algorithm, peers, model, incarnation);
  }

  @Override
  public boolean isBusy() {
    return sender.isSending();
  }

  @Override
  public void begin(int peer, long nowNs, LearnerEffects effects) {
    askedNs = nowNs;
    sender.add(peer, 0);
    sender.sendNext(effects);
  }

  @Override
  public boolean onUpdate(ModelCheck check, boolean isLast, long nowNs, LearnerEffects effects) {
    // The gossip clock keeps running after the last update, so the messages need no timer.
    if (!check.isSane()) {
      return false;
    }
    share(nowNs, effects);
    return !isBroken();
  }

  @Override
  public void onSent(Offer outcome, long nowNs, LearnerEffects effects) {
    if (sender.leaving().isPush() && outcome == Offer.SENT) {
      model.gossip().onSent(nowNs - askedNs);
    } else if (sender.leaving().isPush() && outcome == Offer.PEER_FULL) {
      model.gossip().onRefused();
    }
    super.onSent(outcome, nowNs, effects);
  }
}
