package dev.starling.group;

import dev.starling.learning.exchange.ExchangeHost;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.message.Offer;

/**
 * The donor's side of a {@link ModelFetch}: sends θ in full precision to each peer whose heartbeat
 * requests it. A trainer that is not waiting in a consensus is first asked for a snapshot. Sets of
 * slots are bit masks. Used by one thread.
 */
final class ModelAnswers {
  private final long self;
  private final ExternalLearner learner;
  private final ModelPort port;
  private final MemberLifecycle lifecycle;

  /** By slot: the request that is being answered, or was answered last. */
  private final ModelRequest[] answered = new ModelRequest[ExternalLearner.SLOTS];

  /** By slot: the ticket of the snapshot for which the answer waits. */
  private final long[] snapshots = new long[ExternalLearner.SLOTS];

  private long waiting;
  private long answering;

  /**
   * @param self this member's id
   */
  ModelAnswers(long self, ExternalLearner learner, ModelPort port, MemberLifecycle lifecycle) {
    this.self = self;
    this.learner = learner;
    this.port = port;
    this.lifecycle = lifecycle;
  }

  /** Whether any answer is in progress. */
  boolean isBusy() {
    return (waiting | answering) != 0;
  }

  /** Forgets the answers in progress, which the port has dropped. */
  void reset() {
    waiting = 0;
    answering = 0;
  }

  /**
   * Begins the answers that are due, and continues those in progress.
   *
   * @return the number of frames sent
   */
  int poll(PeerTable peers) {
    waiting &= peers.occupied();
    for (long rest = peers.occupied() & ~answering; rest != 0; rest &= rest - 1) {
      int slot = Long.numberOfTrailingZeros(rest);
      answer(slot, peers.at(slot), peers.view());
    }
    int frames = 0;
    for (long rest = answering; rest != 0; rest &= rest - 1) {
      frames += advance(Long.numberOfTrailingZeros(rest));
    }
    return frames;
  }

  private void answer(int slot, Peer peer, GroupView view) {
    ModelRequest request = peer.state().request();
    long bit = 1L << slot;
    if (request.donor() != self || !lifecycle.holds(request) || lifecycle.isSupersededBy(peer)) {
      waiting &= ~bit;
      return;
    }
    if (!request.equals(answered[slot])) {
      answered[slot] = request;
      waiting |= bit;
      // A newcomer that asks again must not restart the snapshot of a large model forever.
      snapshots[slot] = lifecycle.phase() == Phase.FINISHING ? 0 : learner.mirror().joinSnapshot();
    }
    if ((waiting & bit) != 0
        && learner.mirror().hasSnapshot(snapshots[slot])
        && port.maxPayloadBytes(slot) != ExchangeHost.NOT_CONNECTED
        && learner.mirror().holdWeights()) {
      waiting &= ~bit;
      if (lifecycle.checkModel(view)) {
        learner.beginAnswer(request.number());
        port.begin(slot);
        answering |= bit;
      }
    }
  }

  private int advance(int slot) {
    if (!lifecycle.holds(answered[slot])) {
      port.abandon(slot);
      end(slot, Offer.ABANDONED);
      return 0;
    }
    int frames = port.advance(slot);
    Offer outcome = port.takeOutcome(slot);
    if (outcome != null) {
      end(slot, outcome);
    }
    return frames;
  }

  private void end(int slot, Offer outcome) {
    if (outcome == Offer.SENT || outcome == Offer.ABANDONED) {
      learner.counters().count(outcome);
    } else {
      // The stream was full or not connected, so the answer begins again.
      answered[slot] = null;
    }
    answering &= ~(1L << slot);
  }
}
