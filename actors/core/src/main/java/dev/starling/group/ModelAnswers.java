package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.message.Offer;
import java.util.function.BooleanSupplier;

/**
 * The donor's side of a {@link ModelFetch}: sends θ in full precision to each peer whose heartbeat
 * requests it. Nothing is sent while the trainer has paused. Sets of slots are bit masks. Used by
 * one thread.
 */
final class ModelAnswers {
  private final long self;
  private final SharedModel shared;
  private final ExternalLearner learner;
  private final ModelPort port;
  private final MemberLifecycle lifecycle;

  /** By slot: the request that is being answered, or was answered last. */
  private final ModelRequest[] answered = new ModelRequest[ExternalLearner.SLOTS];

  private long answering;

  /**
   * @param self this member's id
   */
  ModelAnswers(
      long self,
      SharedModel shared,
      ExternalLearner learner,
      ModelPort port,
      MemberLifecycle lifecycle) {
    this.self = self;
    this.shared = shared;
    this.learner = learner;
    this.port = port;
    this.lifecycle = lifecycle;
  }

  /** Returns the slots whose streams carry an answer. */
  long busy() {
    return answering;
  }

  /** Forgets the answers in progress, which the port has dropped. */
  void reset() {
    answering = 0;
  }

  /**
   * Begins the answers that are due, and continues those in progress.
   *
   * @param taken the slots whose streams carry something else
   * @return the number of frames sent
   */
  int poll(PeerTable peers, long taken) {
    if (shared.isPaused()) {
      return 0;
    }
    for (long rest = peers.occupied() & ~(taken | answering); rest != 0; rest &= rest - 1) {
      int slot = Long.numberOfTrailingZeros(rest);
      answer(slot, peers.at(slot).state().request());
    }
    int frames = 0;
    for (long rest = answering; rest != 0; rest &= rest - 1) {
      frames += advance(Long.numberOfTrailingZeros(rest));
    }
    return frames;
  }

  private void answer(int slot, ModelRequest request) {
    if (request.donor() == self
        && !request.equals(answered[slot])
        && lifecycle.holds(request)
        && lifecycle.checkModel()) {
      answered[slot] = request;
      learner.beginAnswer(request.number());
      port.begin(slot, Float.SIZE);
      answering |= 1L << slot;
    }
  }

  private int advance(int slot) {
    ModelRequest request = answered[slot];
    if (!lifecycle.holds(request)) {
      port.abandon(slot);
      end(slot, Offer.ABANDONED);
      return 0;
    }
    // The trainer may overwrite θ as soon as it has paused, or has stopped waiting for the mean.
    long pauses = shared.get(HeaderWord.PAUSES);
    BooleanSupplier isIntact =
        () -> shared.get(HeaderWord.PAUSES) == pauses && lifecycle.holds(request);
    int frames = shared.isPaused() ? 0 : port.advance(slot, isIntact);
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
      // The stream to a new peer takes a moment to connect.
      answered[slot] = null;
    }
    answering &= ~(1L << slot);
  }
}
