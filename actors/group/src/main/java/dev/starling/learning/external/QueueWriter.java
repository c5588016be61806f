package dev.starling.learning.external;

import dev.starling.learning.external.FragmentQueue.Field;

/**
 * The node's end of a {@link FragmentQueue}: allocates records and their values, and joins adjacent
 * fragments into one record, because the trainer pays for each record. Used by the node's thread.
 */
final class QueueWriter {
  private final FragmentQueue queue;
  private final SharedModel shared;
  private final HeaderWord postedWord;
  private long released;
  private long posted;
  private long written;

  /** The position after the last record's values. */
  private int head;

  private int used;

  /**
   * Continues after the records of an earlier node.
   *
   * @param served the records that the trainer has served
   */
  QueueWriter(FragmentQueue queue, SharedModel shared, HeaderWord postedWord, long served) {
    this.queue = queue;
    this.shared = shared;
    this.postedWord = postedWord;
    released = served;
    posted = shared.get(postedWord);
    written = posted;
    for (long record = released; record < written; record++) {
      used += queue.count(record);
      head = queue.position(record) + queue.count(record);
    }
  }

  /** Returns the number of records whose memory is free again. */
  long released() {
    return released;
  }

  /** Returns the number of records so far, including those that {@link #post} has not seen. */
  long written() {
    return written;
  }

  /** Returns the number of values that fit; a fragment of that size may need two records. */
  int free() {
    return written - released + 2 > queue.slots() ? 0 : queue.values().length() - used;
  }

  /**
   * Appends the first values of a fragment that is at most {@link #free} long. Their memory ends at
   * {@link #head}.
   *
   * @return the number of values appended, which is smaller at the end of the ring
   */
  int append(int offset, int count, int kind) {
    if (used == 0 || head == queue.values().length()) {
      head = 0;
    }
    int taken = Math.min(count, queue.values().length() - head);
    long last = written - 1;
    if (last >= posted
        && head > 0
        && queue.get(last, Field.KIND) == kind
        && queue.offset(last) + queue.count(last) == offset) {
      queue.set(last, Field.COUNT, (long) queue.count(last) + taken);
    } else {
      queue.set(written, Field.OFFSET, offset);
      queue.set(written, Field.COUNT, taken);
      queue.set(written, Field.POSITION, head);
      queue.set(written, Field.KIND, kind);
      written++;
    }
    head += taken;
    used += taken;
    return taken;
  }

  int head() {
    return head;
  }

  /** Shows the appended records to the trainer. */
  void post() {
    if (posted != written) {
      posted = written;
      shared.set(postedWord, posted);
    }
  }

  /** Frees the records before {@code served}. */
  void release(long served) {
    for (; released < Math.min(served, posted); released++) {
      used -= queue.count(released);
    }
  }
}
