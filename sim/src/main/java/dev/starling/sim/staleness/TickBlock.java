package dev.starling.sim.staleness;

import java.util.Arrays;

/**
 * A pre-drawn batch of gossip ticks with their senders and receivers. Peer selection does not
 * depend on the versions, so a block is drawn before it is executed and the rows it needs are
 * prefetched, which overlaps their cache misses. Not thread-safe.
 */
final class TickBlock {
  /** Longer blocks gain nothing; shorter ones leave memory bandwidth unused. */
  private static final int LENGTH = 32;

  private final Ticks ticks;

  /** Null if the scheme picks sender and receiver only when the tick executes. */
  private final PeerDraw peers;

  private final boolean pulls;
  private final boolean touches;
  private final PackedRows rows;
  private final Population population;

  private final double[] times = new double[LENGTH];
  private final int[] sources = new int[LENGTH];
  private final int[] targets = new int[LENGTH];
  private int at = LENGTH;
  private long blocks = -1;

  /** Write-only sink that prevents dead-code elimination of the prefetch reads. */
  @SuppressWarnings("unused")
  private long touched;

  /**
   * @param ticks the learners' gossip clocks, or the single shared clock of an opportunistic scheme
   */
  TickBlock(Scheme scheme, Ticks ticks, PeerDraw peers, Population population) {
    this.ticks = ticks;
    this.peers = scheme.isOpportunistic() ? null : peers;
    pulls = scheme == Scheme.PULL;
    touches = !scheme.movesOneOrigin();
    this.population = population;
    rows = population.versions().rows();
    refill();
  }

  double nextTime() {
    return times[at];
  }

  /** Executes the ticks before {@code stop}. */
  void transmitBefore(double stop, Transmission transmission) {
    int next = at;
    while (times[next] < stop) {
      transmission.transmit(sources[next], targets[next], times[next]);
      if (++next == LENGTH) {
        refill();
        next = 0;
      }
    }
    at = next;
  }

  long count() {
    return blocks * LENGTH + at;
  }

  private void refill() {
    at = 0;
    blocks++;
    if (Double.isInfinite(ticks.time())) {
      Arrays.fill(times, Double.POSITIVE_INFINITY);
      return;
    }

    for (int i = 0; i < LENGTH; i++) {
      times[i] = ticks.time();
      if (peers != null) {
        int learner = ticks.slot();
        int peer = peers.next(learner);
        sources[i] = pulls ? peer : learner;
        targets[i] = pulls ? learner : peer;
      }
      ticks.advance();
    }
    if (touches && !rows.fitsTheCache()) {
      touch();
    }
  }

  /**
   * Prefetches the block's rows in a separate loop, short enough for out-of-order execution to run
   * many ticks ahead.
   */
  private void touch() {
    long read = 0;
    for (int i = 0; i < LENGTH; i++) {
      read += rows.touch(sources[i]) + rows.touch(targets[i]) + population.touch(targets[i]);
    }
    touched = read;
  }
}
