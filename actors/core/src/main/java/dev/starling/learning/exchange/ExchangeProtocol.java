package dev.starling.learning.exchange;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.MessageOutbox;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * The difference exchange: pairwise averaging that conserves the sum of all models, up to rounding,
 * whatever happens between the messages. The initiator i sends x_i and keeps no copy; the responder
 * j processes each slice as it arrives,
 *
 * <pre>  e = (x_i − x_j)/2      x_j ← x_j + e      and returns e:      x_i ← x_i − e</pre>
 *
 * <p>Local steps and other exchanges may change both models meanwhile. They are additive, as is ±e,
 * so every ordering gives the same sum. It remains to add and subtract each slice of e exactly once
 * although messages are lost, delayed, duplicated and reordered:
 *
 * <ol>
 *   <li>i sends a REQUEST, numbered by i. Nothing has changed yet, so a lost request costs nothing.
 *   <li>j sends a GRANT with a fresh ticket, or refuses if its slots are full. Tickets make old
 *       frames harmless: they name a ticket that no longer exists.
 *   <li>i sends its versions and x_i under the ticket. j applies slices in order, each once, and
 *       accumulates e in the slot. At a gap it settles (accepts no more slices), so e ends where
 *       the received part of x_i ended.
 *   <li>j settles once it has all slices, announces the length of e (DIFFERENCE) and sends e with
 *       its versions. i applies slices in order, each once.
 *   <li>i acknowledges (RECEIPT), and only then does j discard e.
 * </ol>
 *
 * <p>Losses are repaired by retransmission: i requests e from the first missing parameter (QUERY),
 * and j reminds i of an unacknowledged difference. Each does so at a tick of its own gossip clock,
 * after an {@link ExchangeTimeout}. If nothing was added under a ticket, j says so (GONE) and both
 * are free. An exchange is aborted midway, and counted as abandoned, only if a peer has left
 * permanently or one of the two models has diverged.
 *
 * <p>N ← max on both sides if both models were transferred completely; the peer's N is a snapshot
 * from before its first slice was read, and so a lower bound. Each event informs both learners, so
 * staleness is r·H(n−1)/(2λ), and models contract at κ = λn/(n−1) (both our derivations). Memory:
 * one model per slot, allocated on first use, and {@value MessageOutbox#CAPACITY} short messages.
 * Used by one thread.
 */
public final class ExchangeProtocol implements GossipProtocol {
  /** Mixing weight of the peer's model, on both sides. */
  static final float WEIGHT = 0.5f;

  private final MixedModel model;
  private final LearnerCounters counters;
  private final FrameValidator validator;
  private final MessageOutbox outbox;
  private final StartedExchange started;
  private final AnsweredExchanges answered;
  private final PeerMessage peerMessage = new PeerMessage();
  private final long[] versions;
  private boolean sending;

  public ExchangeProtocol(GossipSettings settings, MixedModel model, int incarnation) {
    this.model = model;
    this.counters = model.counters();
    this.validator = new FrameValidator(model.versions(), model.parameters());
    this.outbox = new MessageOutbox(counters, MessageOutbox.CAPACITY);
    this.started =
        new StartedExchange(model, outbox, validator, settings.exchangeTimeoutNs(), incarnation);
    this.answered = new AnsweredExchanges(settings, model, outbox, validator, incarnation);
    this.versions = new long[model.versions().count()];
  }

  @Override
  public boolean isBusy() {
    return started.isOpen();
  }

  @Override
  public boolean isSending() {
    return sending;
  }

  @Override
  public long sequence() {
    return started.id();
  }

  @Override
  public void onTick(long nowNs, LearnerEffects effects) {
    if (!sending) {
      // While a send is blocked, retransmission requests would only queue up.
      started.onTick(nowNs);
      answered.onTick(started.longestTimeoutNs(), nowNs);
      sendNext(effects);
    }
  }

  @Override
  public void begin(int peer, long nowNs, LearnerEffects effects) {
    counters.increment(LearnerCounter.PUSHES_ASKED);
    started.begin(peer, nowNs);
    sendNext(effects);
  }

  @Override
  public Mixed onFrame(FrameView frame, boolean replacing, long nowNs, LearnerEffects effects) {
    if (!validator.isWellFormed(frame)) {
      counters.increment(LearnerCounter.FRAMES_MALFORMED);
      return Mixed.NOTHING;
    }
    if (frame.kind() == FrameKind.REQUEST && validator.isSuperseded(frame)) {
      counters.increment(LearnerCounter.FRAMES_OUTLIVED);
      return Mixed.NOTHING;
    }
    // A difference is added to a θ that has moved since it was formed.
    model.check().forget();
    Mixed mixed = Mixed.NOTHING;
    switch (frame.kind()) {
      case REQUEST -> answered.onRequest(frame, started.longestTimeoutNs(), nowNs);
      case GRANT -> started.onGrant(frame, nowNs);
      case REFUSAL -> started.onRefusal(frame, nowNs);
      case MODEL_VERSIONS, MODEL_PARAMETERS ->
          mixed = answered.onModel(frame, replacing, nowNs, effects);
      case DIFFERENCE, DIFFERENCE_VERSIONS, DIFFERENCE_PARAMETERS ->
          mixed = started.onDifference(frame, nowNs, effects);
      case QUERY -> answered.onQuery(frame, nowNs);
      case RECEIPT -> answered.onReceipt(frame);
      case GONE -> started.onGone(frame);
      default -> counters.increment(LearnerCounter.FRAMES_MALFORMED);
    }
    sendNext(effects);
    return mixed;
  }

  @Override
  public void onSent(Offer outcome, long nowNs, LearnerEffects effects) {
    if (!sending) {
      throw new IllegalStateException(
          "learner " + model.versions().owner() + " has no message under way");
    }
    sending = false;
    answered.onSent();
    if (outcome != Offer.SENT && peerMessage.type() == PeerMessage.Type.REQUEST) {
      started.onRequestUnsent();
    } else if (peerMessage.type() == PeerMessage.Type.MODEL) {
      started.onModelSent(nowNs);
    }
    // The initiator's model is the message of an exchange that counts as a push.
    if (outcome != Offer.SENT || peerMessage.type() == PeerMessage.Type.MODEL) {
      counters.count(outcome);
    }
    sendNext(effects);
  }

  @Override
  public void onPeersChanged(LivePeers peers, long nowNs, LearnerEffects effects) {
    started.keepOnly(peers);
    answered.keepOnly(peers);
  }

  @Override
  public void abandonAll() {
    started.abandon();
    answered.abandonAll();
    outbox.clear();
  }

  @Override
  public void save(StateWriter out) {
    out.putLong(started.id());
    out.putLong(answered.lastTicket());
  }

  @Override
  public void restore(StateReader in) {
    started.restoreId(in.getLong());
    answered.restoreTicket(in.getLong());
  }

  @Override
  public void close() {
    answered.close();
  }

  private void sendNext(LearnerEffects effects) {
    while (!sending && !outbox.isEmpty()) {
      outbox.poll(peerMessage);
      if (isStillDue()) {
        sending = true;
        effects.send(peerMessage);
      }
    }
  }

  /** Fills the message with the current state; returns false if the message is obsolete. */
  private boolean isStillDue() {
    return switch (peerMessage.type()) {
      case MODEL -> {
        if (!started.isStillOffered(peerMessage)) {
          yield false;
        }
        model.versions().copyTo(versions);
        peerMessage.carryVersions(versions, model.versions().own(), model.gossip().integral());
        peerMessage.carryParameters(model.theta(), 0, model.parameters());
        yield true;
      }
      case DIFFERENCE -> answered.fill(peerMessage);
      case REQUEST -> {
        // The responder needs the version to reject requests of an old incarnation.
        peerMessage.carryVersions(null, model.versions().own(), 0);
        yield true;
      }
      default -> true;
    };
  }
}
