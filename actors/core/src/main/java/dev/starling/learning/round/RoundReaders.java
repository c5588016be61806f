package dev.starling.learning.round;

import dev.starling.learning.message.ExchangeCounters;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.PeerMessage;
import org.agrona.collections.Int2ObjectHashMap;

/** Those who read this learner: what they ask of it, and what it answers. Used by one thread. */
final class RoundReaders {
  private final ExchangeCounters rounds;
  private final MembershipEpoch epoch;
  private final RoundOffer offer;
  private final RoundSender post;

  /** By reader: the exchange for which it waits, which is not offered yet. */
  private final Int2ObjectHashMap<Long> waiting = new Int2ObjectHashMap<>();

  /** The newest exchange that somebody wants of this learner. */
  private long wanted = RoundOffer.NONE;

  RoundReaders(ExchangeCounters rounds, MembershipEpoch epoch, RoundOffer offer, RoundSender post) {
    this.rounds = rounds;
    this.epoch = epoch;
    this.offer = offer;
    this.post = post;
  }

  /** Nobody waits any more. */
  void forget() {
    waiting.clear();
  }

  /** An epoch begins. */
  void beginEpoch() {
    waiting.clear();
    wanted = RoundOffer.NONE;
  }

  /** Whether somebody needs this learner in the exchange of that label, or in a later one. */
  boolean need(long label) {
    return wanted >= label;
  }

  /** Somebody needs this learner up to the exchange of that label. */
  void want(long label) {
    wanted = Math.max(wanted, label);
  }

  /**
   * A reader asks for this learner's part of an exchange.
   *
   * @param next label of the exchange that this learner makes next
   * @param isResting whether this learner has made its last update
   */
  void onRequest(FrameView frame, long next, boolean isResting) {
    int reader = frame.source();
    long asked = frame.pushSequence();
    if (asked > offer.label()) {
      waiting.put(reader, (Long) asked);
      if ((frame.value() & RoundReading.EARLY) == 0) {
        want(asked);
      } else if (isResting) {
        post.addOnce(PeerMessage.Type.GONE, reader, asked, epoch.value(0));
      }
    } else if (asked < offer.label()) {
      // It has had that, unless it was away for a while that nobody noticed.
      post.addOnce(PeerMessage.Type.GONE, reader, next, epoch.value(0));
    } else if (offer.isFor(reader)) {
      answer(reader, (int) (frame.value() & ~RoundReading.EARLY));
    }
  }

  /** What is offered now goes to all who wait for it. */
  void answerWaiting() {
    for (int reader : offer.readers()) {
      Long asked = waiting.get(reader);
      if (asked != null && asked == offer.label()) {
        waiting.remove(reader);
        answer(reader, 0);
      }
    }
  }

  /** Asks those who have not said that they have what was offered last. */
  void remind() {
    for (int reader : offer.readers()) {
      if (offer.isFor(reader)) {
        rounds.queries++;
        post.addOnce(PeerMessage.Type.QUERY, reader, offer.label(), epoch.value(0));
      }
    }
  }

  private void answer(int reader, int from) {
    post.addOnce(PeerMessage.Type.MODEL, reader, offer.label(), from);
  }
}
