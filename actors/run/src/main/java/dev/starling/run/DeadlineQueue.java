package dev.starling.run;

import java.util.Arrays;

/**
 * A priority queue of deadlines for a fixed set of slots, implemented as a tournament tree. Each
 * slot has at most one deadline; setting it again replaces it, in O(log slots) and without
 * allocation. Ties are broken by slot index, so a host that polls this queue is deterministic. Both
 * the real-time and the virtual-time host keep their timers here: a timer wheel would round
 * deadlines to its tick and lose their order within a tick. Used by one thread.
 *
 * <p>The slots are the leaves of a full binary tree, in order, and each inner node holds the
 * earlier of its two children. A new deadline is replayed from its leaf to the root, along a path
 * known in advance and with branch-free comparisons: deadlines are random, so a heap mispredicts
 * half of its branches. A polled slot is removed lazily, at the next operation, because a timer
 * that fires is usually rescheduled at once.
 *
 * <p>While all deadlines are small enough, a node is one 64-bit word, with the slot in the bits
 * below the deadline, and each level costs one comparison. With 200 slots this holds for 104 days
 * on either side of 0, with 8,000 slots for three days; the first deadline outside that range moves
 * the slot indices to a separate array.
 */
public final class DeadlineQueue {
  private static final int ROOT = 1;
  private static final int NOBODY = -1;

  /** Marks a slot without a deadline; half the range, so that differences do not overflow. */
  private static final long NEVER = Long.MAX_VALUE / 2;

  private final int slots;

  /** Node index of slot 0; leaves beyond the last slot never have a deadline. */
  private final int firstLeaf;

  /** Indexed by node; the children of node {@code i} are {@code 2i} and {@code 2i + 1}. */
  private final long[] keys;

  /** Number of low bits of a key that hold the slot; 0 once {@link #slotAt} is in use. */
  private int slotBits;

  /** Winning slot of each node; null while the slots are packed into the keys. */
  private int[] slotAt;

  /** The slot polled last, until it is removed or set again. */
  private int polled = NOBODY;

  /** Creates an empty queue for slots 0 to {@code slots} − 1. */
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

  /** Returns the earliest deadline, or {@link Long#MAX_VALUE} if none is set. */
  public long nextDeadlineNs() {
    return isEmpty() ? Long.MAX_VALUE : keys[ROOT] >> slotBits;
  }

  /** Removes and returns the slot with the earliest deadline. The queue must not be empty. */
  public int poll() {
    if (isEmpty()) {
      throw new IllegalStateException("no deadline is set");
    }
    polled = winnerOf(ROOT);
    return polled;
  }

  /**
   * Sets or replaces the deadline of {@code slot}. A deadline of 2⁶² − 1 ns (146 years) or more
   * clears it.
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

  /** Removes the deadline of {@code slot}, if it has one. */
  public void clear(int slot) {
    set(slot, NEVER);
  }

  /**
   * Collects the slots due by {@code untilNs}, in no particular order, without removing them.
   *
   * @param into receives as many slots as fit; must not be empty; entries beyond the returned count
   *     may be overwritten
   * @return the number of slots collected
   */
  public int dueUntil(long untilNs, int[] into) {
    long limitNs = Math.min(untilNs, (NEVER >> slotBits) - 1);
    into[0] = ROOT;
    int found = nextDeadlineNs() <= limitNs ? 1 : 0;
    // Each entry starts as a subtree root. The subtree's other due slots lie under the siblings on
    // its winner's path.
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
      // The winner of a node without a deadline is never read, but a leaf always keeps its slot.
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
      // Mask of all ones if the sibling is earlier. Ties go to the left child, which has the lower
      // slots.
      long lost = (other - earliest - (node & 1)) >> (Long.SIZE - 1);
      earliest ^= (earliest ^ other) & lost;
      winner ^= (winner ^ slotAt[node ^ 1]) & (int) lost;
      keys[node >> 1] = earliest;
      slotAt[node >> 1] = winner;
    }
  }
}
