package dev.starling.learning.push;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.algorithm.Averaging;
import dev.starling.algorithm.Optimizer;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.SendMultiplexer;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * Adds Adam's second moment v to a push protocol. With a local v, each learner's steps are
 * normalized by its own gradients, so under label skew their sum does not follow the pooled
 * gradient. With a common v it does. Since v averages about 1,000 gradients, it needs to travel
 * only after one push in {@code period}, to the peer of that push, which averages it with its own.
 *
 * <p>Each frame is self-contained, so a lost or repeated frame does no harm. Used by one thread.
 */
public final class SecondMomentGossip implements GossipProtocol {
  /** Pushes per second moment: 6 % more bytes. */
  public static final int PERIOD = 16;

  /** Pushes per second moment where pushes are compressed, because v is not. */
  public static final int COMPRESSED_PERIOD = 128;

  private static final int NOBODY = -1;

  private final GossipProtocol pushes;
  private final AdamOptimizer adam;
  private final MixedModel model;
  private final int period;
  private final FrameValidator validator;
  private final PeerMessage message = new PeerMessage();
  private final SendMultiplexer multiplexer = new SendMultiplexer();
  private long begun;

  /** The peer that gets v as soon as the host is free. */
  private int duePeer = NOBODY;

  private boolean isSendingMoment;

  private SecondMomentGossip(
      GossipProtocol pushes, AdamOptimizer adam, MixedModel model, int period) {
    this.pushes = pushes;
    this.adam = adam;
    this.model = model;
    this.period = period;
    validator = new FrameValidator(model.versions(), model.parameters());
  }

  /**
   * Returns {@code pushes}, extended if the learner steps with Adam and its averaging tracks the
   * peers.
   *
   * @param pushes a protocol that pushes on the gossip clock; owned by the result
   * @param local borrowed
   */
  public static GossipProtocol around(
      GossipProtocol pushes, Averaging averaging, Optimizer local, MixedModel model, int period) {
    return averaging.tracksPeers() && local instanceof AdamOptimizer adam
        ? new SecondMomentGossip(pushes, adam, model, period)
        : pushes;
  }

  @Override
  public void begin(int peer, long nowNs, LearnerEffects effects) {
    begun++;
    // The first estimates of v differ most, so they are sent more often.
    if (begun % period == 0 || (begun < period && Long.bitCount(begun) == 1)) {
      duePeer = peer;
    }
    pushes.begin(peer, nowNs, multiplexer.to(effects));
  }

  @Override
  public void onSent(Offer outcome, long nowNs, LearnerEffects effects) {
    multiplexer.to(effects).onSent();
    if (isSendingMoment) {
      isSendingMoment = false;
      multiplexer.sendDeferred();
      return;
    }
    if (duePeer != NOBODY && outcome == Offer.SENT && adam.secondMomentWeight() > 0) {
      long weight = Double.doubleToRawLongBits(adam.secondMomentWeight());
      message.aim(PeerMessage.Type.SECOND_MOMENT, duePeer, weight, 0);
      message.carryVersions(null, model.versions().own(), 0);
      message.carryParameters(adam.secondMoment(), 0, model.parameters());
      // The bound on a model's parameters does not apply to v; the receiver validates it.
      message.vouch();
      duePeer = NOBODY;
      isSendingMoment = true;
      multiplexer.send(message);
    }
    pushes.onSent(outcome, nowNs, multiplexer);
  }

  @Override
  public Mixed onFrame(FrameView frame, boolean replacing, long nowNs, LearnerEffects effects) {
    if (frame.kind() != FrameKind.SECOND_MOMENT) {
      return pushes.onFrame(frame, replacing, nowNs, multiplexer.to(effects));
    }
    double weight = Double.longBitsToDouble(frame.pushSequence());
    if (!validator.isWellFormed(frame) || !(weight > 0 && weight <= 1)) {
      model.counters().increment(LearnerCounter.FRAMES_MALFORMED);
    } else if (!adam.mixSecondMoment(frame.offset(), frame.parameters(), weight)) {
      model.counters().increment(LearnerCounter.FRAMES_INSANE);
    }
    return Mixed.NOTHING;
  }

  @Override
  public boolean isBusy() {
    return pushes.isBusy();
  }

  @Override
  public boolean isSending() {
    return pushes.isSending();
  }

  @Override
  public long sequence() {
    return pushes.sequence();
  }

  @Override
  public boolean keepsOwnTime() {
    return pushes.keepsOwnTime();
  }

  @Override
  public boolean isBroken() {
    return pushes.isBroken();
  }

  @Override
  public long nextUpdateNs(long nowNs) {
    return pushes.nextUpdateNs(nowNs);
  }

  @Override
  public void onTick(long nowNs, LearnerEffects effects) {
    pushes.onTick(nowNs, multiplexer.to(effects));
  }

  @Override
  public void onStart(boolean isFinished, long nowNs, LearnerEffects effects) {
    pushes.onStart(isFinished, nowNs, multiplexer.to(effects));
  }

  @Override
  public void onModelLost(long nowNs, LearnerEffects effects) {
    pushes.onModelLost(nowNs, multiplexer.to(effects));
  }

  @Override
  public void onPeersChanged(LivePeers peers, long nowNs, LearnerEffects effects) {
    pushes.onPeersChanged(peers, nowNs, multiplexer.to(effects));
  }

  @Override
  public void abandonAll() {
    duePeer = NOBODY;
    pushes.abandonAll();
  }

  @Override
  public void save(StateWriter out) {
    pushes.save(out);
    out.putLong(begun);
  }

  @Override
  public void restore(StateReader in) {
    pushes.restore(in);
    begun = in.getLong();
  }

  @Override
  public void close() {
    pushes.close();
  }
}
