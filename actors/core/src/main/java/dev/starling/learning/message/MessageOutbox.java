package dev.starling.learning.message;

/**
 * A learner's FIFO send queue; the host sends one message at a time. The ring buffer grows up to a
 * limit, beyond which messages are dropped and counted, which is equivalent to loss in the network.
 * Used by one thread.
 */
public final class MessageOutbox {
  public static final int CAPACITY = 32;

  private final LearnerCounters counters;
  private final int limit;
  private PeerMessage.Type[] types = new PeerMessage.Type[CAPACITY];
  private int[] targets = new int[CAPACITY];
  private long[] sequences = new long[CAPACITY];
  private long[] values = new long[CAPACITY];
  private int first;
  private int size;

  public MessageOutbox(LearnerCounters counters) {
    this(counters, CAPACITY);
  }

  /**
   * @param limit maximum number of queued messages, at least {@value #CAPACITY}
   */
  public MessageOutbox(LearnerCounters counters, int limit) {
    this.counters = counters;
    this.limit = limit;
  }

  public int size() {
    return size;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  public void add(PeerMessage.Type type, int target, long sequence, long value) {
    if (size == limit) {
      counters.increment(LearnerCounter.MESSAGES_DROPPED);
      return;
    }
    if (size == types.length) {
      grow();
    }
    int at = (first + size) % types.length;
    types[at] = type;
    targets[at] = target;
    sequences[at] = sequence;
    values[at] = value;
    size++;
  }

  /** Calls {@link #add}, unless a message with the same type, target and sequence is queued. */
  public void addOnce(PeerMessage.Type type, int target, long sequence, long value) {
    for (int i = 0; i < size; i++) {
      int at = (first + i) % types.length;
      if (types[at] == type && targets[at] == target && sequences[at] == sequence) {
        return;
      }
    }
    add(type, target, sequence, value);
  }

  /** Dequeues the oldest message into {@code peerMessage}. */
  public void poll(PeerMessage peerMessage) {
    peerMessage.aim(types[first], targets[first], sequences[first], values[first]);
    first = (first + 1) % types.length;
    size--;
  }

  public void clear() {
    size = 0;
  }

  /** Drops all messages of {@code type}, keeping the others in order. */
  public void remove(PeerMessage.Type type) {
    int kept = 0;
    for (int i = 0; i < size; i++) {
      int at = (first + i) % types.length;
      if (types[at] != type) {
        int to = (first + kept++) % types.length;
        types[to] = types[at];
        targets[to] = targets[at];
        sequences[to] = sequences[at];
        values[to] = values[at];
      }
    }
    size = kept;
  }

  /** Doubles the full ring, up to the limit, and moves its first element to index 0. */
  private void grow() {
    int old = types.length;
    int length = (int) Math.min(limit, 2L * old);
    PeerMessage.Type[] oldTypes = types;
    int[] oldTargets = targets;
    long[] oldSequences = sequences;
    long[] oldValues = values;
    types = new PeerMessage.Type[length];
    targets = new int[length];
    sequences = new long[length];
    values = new long[length];
    for (int i = 0; i < old; i++) {
      int from = (first + i) % old;
      types[i] = oldTypes[from];
      targets[i] = oldTargets[from];
      sequences[i] = oldSequences[from];
      values[i] = oldValues[from];
    }
    first = 0;
  }
}
