package dev.starling.learning.message;

import java.util.ArrayDeque;

/**
 * A learner's FIFO send queue; the host sends one message at a time. The queue grows up to a limit,
 * beyond which messages are dropped and counted, which is equivalent to loss in the network. Used
 * by one thread.
 */
public final class MessageOutbox {
  public static final int CAPACITY = 32;

  private final LearnerCounters counters;
  private final int limit;
  private final ArrayDeque<Entry> queue = new ArrayDeque<>();

  /** Entries for reuse, so that a message allocates nothing. */
  private final ArrayDeque<Entry> spare = new ArrayDeque<>();

  /**
   * @param limit maximum number of queued messages, at least {@value #CAPACITY}
   */
  public MessageOutbox(LearnerCounters counters, int limit) {
    this.counters = counters;
    this.limit = limit;
  }

  public int size() {
    return queue.size();
  }

  public boolean isEmpty() {
    return queue.isEmpty();
  }

  public void add(PeerMessage.Type type, int target, long sequence, long value) {
    if (queue.size() == limit) {
      counters.increment(LearnerCounter.MESSAGES_DROPPED);
      return;
    }
    Entry entry = spare.isEmpty() ? new Entry() : spare.pop();
    entry.type = type;
    entry.target = target;
    entry.sequence = sequence;
    entry.value = value;
    queue.add(entry);
  }

  /** Calls {@link #add}, unless a message with the same type, target and sequence is queued. */
  public void addOnce(PeerMessage.Type type, int target, long sequence, long value) {
    for (Entry entry : queue) {
      if (entry.type == type && entry.target == target && entry.sequence == sequence) {
        return;
      }
    }
    add(type, target, sequence, value);
  }

  /** Dequeues the oldest message into {@code peerMessage}. */
  public void poll(PeerMessage peerMessage) {
    Entry entry = queue.remove();
    peerMessage.aim(entry.type, entry.target, entry.sequence, entry.value);
    spare.push(entry);
  }

  public void clear() {
    queue.clear();
  }

  /** Drops all messages of {@code type}, keeping the others in order. */
  public void remove(PeerMessage.Type type) {
    queue.removeIf(entry -> entry.type == type);
  }

  private static final class Entry {
    private PeerMessage.Type type;
    private int target;
    private long sequence;
    private long value;
  }
}
