package dev.starling.learning.exchange;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.MessageOutbox;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.version.Version;

/**
 * The responder side of {@link ExchangeProtocol}: a bounded table of tickets. A request that finds
 * no free slot is refused. A slot is freed when its difference is acknowledged, when the same peer
 * sends a newer request (a peer runs one exchange at a time, so the older one is over), when the
 * peer leaves, or on timeout if nothing was added to θ. Used by one thread.
 */
final class AnsweredExchanges implements AutoCloseable {
  private final MixedModel model;
  private final MessageOutbox outbox;
  private final LearnerCounters counters;
  private final FrameValidator validator;

  private final AnsweredExchange[] slots;
  private long lastTicket;

  /** The slot that the host is still sending from; must not be reused until the send ends. */
  private AnsweredExchange reading;

  AnsweredExchanges(
      GossipSettings settings,
      MixedModel model,
      MessageOutbox outbox,
      FrameValidator validator,
      int incarnation) {
    this.model = model;
    this.outbox = outbox;
    this.counters = model.counters();
    this.validator = validator;

    this.lastTicket = Version.of(incarnation, 0);
    slots = new AnsweredExchange[settings.exchangeSlots()];
    for (int i = 0; i < slots.length; i++) {
      slots[i] = new AnsweredExchange();
    }
  }

  long lastTicket() {
    return lastTicket;
  }

  /** Continues ticket numbers above {@code saved}, unless this incarnation's are already higher. */
  void restoreTicket(long saved) {
    lastTicket = Math.max(lastTicket, saved);
  }

  void onRequest(FrameView frame, long timeoutNs, long nowNs) {
    int source = frame.source();
    for (AnsweredExchange slot : slots) {
      if (slot.isFrom(source)) {
        if (frame.pushSequence() < slot.id()) {
          counters.increment(LearnerCounter.FRAMES_STALE);
          return;
        }
        if (frame.pushSequence() == slot.id()) {
          outbox.add(PeerMessage.Type.GRANT, source, slot.id(), slot.ticket());
          return;
        }
        end(slot);
      }
    }
    AnsweredExchange free = free(timeoutNs, nowNs);
    if (free == null) {
      counters.increment(LearnerCounter.EXCHANGES_TURNED_AWAY);
      outbox.add(PeerMessage.Type.REFUSAL, source, frame.pushSequence(), 0);
      return;
    }
    counters.increment(LearnerCounter.EXCHANGES_GRANTED);
    free.open(source, frame.pushSequence(), ++lastTicket, nowNs);
    outbox.add(PeerMessage.Type.GRANT, source, frame.pushSequence(), lastTicket);
  }

  GossipProtocol.Mixed onModel(
      FrameView frame, boolean replacing, long nowNs, LearnerEffects effects) {
    AnsweredExchange slot = find(frame);
    if (slot == null || slot.isSettled()) {
      counters.increment(LearnerCounter.FRAMES_STALE);
      return GossipProtocol.Mixed.NOTHING;
    }
    slot.touch(nowNs);
    if (frame.kind() == FrameKind.MODEL_VERSIONS) {
      takeVersions(slot, frame);
      return GossipProtocol.Mixed.NOTHING;
    }
    takeParameters(slot, frame, replacing || model.silence().isActive(nowNs));
    if (!slot.isWhole(model.parameters())) {
      return GossipProtocol.Mixed.NOTHING;
    }
    // An outdated model is overwritten too, but the learner keeps its optimizer state and its
    // clocks.
    boolean replaced = replacing && slot.isReplacing();
    double weight = slot.isReplacing() ? 1 : ExchangeProtocol.WEIGHT;
    model.learn(slot.metadata(), weight, replaced, effects);
    model.silence().end();
    settle(slot);
    return replaced ? GossipProtocol.Mixed.REPLACEMENT : GossipProtocol.Mixed.MODEL;
  }

  void onQuery(FrameView frame, long nowNs) {
    AnsweredExchange slot = find(frame);
    if (slot == null) {
      outbox.add(PeerMessage.Type.GONE, frame.source(), frame.pushSequence(), 0);
    } else if (!slot.isSettled()) {
      settlePartly(slot);
    } else if (frame.value() <= slot.added()) {
      slot.touch(nowNs);
      outbox.add(PeerMessage.Type.DIFFERENCE, slot.initiator(), slot.ticket(), frame.value());
    } else {
      model.counters().increment(LearnerCounter.FRAMES_MALFORMED);
    }
  }

  void onReceipt(FrameView frame) {
    AnsweredExchange slot = find(frame);
    if (slot == null) {
      counters.increment(LearnerCounter.FRAMES_STALE);
    } else {
      end(slot);
    }
  }

