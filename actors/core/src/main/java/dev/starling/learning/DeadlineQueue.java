package dev.starling.learning;

import java.util.Arrays;

/**
 * Which of a fixed set of slots is due next: a tournament of deadlines. Each slot has at most one
 * deadline and setting it again replaces it, in O(log slots) and without allocation. Equal
 * deadlines come out in the order of their slots, so that a host that polls this queue is
 * deterministic. Both hosts keep their clocks here: a timer wheel would round deadlines to its tick
 * and lose their order inside one. Used by one thread.
 *
 * <p>The slots are the leaves of a full binary tree, in order, and each inner node holds the
 * earlier of its two children. A new deadline is played off from its leaf to the root, along a path
 * that is known beforehand and without a branch on who wins: clocks are random, and in a heap half
 * of such branches are mispredicted. A slot that was polled leaves only when something else is
 * asked of the queue, because a clock that ticks is mostly set again at once.
 *
 * <p>For as long as all deadlines leave room for it, a node is one word, with the slot below the
 * deadline, and a round is one comparison. With 200 slots that is so for 104 days on either side of
 * 0, with 8,000 for three; the first deadline beyond moves the slots to an array of their own.
 */
public final class DeadlineQueue {
  private static final int ROOT = 1;
  private static final int NOBODY = -1;

  /** The deadline of a slot that has none; half of all, so that differences do not overflow. */
  private static final long NEVER = Long.MAX_VALUE / 2;

  private final int slots;

  /** Where slot 0 is; those beyond the last slot never have a deadline. */
  private final int firstLeaf;

  /** By node, of which the children of {@code i} are {@code 2i} and {@code 2i + 1}. */
  private final long[] keys;

  /** Of a key, below its deadline; 0 once there is {@link #slotAt}. */
  private int slotBits;

  /** Null while the keys have the slots. */
  private int[] slotAt;

  /** The slot that was polled last, until it has left or has been set again. */
  private int polled = NOBODY;

  /** A queue for slots 0 to {@code slots} − 1, none of them due. */
  public DeadlineQueue(int slots) {
    this.slots = slots;
    firstLeaf = slots <= 1 ? 1 : Integer.highestOneBit(slots - 1) << 1;
    slotBits = Integer.numberOfTrailingZeros(firstLeaf);
    keys = new long[2 * firstLeaf];
    Arrays.fill(keys, NEVER);
  }

  public boolean isEmpty() {
    settle();
    return keys[ROOT] == NEVER;
  }

  /** Deadline of the slot that is due next; {@link Long#MAX_VALUE} when none is set. */
  public long nextDeadlineNs() {
    return isEmpty() ? Long.MAX_VALUE : keys[ROOT] >> slotBits;
  }

  /** Takes the slot that is due next out of the queue, which must not be empty. */
  public int poll() {
    if (isEmpty()) {
      throw new IllegalStateException("no deadline is set");
    }
    polled = winnerOf(ROOT);
    return polled;
  }

  /**
   * Sets or replaces the deadline of {@code slot}; one more than 2⁶² − 1 ns away, which are 146
   * years, takes it away.
   */
  public void set(int slot, long deadlineNs) {
    if (slot < 0 || slot >= slots) {
      throw new IndexOutOfBoundsException("slot " + slot + " of " + slots);
    }
    if (polled == slot) {
      polled = NOBODY;
    }
    settle();
    if (slotAt == null && deadlineNs < NEVER && !leavesRoom(deadlineNs)) {
      moveSlotsOut();
    }
    playOff(slot, keyOf(deadlineNs, slot));
  }

  /** Forgets the deadline of {@code slot}, if it has one. */
  public void clear(int slot) {
    set(slot, NEVER);
  }

  /**
   * Looks ahead, and changes nothing: the slots that are due up to {@code untilNs}, in no order.
   *
   * @param into not empty; takes as many of them as it has room for, and is overwritten beyond
   * @return how many it took
   */
  public int dueUntil(long untilNs, int[] into) {
    long limitNs = Math.min(untilNs, (NEVER >> slotBits) - 1);
    into[0] = ROOT;
    int found = nextDeadlineNs() <= limitNs ? 1 : 0;
    // Each entry is a subtree first. Others that are due in it lost to its winner on the way up.
    for (int i = 0; i < found; i++) {
      int top = into[i];
      into[i] = winnerOf(top);
      for (int node = firstLeaf + into[i]; node > top && found < into.length; node >>= 1) {
        into[found] = node ^ 1;
        found += (int) (((keys[node ^ 1] >> slotBits) - limitNs - 1) >>> (Long.SIZE - 1));
      }
    }
    return found;
  }

  private boolean leavesRoom(long deadlineNs) {
    long roomNs = (NEVER / 2) >> slotBits;
    return deadlineNs >= -roomNs && deadlineNs <= roomNs;
  }

  private long keyOf(long deadlineNs, int slot) {
    if (deadlineNs >= NEVER) {
      return NEVER;
    }
    return slotAt == null ? deadlineNs << slotBits | slot : deadlineNs;
  }

  private int winnerOf(int node) {
    return slotAt == null ? (int) keys[node] & (firstLeaf - 1) : slotAt[node];
  }

  private void moveSlotsOut() {
    int[] winners = new int[keys.length];
    for (int node = ROOT; node < keys.length; node++) {
      // Of a node without a deadline nobody asks, but a leaf keeps its slot for good.
      winners[node] = node < firstLeaf ? winnerOf(node) : node - firstLeaf;
      keys[node] = keys[node] == NEVER ? NEVER : keys[node] >> slotBits;
    }
    slotAt = winners;
    slotBits = 0;
  }

  private void settle() {
    if (polled != NOBODY) {
      int slot = polled;
      polled = NOBODY;
      playOff(slot, NEVER);
    }
  }

  private void playOff(int slot, long key) {
    keys[firstLeaf + slot] = key;
    if (slotAt != null) {
      playOffWithSlots(slot, key);
      return;
    }
    long least = key;
    for (int node = firstLeaf + slot; node > ROOT; node >>= 1) {
      long above = keys[node ^ 1] - least;
      least += above & (above >> (Long.SIZE - 1));
      keys[node >> 1] = least;
    }
  }

  private void playOffWithSlots(int slot, long deadlineNs) {
    int winner = slot;
    long earliest = deadlineNs;
    for (int node = firstLeaf + slot; node > ROOT; node >>= 1) {
      long other = keys[node ^ 1];
      // All ones where the sibling is earlier. Of equal ones the left is, whose slots are the
      // smaller.
      long lost = (other - earliest - (node & 1)) >> (Long.SIZE - 1);
      earliest ^= (earliest ^ other) & lost;
      winner ^= (winner ^ slotAt[node ^ 1]) & (int) lost;
      keys[node >> 1] = earliest;
      slotAt[node >> 1] = winner;
    }
  }
}
