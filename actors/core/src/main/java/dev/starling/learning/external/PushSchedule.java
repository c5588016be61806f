package dev.starling.learning.external;

import dev.starling.random.RandomStream;

/**
 * The gossip clock of an external learner, which ticks in steps and not in seconds: a token bucket
 * that each step fills by the push rate. Pushes therefore leave right after a step, when θ is
 * newest, and a trainer that hangs does not spread its old model. θ changes only in a step, so no
 * peer gets two pushes between two steps. Tokens that a slow link cannot use expire, which lowers
 * the push rate to what the link carries. Sets of slots are bit masks. Used by one thread.
 */
public final class PushSchedule {
  private final double pushesPerStep;
  private final RandomStream random;
  private double tokens;
  private long served;

  public PushSchedule(double pushesPerStep, RandomStream random) {
    this.pushesPerStep = pushesPerStep;
    this.random = random;
  }

  public void onSteps(long steps) {
    if (steps > 0) {
      // The fraction is kept, so that a rate such as 0.3 is met exactly.
      double filled = tokens + (double) steps * pushesPerStep;
      tokens = Math.min(Math.floor(filled), Math.ceil(pushesPerStep)) + filled % 1;
      served = 0;
    }
  }

  /** Drops the pushes that are due; the next step earns new ones. */
  public void expire() {
    tokens %= 1;
  }

  /**
   * Draws the target of the next push uniformly.
   *
   * @param ready the slots that could take a push now
   * @return −1 if no push is due
   */
  public int next(long ready) {
    long candidates = ready & ~served;
    if (tokens < 1 || candidates == 0) {
      return -1;
    }
    for (int skip = random.nextInt(Long.bitCount(candidates)); skip > 0; skip--) {
      candidates &= candidates - 1;
    }
    tokens--;
    served |= Long.lowestOneBit(candidates);
    return Long.numberOfTrailingZeros(candidates);
  }
}
