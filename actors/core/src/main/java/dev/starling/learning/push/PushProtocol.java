package dev.starling.learning.push;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.Version;

/**
 * Push gossip, after Mitra and Ulukus (arXiv 2404.19749). The whole model is sent to a peer, which
 * sets θ ← (1−w)·θ + w·θ_p and, once all of it is mixed, N ← max(N, N_p). The sender is unchanged
 * and gets no reply. A lost frame makes a push partial: the slices already mixed stay, but its
 * versions are not merged. The mean of all models is preserved only in expectation. Used by one
 * thread.
 */
public final class PushProtocol implements GossipProtocol {
  private final MixedModel model;
  private final LearnerCounters counters;
  private final IncomingPushes incoming;

  private long sequence;
  private boolean underWay;
  private long askedNs;

  public PushProtocol(int slotCount, PushBlocks blocks, MixedModel model, int incarnation) {
    this.model = model;
    this.counters = model.counters();
    this.incoming =
        new IncomingPushes(slotCount, blocks, model.versions(), model.parameters(), counters);
    // Unique across a source's incarnations, because a receiver treats a reused number as a
    // duplicate.
    this.sequence = Version.of(incarnation, 0);
  }

  @Override
  public boolean isBusy() {
    return underWay;
  }

  @Override
  public boolean isSending() {
    return underWay;
  }

  @Override
  public long sequence() {
    return sequence;
  }

  @Override
  public void onTick(long nowNs, LearnerEffects effects) {
    // A push has no answer to wait for.
  }

  @Override
  public void begin(int peer, long nowNs, LearnerEffects effects) {
    underWay = true;
    askedNs = nowNs;
    sequence++;
    counters.increment(LearnerCounter.PUSHES_ASKED);
    effects.push(peer);
  }

  @Override
  public Mixed onFrame(FrameView frame, boolean replacing, long nowNs, LearnerEffects effects) {
    IncomingPush push = incoming.accept(frame);
    if (push == null) {
      return Mixed.NOTHING;
    }
    if (frame.kind() == FrameKind.PUSH_VERSIONS) {
      if (push.metadata().isComplete()) {
        // A diverged or outdated model has nothing worth keeping: it is replaced.
        boolean overwrites = replacing || model.silence().isActive(nowNs);
        push.fixWeight(overwrites ? 1 : model.weightOf(push.metadata()));
        ParameterView lent = frame.lentParameters();
        // Invalid parameters are rejected and counted when their own frame arrives.
        if (lent != null && lent.length() == model.parameters() && model.guard().isSane(0, lent)) {
          mix(push, frame.source(), 0, lent, replacing);
        }
      }
    } else if (model.guard().isSane(frame.offset(), frame.parameters())) {
      mix(push, frame.source(), frame.offset(), frame.parameters(), replacing);
    } else {
      counters.increment(LearnerCounter.FRAMES_INSANE);
      incoming.abandon();
      return Mixed.NOTHING;
    }
    if (!push.isComplete()) {
      return Mixed.NOTHING;
    }
    model.learn(push.metadata(), push.weight(), replacing, effects);
    model.silence().end();
    incoming.finish();
    return replacing ? Mixed.REPLACEMENT : Mixed.MODEL;
  }

  @Override
  public void onSent(Offer outcome, long nowNs, LearnerEffects effects) {
    if (!underWay) {
      throw new IllegalStateException(
          "learner " + model.versions().owner() + " has no push under way");
    }
    underWay = false;
    counters.count(outcome);
    if (outcome == Offer.SENT) {
      model.gossip().onSent(nowNs - askedNs);
    } else if (outcome == Offer.PEER_FULL) {
      model.gossip().onRefused();
    }
  }

  @Override
  public void onPeersChanged(LivePeers peers, long nowNs, LearnerEffects effects) {
    // A push from a learner that has left is still valid.
  }

  @Override
  public long prefetch() {
    return sequence + model.parameters();
  }

  @Override
  public long prefetchIncoming() {
    return incoming.prefetch() + model.prefetch();
  }

  @Override
  public long prefetchSources() {
    return incoming.prefetchTable();
  }

  @Override
  public void abandonAll() {
    incoming.abandonAll();
  }

  @Override
  public void save(StateWriter out) {
    out.putLong(sequence);
    out.putLong(0);
  }

  @Override
  public void restore(StateReader in) {
    sequence = Math.max(sequence, in.getLong());
    in.getLong();
  }

  @Override
  public void close() {
    incoming.abandonAll();
  }

  private void mix(
      IncomingPush push, int source, int offset, ParameterView received, boolean replacing) {
    if (replacing) {
      Kernels.clear(model.theta(), offset, received.length());
      Kernels.mix(model.theta(), offset, received, (float) push.weight());
    } else {
      model.mix(source, offset, received, push.weight());
    }
    push.advanceParameters(received.length());
    counters.increment(LearnerCounter.FRAMES_MIXED);
  }
}
