package dev.starling.learning.round;

import dev.starling.algorithm.RoundMixing;
import dev.starling.learning.message.PeerMessage;
import dev.starling.params.ParameterVector;
import dev.starling.version.VersionVector;

/**
 * What a learner offers in one exchange: a vector that stays as it is until all who read it have
 * said that they have it, and the versions in it. Used by one thread.
 */
final class RoundOffer implements AutoCloseable {
  static final long NONE = -1;

  private final ParameterVector vector;
  private final long[] versions;
  private long ownVersion;
  private long label = NONE;
  private RoundMixing mixing;
  private int[] readers = {};
  private boolean[] done = {};
  private int missing;

  RoundOffer(int parameters, int origins) {
    vector = ParameterVector.allocate(parameters);
    versions = new long[origins];
  }

  /** The vector, to be written only while {@link #isFree()}. */
  ParameterVector vector() {
    return vector;
  }

  /** Of which exchange it is; {@link #NONE} for none. */
  long label() {
    return label;
  }

  /** Whether all readers have the last one. */
  boolean isFree() {
    return missing == 0;
  }

  /**
   * The vector has been written: from now on it can be read.
   *
   * @param known what the learner's own model contains
   */
  void publish(long newLabel, int[] newReaders, RoundMixing newMixing, VersionVector known) {
    known.copyTo(versions);
    ownVersion = known.own();
    publish(newLabel, newReaders, newMixing);
  }

  /**
   * The same for a mean under way. The learner may have made updates since it began, which are not
   * in it.
   *
   * @param mixed what others have brought into it
   */
  void publish(long newLabel, int[] newReaders, RoundMixing newMixing, long[] mixed) {
    raise(versions, mixed);
    publish(newLabel, newReaders, newMixing);
  }

  private void publish(long newLabel, int[] newReaders, RoundMixing newMixing) {
    mixing = newMixing;
    label = newLabel;
    readers = newReaders;
    done = new boolean[readers.length];
    missing = readers.length;
  }

  /** The versions that are in it, too, are now in {@code mixed}. */
  void addVersionsTo(long[] mixed) {
    raise(mixed, versions);
  }

  /** {@code reader} has it. */
  void onReceipt(int reader, long itsLabel) {
    int at = itsLabel == label ? indexOf(reader) : -1;
    if (at >= 0 && !done[at]) {
      done[at] = true;
      missing--;
    }
  }

  /** Whether {@code learner} is to have what is offered, and does not yet. */
  boolean isFor(int learner) {
    int at = indexOf(learner);
    return at >= 0 && !done[at];
  }

  int[] readers() {
    return readers;
  }

  /** Puts what is offered from element {@code from} on into {@code peerMessage}. */
  void fill(PeerMessage peerMessage, int from) {
    peerMessage.vouch();
    peerMessage.carryVersions(versions, ownVersion, 0);
    int end = Math.min(mixing.to(), vector.length());
    peerMessage.carryParameters(vector, Math.min(Math.max(from, mixing.from()), end), end);
    if (mixing.isPacked()) {
      peerMessage.markPacked();
    }
  }

  /** Nobody is to read it any more. */
  void withdraw() {
    label = NONE;
    readers = new int[0];
    missing = 0;
  }

  @Override
  public void close() {
    vector.close();
  }

  /** No element of {@code low} stays below that of {@code by}. */
  static void raise(long[] low, long[] by) {
    for (int i = 0; i < low.length; i++) {
      low[i] = Math.max(low[i], by[i]);
    }
  }

  private int indexOf(int reader) {
    for (int at = 0; at < readers.length; at++) {
      if (readers[at] == reader) {
        return at;
      }
    }
    return -1;
  }
}
