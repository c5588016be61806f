package dev.starling.gossiprate;

import java.util.Arrays;

/**
 * Fits a learner's gossip into its link: first by smaller pushes, then by fewer updates. With D the
 * time that the link takes for a push, gossip at the rate λ has the load
 *
 * <pre>  ρ = λ·D</pre>
 *
 * <p>Above {@value #MOST_LOAD} pushes get as much smaller as it takes; they get larger again where
 * that would give half of it. Where the smallest are too large, updates are kept apart by the time
 * that their λ/r pushes need, and the law then asks for less.
 *
 * <p>D is the median over {@value #WINDOW} pushes. A slower link is believed at once and a faster
 * one by and by, since a transport takes all at once until its buffers are full. A proposal of this
 * project. Used by one thread.
 */
public final class LinkBudget {
  static final double MOST_LOAD = 0.85;
  static final int WINDOW = 5;

  /** What is left of an estimate after a window that was faster. */
  private static final double MEMORY = 0.98;

  /** Where pushes are rare, it falls to 1/e in this time. */
  private static final double MEMORY_SECONDS = 5;

  private static final int REPAIR_PUSHES = 32;

  /** Updates that may follow each other at once, as those of a random clock do. */
  private static final int BURST_UPDATES = 8;

  /** A link that is down stops nobody for good. */
  private static final double LONGEST_GAP_NS = 10e9;

  private static final double NS_PER_SECOND = 1e9;

  private final int[] words;
  private final double[] window = new double[WINDOW];
  private int measured;
  private double nsPerWord;
  private int choice;

  /** By how much pushes are larger than chosen, in the mean: whole models follow losses. */
  private double repairWords;

  private long paidNs = Long.MIN_VALUE;

  /**
   * @param words of the pushes to choose from, the largest first
   */
  public LinkBudget(int[] words) {
    this.words = words.clone();
  }

  /** Which of them is sent now. */
  public int choice() {
    return choice;
  }

  /**
   * The link has taken a push.
   *
   * @param gossipRate λ in pushes per second, as asked for
   * @param isJammed whether as many pushes wait as may; there is no time for a whole window then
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
   * An update is made.
   *
   * @param pushesPerUpdate λ/r
   * @return when the next may be made; at most {@code nowNs} where the link has room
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
