package dev.starling.learning.async;

import dev.starling.algorithm.async.ClockAlgorithm;
import dev.starling.algorithm.async.Contents;
import dev.starling.algorithm.async.Outbox;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.Parcel;
import dev.starling.learning.message.ParcelOutbox;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.WholeModel;
import dev.starling.params.Kernels;
import dev.starling.version.Version;

/**
 * What a learner on its own clock sends, one parcel at a time, as a host takes them. What is in one
 * is written as it leaves, so that a slow link gets less of it, and never old models. Used by one
 * thread.
 */
final class ClockPost implements Outbox, AutoCloseable {
  /** Stands for a parcel where a whole model is asked for. */
  static final long WHOLE_MODEL = 0;

  private final MixedModel model;
  private final ClockAlgorithm algorithm;
  private final LivePeers peers;
  private final WholeModel whole;
  private final ParcelOutbox outbox;
  private final Parcel parcel = new Parcel();
  private final Contents contents;
  private final long[] versions;
  private long sequence;
  private boolean isSending;
  private boolean isBroken;

  /**
   * @param contents what is sent is put there
   */
  ClockPost(
      MixedModel model,
      ClockAlgorithm algorithm,
      LivePeers peers,
      WholeModel whole,
      ParcelOutbox outbox,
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

  /** The parcel that left last. */
  Parcel leaving() {
    return parcel;
  }

  /** Parcels that wait for their turn. */
  int waiting() {
    return outbox.size();
  }

  /** Words of the vector in the parcel that left last; 0 unless the algorithm wrote it. */
  int wordsLeaving() {
    return parcel.type() == Parcel.Type.SHARE ? contents.to() - contents.from() : 0;
  }

  /** Whether something was not sent because it is not finite. */
  boolean isBroken() {
    return isBroken;
  }

  /** Number of the parcel that left last; higher each time, over all incarnations. */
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
      outbox.addOnce(Parcel.Type.SHARE, target, kind, 0);
    }
  }

  @Override
  public void discard() {
    outbox.remove(Parcel.Type.SHARE);
  }

  /** {@code giver} is asked for its whole model. */
  void ask(int giver) {
    outbox.addOnce(Parcel.Type.REQUEST, giver, WHOLE_MODEL, 0);
  }

  /** {@code asker} gets the whole model. */
  void give(int asker) {
    outbox.addOnce(Parcel.Type.MODEL, asker, WHOLE_MODEL, 0);
  }

  /** Sends what waits, unless something is under way. */
  void sendNext(LearnerEffects effects) {
    while (!isSending && !isBroken && !outbox.isEmpty()) {
      outbox.poll(parcel);
      if (parcel.type() == Parcel.Type.MODEL) {
        whole.fill(parcel);
      } else if (parcel.type() == Parcel.Type.SHARE) {
        write();
      } else {
        // Whoever asks is judged by which of its lives it is in.
        parcel.carryVersions(null, model.versions().own(), 0);
      }
      if (!isBroken) {
        model.counters().pushesAsked += parcel.type() == Parcel.Type.REQUEST ? 0 : 1;
        isSending = true;
        effects.send(parcel);
      }
    }
  }

  /** What was under way has been dealt with. */
  void onSent(Offer outcome) {
    if (!isSending) {
      throw new IllegalStateException("no parcel is under way");
    }
    isSending = false;
    if (parcel.type() != Parcel.Type.REQUEST) {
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
    int kind = (int) parcel.sequence();
    contents.begin(kind, algorithm.firstOf(kind), algorithm.endOf(kind));
    algorithm.fill(parcel.target(), model.theta(), contents);
    model.check().forget();
    isBroken = !Kernels.isSane(contents.vector(), Float.MAX_VALUE);
    if (!isBroken) {
      algorithm.pack(parcel.target(), contents);
    }
    // The remainder tells the kind, in every frame.
    sequence += 1 + Math.floorMod(kind - 1 - Version.count(sequence), algorithm.kinds());
    long number = Double.doubleToRawLongBits(contents.number());
    parcel.aim(Parcel.Type.SHARE, parcel.target(), sequence, number);
    model.versions().copyTo(versions);
    parcel.carryVersions(versions, model.versions().own(), model.gossip().trim());
    parcel.carryParameters(contents.vector(), contents.from(), contents.to());
    parcel.vouch();
    if (algorithm.isPush(kind)) {
      parcel.markPush();
    }
    if (algorithm.isPacked(kind)) {
      parcel.markPacked();
    }
  }
}
