package dev.starling.learning.round;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.PeerMessage;
import org.agrona.collections.Int2ObjectHashMap;

/** Serves the requests of a learner's readers (its out-neighbours). Used by one thread. */
final class RoundReaders {
  private final LearnerCounters rounds;
  private final MembershipEpoch epoch;
  private final RoundOffer offer;
  private final RoundSender sender;

  /** Maps a reader to the label of the unpublished exchange that it is waiting for. */
  private final Int2ObjectHashMap<Long> waiting = new Int2ObjectHashMap<>();

  /** Label of the latest exchange that a peer needs from this learner. */
  private long wanted = RoundOffer.NONE;

  RoundReaders(
      LearnerCounters rounds, MembershipEpoch epoch, RoundOffer offer, RoundSender sender) {
    this.rounds = rounds;
    this.epoch = epoch;
    this.offer = offer;
    this.sender = sender;
  }

  /** Drops all pending requests. */
  void forget() {
    waiting.clear();
  }

  /** Resets the state for a new membership epoch. */
  void beginEpoch() {
    waiting.clear();
    wanted = RoundOffer.NONE;
  }

  /** Whether a peer needs this learner in exchange {@code label} or a later one. */
  boolean need(long label) {
    return wanted >= label;
  }

  /** Records that a peer needs this learner up to exchange {@code label}. */
  void want(long label) {
    wanted = Math.max(wanted, label);
  }

  /**
   * Handles a reader's request for this learner's vector in an exchange.
   *
   * @param next label of this learner's next exchange
   * @param isResting whether this learner has finished training
   * @param roundTripNs a request that arrives sooner than this after the vector left has crossed
   *     it, and is ignored
   */
  void onRequest(FrameView frame, long next, boolean isResting, long roundTripNs, long nowNs) {
    int reader = frame.source();
    long asked = frame.pushSequence();
    if (asked > offer.label()) {
      waiting.put(reader, (Long) asked);
      if ((frame.value() & RoundReading.EARLY) == 0) {
        want(asked);
      } else if (isResting) {
        sender.addOnce(PeerMessage.Type.GONE, reader, asked, epoch.value(0));
      }
    } else if (asked < offer.label()) {
      // The reader already received that vector, unless it restarted unnoticed.
      sender.addOnce(PeerMessage.Type.GONE, reader, next, epoch.value(0));
    } else if (offer.isFor(reader) && !offer.wasSentWithin(reader, roundTripNs, nowNs)) {
      answer(reader, (int) (frame.value() & ~RoundReading.EARLY));
    }
  }

  /** Sends the published vector to all readers that are waiting for it. */
  void answerWaiting() {
    for (int reader : offer.readers()) {
      Long asked = waiting.get(reader);
      if (asked != null && asked == offer.label()) {
        waiting.remove(reader);
        answer(reader, 0);
      }
    }
  }

  /** Queries the readers that have not acknowledged the last published vector. */
  void remind() {
    for (int reader : offer.readers()) {
      if (offer.isFor(reader)) {
        rounds.increment(LearnerCounter.EXCHANGE_QUERIES);
        offer.onQueried(reader);
        sender.addOnce(PeerMessage.Type.QUERY, reader, offer.label(), epoch.value(0));
      }
    }
  }

  private void answer(int reader, int from) {
    sender.addOnce(PeerMessage.Type.MODEL, reader, offer.label(), from);
  }
}
