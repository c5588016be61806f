package dev.starling.learning.round;

import dev.starling.algorithm.Message;
import dev.starling.algorithm.RoundMixing;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.mixing.RoundTimeout;
import dev.starling.params.ParameterVector;
import dev.starling.params.WordBuffer;
import dev.starling.version.VersionVector;

/**
 * The vector that a learner publishes in one exchange, with its versions. It must not change until
 * all readers (out-neighbours) have acknowledged it. Used by one thread.
 */
final class RoundOffer implements AutoCloseable {
  static final long NONE = -1;

  private final ParameterVector vector;
  private final long[] versions;

  /** Null unless the algorithm sends arrays. */
  private final WordBuffer words;

  private int wordCount;
  private long ownVersion;
  private long label = NONE;
  private RoundMixing mixing;
  private int[] readers = {};
  private boolean[] done = {};

  /** By reader: when the vector was last handed to the host. */
  private long[] sentNs = {};

  /** By reader: when the vector was first handed to the host. */
  private long[] firstSentNs = {};

  /** By reader: messages sent that an acknowledgement may answer. */
  private int[] sends = {};

  private int missing;

  RoundOffer(int parameters, int origins, boolean hasArrays) {
    words = hasArrays ? new WordBuffer() : null;
    vector = ParameterVector.allocate(hasArrays ? 0 : parameters);
    versions = new long[origins];
  }

  /** Returns the vector, which may be written only while {@link #isFree()}. */
  ParameterVector vector() {
    return vector;
  }

  /** Takes the place of writing the vector. */
  void putArrays(Message message) {
    wordCount = message.words();
    message.encode(words.bytes(wordCount));
  }

  Message arrays() {
    return Message.decode(words.bytes(wordCount));
  }

  /** Returns the label of the exchange that the vector belongs to, or {@link #NONE}. */
  long label() {
    return label;
  }

  /** Whether all readers have acknowledged the last vector. */
  boolean isFree() {
    return missing == 0;
  }

  /**
   * Publishes the vector, which the caller has written.
   *
   * @param known the version vector of the learner's model
   */
  void publish(long newLabel, int[] newReaders, RoundMixing newMixing, VersionVector known) {
    known.copyTo(versions);
    ownVersion = known.own();
    publish(newLabel, newReaders, newMixing);
  }

  /**
   * Publishes an intermediate result of a multi-step average. Local updates made since the average
   * began are not part of it.
   *
   * @param mixed the versions that peers have contributed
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
    sentNs = new long[readers.length];
    sends = new int[readers.length];
    firstSentNs = new long[readers.length];
    missing = readers.length;
  }

  /** Merges the published versions into {@code mixed}. */
  void addVersionsTo(long[] mixed) {
    raise(mixed, versions);
  }

  /** Records that the vector starts to leave for {@code reader}, which must be a reader. */
  void onSending(int reader, long nowNs) {
    int at = indexOf(reader);
    sentNs[at] = nowNs;
    if (sends[at] == 0) {
      firstSentNs[at] = nowNs;
    }
    sends[at]++;
  }

  /** Records a query to {@code reader}, after which an acknowledgement measures no round trip. */
  void onQueried(int reader) {
    int at = indexOf(reader);
    sends[at] += sends[at] > 0 ? 1 : 0;
  }

  /** Whether the vector left for {@code reader} less than {@code spanNs} ago. */
  boolean wasSentWithin(int reader, long spanNs, long nowNs) {
    int at = indexOf(reader);
    return sends[at] > 0 && nowNs - sentNs[at] < spanNs;
  }

  /** Records an acknowledgement from {@code reader}, and reports its round trip if unambiguous. */
  void onReceipt(int reader, long itsLabel, RoundTimeout timeout, long nowNs) {
    int at = itsLabel == label ? indexOf(reader) : -1;
    if (at >= 0 && !done[at]) {
      done[at] = true;
      missing--;
      if (sends[at] == 1) {
        timeout.sample(nowNs - sentNs[at]);
      } else if (sends[at] > 1) {
        timeout.bound(nowNs - firstSentNs[at]);
      }
    }
  }

  /** Whether {@code learner} is a reader that has not acknowledged the vector yet. */
  boolean isFor(int learner) {
    int at = indexOf(learner);
    return at >= 0 && !done[at];
  }

  int[] readers() {
    return readers;
  }

  /** Attaches the published vector, starting at element {@code from}, to {@code peerMessage}. */
  void fill(PeerMessage peerMessage, int from) {
    peerMessage.vouch();
    peerMessage.carryVersions(versions, ownVersion, 0);
    int end = words == null ? Math.min(mixing.to(), vector.length()) : wordCount;
    peerMessage.carryParameters(
        words == null ? vector : words.vector(end),
        Math.min(Math.max(from, mixing.from()), end),
        end);
    if (mixing.isPacked()) {
      peerMessage.markPacked();
    }
  }

  /** Withdraws the vector from all readers. */
  void withdraw() {
    label = NONE;
    readers = new int[0];
    missing = 0;
  }

  @Override
  public void close() {
    vector.close();
  }

  /** Sets {@code low} to the element-wise maximum of {@code low} and {@code by}. */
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
