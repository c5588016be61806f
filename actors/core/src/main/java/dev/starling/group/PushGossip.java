package dev.starling.group;

import dev.starling.learning.external.BitsController;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.PushSchedule;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.message.Offer;
import dev.starling.random.RandomStream;
import java.util.function.BooleanSupplier;

/**
 * The sending side of a member's gossip: pushes of the whole model to random peers. No other class
 * of this package knows how members gossip. Nothing is sent while the trainer has paused. Sets of
 * slots are bit masks. Used by one thread.
 */
final class PushGossip {
  private final SharedModel shared;
  private final ExternalLearner learner;
  private final ModelPort port;
  private final BooleanSupplier checkModel;
  private final PushSchedule schedule;
  private final int fixedBits;
  private final BitsController controller = new BitsController();
  private long pushing;

  /** The time between the last two steps. */
  private long stepNs;

  private long sinceStepNs;
  private long pausedNs;

  /**
   * @param checkModel tells whether θ may be sent
   */
  PushGossip(
      MemberSettings settings,
      SharedModel shared,
      ExternalLearner learner,
      ModelPort port,
      BooleanSupplier checkModel,
      RandomStream random) {
    this.shared = shared;
    this.learner = learner;
    this.port = port;
    this.checkModel = checkModel;
    schedule = new PushSchedule(settings.pushesPerStep(), random);
    fixedBits = settings.bits();
  }

  /** Returns the bits per parameter of a push to another machine. */
  int bits() {
    return fixedBits == MemberSettings.AUTO_BITS ? controller.bits() : fixedBits;
  }

  /** Returns the slots whose streams carry a push. */
  long busy() {
    return pushing;
  }

  /** Forgets the pushes in progress, which the port has dropped. */
  void reset() {
    pushing = 0;
  }

  /**
   * Begins the pushes that are due, and continues those in progress.
   *
   * @param taken the slots whose streams carry something else
   * @param steps the trainer's steps since the last call
   * @param elapsedNs time since the last call
   * @return the number of frames sent
   */
  int poll(PeerTable peers, long taken, long steps, long elapsedNs) {
    schedule.onSteps(steps);
    sinceStepNs += elapsedNs;
    if (steps > 0) {
      stepNs = sinceStepNs / steps;
      sinceStepNs = 0;
    }
    if (shared.isPaused()) {
      pausedNs += elapsedNs;
      if (pausedNs > stepNs) {
        expire();
      }
      return 0;
    }
    pausedNs = 0;
    if (peers.remote() != 0) {
      controller.onElapsed(elapsedNs, (pushing & peers.remote()) != 0);
    }
    long ready = connectedOf(peers.joined()) & ~taken;
    int target;
    while ((target = schedule.next(ready & ~pushing)) >= 0 && checkModel.getAsBoolean()) {
      learner.beginPush();
      port.begin(target, (peers.remote() & 1L << target) != 0 ? bits() : Float.SIZE);
      pushing |= 1L << target;
    }
    int frames = 0;
    for (long rest = pushing; rest != 0; rest &= rest - 1) {
      frames += advance(Long.numberOfTrailingZeros(rest), peers);
    }
    return frames;
  }

  /**
   * Drops the pushes that a pause has held up for more than a step. They would leave when the pause
   * ends, before the trainer has mixed, and set back the peers that have trained meanwhile.
   */
  private void expire() {
    schedule.expire();
    for (; pushing != 0; pushing &= pushing - 1) {
      port.abandon(Long.numberOfTrailingZeros(pushing));
      learner.counters().count(Offer.ABANDONED);
    }
  }

  /** A push that is due thus waits for the stream to a new peer, instead of being lost. */
  private long connectedOf(long slots) {
    long connected = 0;
    for (long rest = slots; rest != 0; rest &= rest - 1) {
      connected |= port.isConnected(Long.numberOfTrailingZeros(rest)) ? Long.lowestOneBit(rest) : 0;
    }
    return connected;
  }

  private int advance(int slot, PeerTable peers) {
    // The trainer may overwrite θ as soon as it has paused.
    long pauses = shared.get(HeaderWord.PAUSES);
    int frames =
        shared.isPaused() ? 0 : port.advance(slot, () -> shared.get(HeaderWord.PAUSES) == pauses);
    Offer outcome = port.takeOutcome(slot);
    if (outcome != null) {
      learner.counters().count(outcome);
      if (outcome == Offer.SENT && (peers.remote() & 1L << slot) != 0) {
        controller.onSent(learner.parameters().length(), port.encodingNs(slot));
      }
      pushing &= ~(1L << slot);
    }
    return frames;
  }
}
