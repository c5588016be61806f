package dev.starling.learning.exchange;

import org.agrona.collections.Hashing;

/**
 * Chooses the responder of each exchange. In round k, the machine of rank r turns to rank r + d_k
 * (mod N), so every machine answers one request. With independent draws, requests queue at some
 * links while others are idle, which wastes a quarter of the bandwidth. The distances d_k run
 * through random permutations of 1 to N − 1 that all machines derive from k.
 *
 * <p>Nobody waits for a round. The number is a Lamport clock: a machine skips to the highest round
 * of which it has heard. Used by one thread.
 */
final class PairingSchedule {
  /** Rounds above this are ignored, so that counting cannot overflow. */
  private static final long MAX_ROUND = Long.MAX_VALUE / 64;

  private long round;
  private long heardRound;
  private int[] distances = {};
  private long cycle = -1;

  void onHeard(long otherRound) {
    if (otherRound < MAX_ROUND) {
      heardRound = Math.max(heardRound, otherRound);
    }
  }

  long round() {
    return round;
  }

  /**
   * Begins the next round, and returns the rank to which {@code rank} turns in it. Each of several
   * fragments turns to another rank.
   */
  int advance(int rank, int machines, int fragment) {
    round = Math.max(round + 1, heardRound);
    int others = machines - 1;
    if (distances.length != others) {
      distances = new int[others];
      cycle = -1;
    }
    if (cycle != round / others) {
      cycle = round / others;
      shuffle();
    }
    return (rank + distances[(int) ((round + fragment) % others)]) % machines;
  }

  /** Fisher–Yates, with hashes of the cycle as its random numbers. */
  private void shuffle() {
    for (int i = 0; i < distances.length; i++) {
      int j = Math.floorMod(Hashing.hash(cycle * distances.length + i), i + 1);
      distances[i] = distances[j];
      distances[j] = i + 1;
    }
  }
}
