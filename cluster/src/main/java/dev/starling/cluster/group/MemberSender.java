package dev.starling.cluster.group;

import dev.starling.cluster.frames.FrameSender;
import dev.starling.cluster.messages.GroupMessage.Request;
import dev.starling.learning.external.BitsController;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.PushSchedule;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.message.Offer;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Sends a member's pushes, and its model to the peers that request it. Each peer has its own {@link
 * FrameSender}, so that a slow or dead peer delays no push to another. Nothing is sent while the
 * trainer has paused. Sets of slots are bit masks. Used by the lane's thread.
 */
final class MemberSender {
  /** Per peer, so that a push to a fast peer delays neither receiving nor the other pushes. */
  private static final int MAX_BYTES_PER_CYCLE = 1 << 20;

  private final long self;
  private final SharedModel shared;
  private final ExternalLearner learner;
  private final PushSchedule schedule;
  private final int fixedBits;
  private final Supplier<FrameSender> newSender;
  private final IntPredicate isConnected;
  private final MemberLifecycle lifecycle;
  private final BitsController controller = new BitsController();
  private final FrameSender[] senders = new FrameSender[ExternalLearner.SLOTS];

  /** By slot: the request that is being answered, or was answered last. */
  private final Request[] answered = new Request[ExternalLearner.SLOTS];

  private long pushing;
  private long answering;

  /**
   * @param self this member's id
   * @param fixedBits as {@link GroupSettings#bits()}
   * @param isConnected tells whether the stream to a slot can take a push
   */
  MemberSender(
      long self,
      SharedModel shared,
      ExternalLearner learner,
      PushSchedule schedule,
      int fixedBits,
      Supplier<FrameSender> newSender,
      IntPredicate isConnected,
      MemberLifecycle lifecycle) {
    this.self = self;
    this.shared = shared;
    this.learner = learner;
    this.schedule = schedule;
    this.fixedBits = fixedBits;
    this.newSender = newSender;
    this.isConnected = isConnected;
    this.lifecycle = lifecycle;
  }

  /** Returns the bits per parameter of a push to another machine. */
  int bits() {
    return fixedBits == GroupSettings.AUTO_BITS ? controller.bits() : fixedBits;
  }

  /** Abandons everything in progress; later frames come from new senders. */
  void reset() {
    Arrays.fill(senders, null);
    pushing = 0;
    answering = 0;
  }

  /**
   * Begins what is due, and continues what is in progress.
   *
   * @param steps the trainer's steps since the last call
   * @param elapsedNs time since the last call
   * @return the number of frames sent
   */
  int poll(PeerTable peers, long steps, long elapsedNs) {
    schedule.onSteps(steps);
    if (shared.isPaused()) {
      return 0;
    }
    if (peers.remote() != 0) {
      controller.onElapsed(elapsedNs, (pushing & peers.remote()) != 0);
    }
    for (long rest = peers.occupied() & ~(pushing | answering); rest != 0; rest &= rest - 1) {
      int slot = Long.numberOfTrailingZeros(rest);
      answer(slot, peers.at(slot).state().request());
    }
    long connected = connectedOf(peers.joined());
    int target;
    while ((target = schedule.next(connected & ~(pushing | answering))) >= 0
        && lifecycle.checkModel()) {
      learner.beginPush();
      senderTo(target).push(target, (peers.remote() & 1L << target) != 0 ? bits() : Float.SIZE);
      pushing |= 1L << target;
    }
    int frames = 0;
    for (long rest = pushing | answering; rest != 0; rest &= rest - 1) {
      frames += advance(Long.numberOfTrailingZeros(rest), peers);
    }
    return frames;
  }

  /** A push that is due thus waits for the stream to a new peer, instead of being lost. */
  private long connectedOf(long slots) {
    long connected = 0;
    for (long rest = slots; rest != 0; rest &= rest - 1) {
      connected |= isConnected.test(Long.numberOfTrailingZeros(rest)) ? Long.lowestOneBit(rest) : 0;
    }
    return connected;
  }

  private void answer(int slot, Request request) {
    if (request.donor() == self
        && !request.equals(answered[slot])
        && lifecycle.holds(request)
        && lifecycle.checkModel()) {
      answered[slot] = request;
      learner.beginAnswer(request.number());
      senderTo(slot).push(slot, Float.SIZE);
      answering |= 1L << slot;
    }
  }

  private int advance(int slot, PeerTable peers) {
    FrameSender sender = senders[slot];
    Request request = (answering & 1L << slot) != 0 ? answered[slot] : Request.NONE;
    if (!lifecycle.holds(request)) {
      senders[slot] = null;
      end(slot, Offer.ABANDONED, peers);
      return 0;
    }
    // The trainer may overwrite θ as soon as it has paused, or has stopped waiting for the mean.
    long pauses = shared.get(HeaderWord.PAUSES);
    BooleanSupplier isIntact =
        () -> shared.get(HeaderWord.PAUSES) == pauses && lifecycle.holds(request);
    int frames = shared.isPaused() ? 0 : sender.advance(MAX_BYTES_PER_CYCLE, isIntact);
    if (sender.hasOutcome()) {
      end(slot, sender.takeOutcome(), peers);
    }
    return frames;
  }

  private void end(int slot, Offer outcome, PeerTable peers) {
    long bit = 1L << slot;
    boolean hasBegun = outcome == Offer.SENT || outcome == Offer.ABANDONED;
    if ((answering & bit) != 0 && !hasBegun) {
      // The stream to a new peer takes a moment to connect.
      answered[slot] = null;
    } else {
      learner.counters().count(outcome);
    }
    if (outcome == Offer.SENT && (pushing & peers.remote() & bit) != 0) {
      controller.onSent(learner.parameters().length(), senders[slot].encodingNs());
    }
    pushing &= ~bit;
    answering &= ~bit;
  }

  private FrameSender senderTo(int slot) {
    if (senders[slot] == null) {
      senders[slot] = newSender.get();
    }
    return senders[slot];
  }
}
