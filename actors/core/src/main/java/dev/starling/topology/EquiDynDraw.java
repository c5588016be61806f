package dev.starling.topology;

/**
 * What chance decides about a round of EquiDyn.
 *
 * @param offset u, from 1 to n − 1
 * @param start s, below n: where pairing begins
 */
record EquiDynDraw(int offset, int start) {

  /**
   * The other of a learner's pair, or −1 when it stays alone. Pairs are those of this scan: i = s,
   * s + 1, …, s + n − 1 in turn takes i + u if both are free, all modulo n. Here each learner finds
   * its own without the scan: see {@link #inSteps}.
   */
  int partner(int learner, int size) {
    int place = Math.floorMod(learner - start, size);
    int partner = 2L * offset <= size ? inSteps(place, 0, offset, size) : beyondHalf(place, size);
    return partner < 0 ? -1 : (int) ((partner + (long) start) % size);
  }

  /**
   * For u above n/2, where v = n − u: places 0 to v − 1 take those from u on, and what lies between
   * pairs off in steps of v.
   */
  private int beyondHalf(int place, int size) {
    int step = size - offset;
    if (place < step) {
      return place + offset;
    }
    return place >= offset ? place - offset : inSteps(place, step, step, offset);
  }

  /**
   * Places from {@code from} to {@code to} − 1 form runs whose members are {@code step} apart; the
   * first of a run takes the second, the third the fourth, and the last of an odd run stays alone.
   */
  private static int inSteps(int place, int from, int step, int to) {
    boolean isFirst = (place - from) / step % 2 == 0;
    int partner = isFirst ? place + step : place - step;
    return partner < to ? partner : -1;
  }
}