  /** Sends a reminder for each difference whose acknowledgement has timed out. */
  void onTick(long timeoutNs, long nowNs) {
    for (AnsweredExchange slot : slots) {
      if (slot.isOpen() && slot.isSettled() && nowNs - slot.usedNs() > timeoutNs) {
        counters.increment(LearnerCounter.EXCHANGE_REMINDERS);
        slot.touch(nowNs);
        outbox.add(PeerMessage.Type.DIFFERENCE, slot.initiator(), slot.ticket(), slot.added());
      }
    }
  }

  /**
   * Attaches to {@code peerMessage} the difference for its ticket.
   *
   * @return false if the difference has been acknowledged in the meantime
   */
  boolean fill(PeerMessage peerMessage) {
    for (AnsweredExchange slot : slots) {
      if (slot.isOf(peerMessage.target(), peerMessage.sequence()) && slot.isSettled()) {
        slot.fill(peerMessage, (int) peerMessage.value());
        reading = slot;
        return true;
      }
    }
    return false;
  }

  /** Signals that the host has finished with the message filled last. */
  void onSent() {
    reading = null;
  }

  /** Abandons every exchange whose initiator is not in {@code peers}. */
  void keepOnly(LivePeers peers) {
    for (AnsweredExchange slot : slots) {
      if (slot.isOpen() && !peers.contains(slot.initiator())) {
        abandon(slot);
      }
    }
  }

  void abandonAll() {
    for (AnsweredExchange slot : slots) {
      abandon(slot);
    }
  }

  @Override
  public void close() {
    for (AnsweredExchange slot : slots) {
      slot.close();
    }
  }

  private void takeVersions(AnsweredExchange slot, FrameView frame) {
    if (validator.claimsFutureVersion(frame)) {
      model.counters().increment(LearnerCounter.FRAMES_IMPOSSIBLE);
      settlePartly(slot);
    } else if (slot.expectsVersions(frame, model.versions())) {
      slot.metadata().take(frame);
    } else {
      counters.increment(LearnerCounter.FRAMES_STALE);
    }
  }

  private void takeParameters(AnsweredExchange slot, FrameView frame, boolean replacing) {
    if (!slot.expectsParameters(frame)) {
      counters.increment(LearnerCounter.FRAMES_STALE);
      if (slot.misses(frame)) {
        settlePartly(slot);
      }
    } else if (!model.guard().isSane(frame.offset(), frame.parameters())) {
      model.counters().increment(LearnerCounter.FRAMES_INSANE);
      settlePartly(slot);
    } else if (slot.isAtOddsWith(replacing) || (!replacing && !slot.isSaneUnder(frame, model))) {
      model.counters().increment(LearnerCounter.FRAMES_IN_QUARANTINE);
      settlePartly(slot);
    } else {
      if (replacing) {
        slot.replace(frame, model);
      } else {
        slot.add(frame, model);
      }
      model.counters().increment(LearnerCounter.FRAMES_MIXED);
    }
  }

  private void settlePartly(AnsweredExchange slot) {
    model.counters().increment(LearnerCounter.PUSHES_PARTIAL);
    settle(slot);
  }

  /** Stops accepting slices, and tells the initiator the difference to subtract from its model. */
  private void settle(AnsweredExchange slot) {
    slot.settle();
    if (slot.added() == 0) {
      slot.release();
      outbox.add(PeerMessage.Type.GONE, slot.initiator(), slot.ticket(), 0);
    } else {
      outbox.add(PeerMessage.Type.DIFFERENCE, slot.initiator(), slot.ticket(), 0);
    }
  }

  /** Closes an exchange that the initiator has finished with. */
  private void end(AnsweredExchange slot) {
    if (slot.isSettled()) {
      counters.increment(LearnerCounter.EXCHANGES_ANSWERED);
      slot.release();
    } else {
      abandon(slot);
    }
  }

  private void abandon(AnsweredExchange slot) {
    if (slot.isOpen()) {
      counters.add(LearnerCounter.EXCHANGES_ABANDONED, slot.added() > 0 ? 1 : 0);
      slot.release();
    }
  }

  private AnsweredExchange find(FrameView frame) {
    for (AnsweredExchange slot : slots) {
      if (slot.isOf(frame.source(), frame.pushSequence())) {
        return slot;
      }
    }
    return null;
  }

  /** Returns a slot for a new exchange, or null if none is available. */
  private AnsweredExchange free(long timeoutNs, long nowNs) {
    for (AnsweredExchange slot : slots) {
      if (!slot.isOpen() && slot != reading) {
        return slot;
      }
    }
    for (AnsweredExchange slot : slots) {
      if (slot.added() == 0 && nowNs - slot.usedNs() > timeoutNs) {
        return slot;
      }
    }
    return null;
  }
}
