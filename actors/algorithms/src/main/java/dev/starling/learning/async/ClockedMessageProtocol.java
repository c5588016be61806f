package dev.starling.learning.async;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * Base class of push gossip whose pushes travel as {@link AsyncProtocol} messages, and so are
 * delivered whole or not at all. The gossip clock and its rate policy schedule the pushes. Used by
 * one thread.
 */
abstract class ClockedMessageProtocol implements GossipProtocol {
  final AsyncProtocol messages;
  final AsyncSender sender;
  final MixedModel model;

  private boolean isAsking;

  ClockedMessageProtocol(
      LearnerSettings settings,
      AsyncAlgorithm algorithm,
      LivePeers peers,
      MixedModel model,
      int incarnation) {
    this.model = model;
    messages = new AsyncProtocol(settings, algorithm, peers, model, incarnation);
    sender = messages.sender();
  }

  @Override
  public boolean keepsOwnTime() {
    return isAsking;
  }

  @Override
  public boolean isBroken() {
    return messages.isBroken();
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
  public Mixed onFrame(FrameView frame, boolean replacing, long nowNs, LearnerEffects effects) {
    return messages.onFrame(frame, replacing, nowNs, effects);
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
}
