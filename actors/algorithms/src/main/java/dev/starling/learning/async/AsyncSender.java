package dev.starling.learning.async;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.algorithm.async.Contents;
import dev.starling.algorithm.async.Outbox;
import dev.starling.learning.message.LearnerCounter;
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
 * The send queue of an asynchronous learner; the host takes one message at a time. A message's
 * contents are written when it leaves, so a slow link carries fewer messages, but never old models.
 * Used by one thread.
 */
final class AsyncSender implements Outbox, AutoCloseable {
  /** The sequence number reserved for a state transfer of the whole model. */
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
   * @param contents the buffer for outgoing messages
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

  /** Returns the message sent last. */
  PeerMessage leaving() {
    return peerMessage;
  }

  /** Returns the number of queued messages. */
  int waiting() {
    return outbox.size();
  }

  /** Returns the last message's vector length in 32-bit words; 0 unless the algorithm wrote it. */
  int wordsLeaving() {
    return peerMessage.type() == PeerMessage.Type.SHARE ? contents.to() - contents.from() : 0;
  }

  /** Whether a message was withheld because its values diverged. */
  boolean isBroken() {
    return isBroken;
  }

  /** Returns the sequence number of the last message; it increases across incarnations. */
  long sequence() {
    return sequence;
  }

  /**
   * Continues sequence numbers above {@code saved}.
   *
   * @return whether this incarnation is newer than the saved one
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

  /** Queues a request for the whole model of {@code donor}. */
  void ask(int donor) {
    outbox.addOnce(PeerMessage.Type.REQUEST, donor, WHOLE_MODEL, 0);
  }

  /** Queues the whole model for {@code requester}. */
  void give(int requester) {
    outbox.addOnce(PeerMessage.Type.MODEL, requester, WHOLE_MODEL, 0);
  }

  /** Sends the next queued message, unless one is in flight. */
  void sendNext(LearnerEffects effects) {
    while (!isSending && !isBroken && !outbox.isEmpty()) {
      outbox.poll(peerMessage);
      if (peerMessage.type() == PeerMessage.Type.MODEL) {
        whole.fill(peerMessage);
      } else if (peerMessage.type() == PeerMessage.Type.SHARE) {
        write();
      } else {
        // The receiver needs the version to reject requests of an old incarnation.
        peerMessage.carryVersions(null, model.versions().own(), 0);
      }
      if (!isBroken) {
        model
            .counters()
            .add(
                LearnerCounter.PUSHES_ASKED,
                peerMessage.type() == PeerMessage.Type.REQUEST ? 0 : 1);
        isSending = true;
        effects.send(peerMessage);
      }
    }
  }

  /** Records the outcome of the message in flight. */
  void onSent(Offer outcome) {
    if (!isSending) {
      throw new IllegalStateException("no message is under way");
    }
    isSending = false;
    if (peerMessage.type() != PeerMessage.Type.REQUEST) {
      model.counters().count(outcome);
      boolean wasPacked =
          wordsLeaving() > 1 && algorithm.isPacked(contents.kind()) && !algorithm.sendsArrays();
      model
          .counters()
          .add(LearnerCounter.PUSHES_PACKED, wasPacked && outcome == Offer.SENT ? 1 : 0);
    }
  }

  /** Drops the queued messages; the one in flight is unaffected. */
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
    isBroken = !algorithm.sendsArrays() && !Kernels.isSane(contents.vector(), Float.MAX_VALUE);
    if (!isBroken) {
      algorithm.pack(peerMessage.target(), contents);
    }
    // Every frame encodes the message kind as its sequence count modulo the number of kinds.
    sequence += 1 + Math.floorMod(kind - 1 - Version.count(sequence), algorithm.kinds());
    long number = Double.doubleToRawLongBits(contents.number());
    peerMessage.aim(PeerMessage.Type.SHARE, peerMessage.target(), sequence, number);
    model.versions().copyTo(versions);
    peerMessage.carryVersions(versions, model.versions().own(), model.gossip().integral());
    peerMessage.carryParameters(contents.payload(contents.to()), contents.from(), contents.to());
    peerMessage.vouch();
    if (algorithm.isPush(kind)) {
      peerMessage.markPush();
    }
    if (algorithm.isPacked(kind)) {
      peerMessage.markPacked();
    }
  }
}
