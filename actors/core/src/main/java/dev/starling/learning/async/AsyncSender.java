package dev.starling.learning.async;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.algorithm.async.Contents;
import dev.starling.algorithm.async.Outbox;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.MessageOutbox;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.WholeModel;
import dev.starling.params.Kernels;
import dev.starling.version.Version;

/**
 * What a learner on its own clock sends, one message at a time, as a host takes them. What is in
 * one is written as it leaves, so that a slow link gets less of it, and never old models. Used by
 * one thread.
 */
final class AsyncSender implements Outbox, AutoCloseable {
  /** Stands for a message where a whole model is asked for. */
  static final long WHOLE_MODEL = 0;

  private final MixedModel model;
  private final AsyncAlgorithm algorithm;
  private final LivePeers peers;
  private final WholeModel whole;
  private final MessageOutbox outbox;
  private final PeerMessage peerMessage = new PeerMessage();
  private final Contents contents;
  private final long[] versions;
  private long sequence;
  private boolean isSending;
  private boolean isBroken;

  /**
   * @param contents what is sent is put there
   */
  AsyncSender(
      MixedModel model,
      AsyncAlgorithm algorithm,
      LivePeers peers,
      WholeModel whole,
      MessageOutbox outbox,
      Contents contents,
      int incarnation) {
    this.model = model;
    this.algorithm = algorithm;
    this.peers = peers;
    this.whole = whole;
    this.outbox = outbox;
    this.contents = contents;
    versions = new long[model.versions().count()];
    sequence = Version.of(incarnation, 0);
  }

  boolean isSending() {
    return isSending;
  }

  /** The message that left last. */
  PeerMessage leaving() {
    return peerMessage;
  }

  /** Messages that wait for their turn. */
  int waiting() {
    return outbox.size();
  }

  /** Words of the vector in the message that left last; 0 unless the algorithm wrote it. */
  int wordsLeaving() {
    return peerMessage.type() == PeerMessage.Type.SHARE ? contents.to() - contents.from() : 0;
  }

  /** Whether something was not sent because it is not finite. */
  boolean isBroken() {
    return isBroken;
  }

  /** Number of the message that left last; higher each time, over all incarnations. */
  long sequence() {
    return sequence;
  }

  /**
   * Goes on above {@code saved}.
   *
   * @return whether this incarnation is above it already
   */
  boolean restore(long saved) {
    boolean isNewLife = Version.incarnation(sequence) > Version.incarnation(saved);
    sequence = Math.max(sequence, saved);
    return isNewLife;
  }

  @Override
  public void add(int target, int kind) {
    if (peers.contains(target)) {
      outbox.addOnce(PeerMessage.Type.SHARE, target, kind, 0);
    }
  }

  @Override
  public void discard() {
    outbox.remove(PeerMessage.Type.SHARE);
  }

  /** {@code giver} is asked for its whole model. */
  void ask(int giver) {
    outbox.addOnce(PeerMessage.Type.REQUEST, giver, WHOLE_MODEL, 0);
  }

  /** {@code asker} gets the whole model. */
  void give(int asker) {
    outbox.addOnce(PeerMessage.Type.MODEL, asker, WHOLE_MODEL, 0);
  }

  /** Sends what waits, unless something is under way. */
  void sendNext(LearnerEffects effects) {
    while (!isSending && !isBroken && !outbox.isEmpty()) {
      outbox.poll(peerMessage);
      if (peerMessage.type() == PeerMessage.Type.MODEL) {
        whole.fill(peerMessage);
      } else if (peerMessage.type() == PeerMessage.Type.SHARE) {
        write();
      } else {
        // Whoever asks is judged by which of its lives it is in.
        peerMessage.carryVersions(null, model.versions().own(), 0);
      }
      if (!isBroken) {
        model.counters().pushesAsked += peerMessage.type() == PeerMessage.Type.REQUEST ? 0 : 1;
        isSending = true;
        effects.send(peerMessage);
      }
    }
  }

  /** What was under way has been dealt with. */
  void onSent(Offer outcome) {
    if (!isSending) {
      throw new IllegalStateException("no parcel is under way");
    }
    isSending = false;
    if (peerMessage.type() != PeerMessage.Type.REQUEST) {
      model.counters().count(outcome);
      boolean wasPacked = wordsLeaving() > 1 && algorithm.isPacked(contents.kind());
      model.counters().pushesPacked += wasPacked && outcome == Offer.SENT ? 1 : 0;
    }
  }

  /** Forgets what waits; what is under way goes on. */
  void clear() {
    outbox.clear();
    isBroken = false;
  }

  @Override
  public void close() {
    contents.close();
  }

  private void write() {
    if (!model.check().isSane()) {
      isBroken = true;
      return;
    }
    int kind = (int) peerMessage.sequence();
    contents.begin(kind, algorithm.firstOf(kind), algorithm.endOf(kind));
    algorithm.fill(peerMessage.target(), model.theta(), contents);
    model.check().forget();
    isBroken = !Kernels.isSane(contents.vector(), Float.MAX_VALUE);
    if (!isBroken) {
      algorithm.pack(peerMessage.target(), contents);
    }
    // The remainder tells the kind, in every frame.
    sequence += 1 + Math.floorMod(kind - 1 - Version.count(sequence), algorithm.kinds());
    long number = Double.doubleToRawLongBits(contents.number());
    peerMessage.aim(PeerMessage.Type.SHARE, peerMessage.target(), sequence, number);
    model.versions().copyTo(versions);
    peerMessage.carryVersions(versions, model.versions().own(), model.gossip().trim());
    peerMessage.carryParameters(contents.vector(), contents.from(), contents.to());
    peerMessage.vouch();
    if (algorithm.isPush(kind)) {
      peerMessage.markPush();
    }
    if (algorithm.isPacked(kind)) {
      peerMessage.markPacked();
    }
  }
}
