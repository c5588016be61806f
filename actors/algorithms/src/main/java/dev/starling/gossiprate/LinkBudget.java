package dev.starling.gossiprate;

import java.util.Arrays;

/**
 * Fits a learner's gossip into its link's bandwidth, first by compressing pushes further, then by
 * throttling updates. If the link takes a time D per push, gossip at the rate λ has the utilization
 *
 * <pre>  ρ = λ·D</pre>
 *
 * <p>Above {@value #MOST_LOAD}, pushes shrink as far as needed; they grow again when the larger
 * size would stay below half of that. If even the smallest pushes are too large, updates are spaced
 * by the time that their λ/r pushes need, and the staleness law then requests a lower λ.
 *
 * <p>D is the median over {@value #WINDOW} pushes. The estimate rises at once and falls gradually,
 * because a transport accepts data instantly until its buffers are full. A proposal of this
 * project. Used by one thread.
 */
public final class LinkBudget {
  static final double MOST_LOAD = 0.85;
  static final int WINDOW = 5;

  /** Decay factor of the estimate of D per faster window. */
  private static final double MEMORY = 0.98;

  /** Time constant of that decay when pushes are rare. */
  private static final double MEMORY_SECONDS = 5;

  private static final int REPAIR_PUSHES = 32;

  /** Burst size: updates allowed back to back, as a random clock produces them. */
  private static final int BURST_UPDATES = 8;

  /** Cap on the gap between updates, so that a dead link does not stop training. */
  private static final double LONGEST_GAP_NS = 10e9;

  private static final double NS_PER_SECOND = 1e9;

  private final int[] words;
  private final double[] window = new double[WINDOW];
  private int measured;
  private double nsPerWord;
  private int choice;

  /** Mean excess over the chosen push size, caused by the whole models sent after losses. */
  private double repairWords;

  private long paidNs = Long.MIN_VALUE;

  /**
   * @param words the available push sizes in 32-bit words, largest first
   */
  public LinkBudget(int[] words) {
    this.words = words.clone();
  }

  /** Returns the index of the push size in use. */
  public int choice() {
    return choice;
  }

  /**
   * Records a sent push and adapts the push size.
   *
   * @param gossipRate the requested λ, in pushes per second
   * @param isJammed whether the send queue is full, in which case there is no time to wait for a
   *     whole window
   */
  public void onSent(int sentWords, long tookNs, double gossipRate, boolean isJammed) {
    repairWords += (Math.max(0, sentWords - words[choice]) - repairWords) / REPAIR_PUSHES;
    window[measured++] = (double) tookNs / sentWords;
    if (measured < WINDOW && (!isJammed || isSmallest())) {
      return;
    }
    Arrays.sort(window, 0, measured);
    double median = window[measured / 2];
    measured = 0;
    nsPerWord =
        Math.max(
            median,
            Math.min(MEMORY, StrictMath.exp(-WINDOW / gossipRate / MEMORY_SECONDS)) * nsPerWord);
    double loadPerWord = gossipRate * nsPerWord / NS_PER_SECOND;
    while (!isSmallest() && loadPerWord * (words[choice] + repairWords) > MOST_LOAD) {
      choice++;
    }
    if (choice > 0 && loadPerWord * (words[choice - 1] + repairWords) < MOST_LOAD / 2) {
      choice--;
    }
  }

  /**
   * Charges an update to the budget.
   *
   * @param pushesPerUpdate λ/r
   * @return the earliest time of the next update; at most {@code nowNs} if the link has room
   */
  public long onUpdate(double pushesPerUpdate, long nowNs) {
    if (!isSmallest()) {
      return nowNs;
    }
    long gapNs =
        (long)
            Math.min(
                LONGEST_GAP_NS,
                pushesPerUpdate * (words[choice] + repairWords) * nsPerWord / MOST_LOAD);
    paidNs = Math.max(paidNs, nowNs - BURST_UPDATES * gapNs) + gapNs;
    return paidNs;
  }

  private boolean isSmallest() {
    return choice == words.length - 1;
  }
}
