package dev.starling.topology;

/**
 * The random choices of one EquiDyn round.
 *
 * @param offset u, from 1 to n − 1
 * @param start s, below n: the learner at which matching starts
 */
record EquiDynDraw(int offset, int start) {

  /**
   * Returns a learner's partner, or −1 if it is unmatched. The matching is that of a greedy scan:
   * for i = s, s + 1, …, s + n − 1, match i with i + u if both are free, all modulo n. Each learner
   * computes its partner in closed form, without the scan: see {@link #inSteps}.
   */
  int partner(int learner, int size) {
    int place = Math.floorMod(learner - start, size);
    int partner = 2L * offset <= size ? inSteps(place, 0, offset, size) : beyondHalf(place, size);
    return partner < 0 ? -1 : (int) ((partner + (long) start) % size);
  }

  /**
   * Handles u &gt; n/2. With v = n − u, positions 0 to v − 1 match those from u on, and the
   * positions in between are matched with stride v.
   */
  private int beyondHalf(int place, int size) {
    int step = size - offset;
    if (place < step) {
      return place + offset;
    }
    return place >= offset ? place - offset : inSteps(place, step, step, offset);
  }

  /**
   * Splits positions {@code from} to {@code to} − 1 into chains with stride {@code step}. Within a
   * chain, the first matches the second, the third the fourth, and so on; the last of an odd chain
   * is unmatched.
   */
  private static int inSteps(int place, int from, int step, int to) {
    boolean isFirst = (place - from) / step % 2 == 0;
    int partner = isFirst ? place + step : place - step;
    return partner < to ? partner : -1;
  }
}
