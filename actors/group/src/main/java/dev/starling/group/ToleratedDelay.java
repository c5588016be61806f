package dev.starling.group;

import dev.starling.learning.external.ModelShape;
import java.util.concurrent.TimeUnit;

/**
 * Decides how long a member's node and media driver may sleep between two polls. Waking up is most
 * of their cost, and a member that exchanges rarely gains nothing from prompt polls. At the default
 * gossip rate no delay is tolerated, nor with {@code max_lead} or {@code equal_weight}, and little
 * for a large model with short steps. Used by one thread.
 */
final class ToleratedDelay {
  /** Well below the intervals of the heartbeats, which are 100 ms for Aeron and for the trainer. */
  static final long MAX_NS = TimeUnit.MILLISECONDS.toNanos(32);

  /**
   * An exchange waits for about eight polls, each half a delay, and may use a quarter of the slack.
   */
  private static final int DELAYS_PER_SLACK = 16;

  /** Capacity of the smallest flow-control window. A longer fragment needs several polls. */
  private static final int VALUES_PER_POLL = 1 << 15;

  private final double delaySteps;
  private long steppedNs;
  private long delayNs;

  ToleratedDelay(MemberSettings settings, ModelShape shape, long nowNs) {
    double staleness = Math.max(settings.stalenessTarget(), 1 / settings.pushesPerStep());
    double slackSteps = Math.max(0, staleness - MemberSettings.DEFAULT_STALENESS_TARGET);
    double polls = Math.max(1, (double) shape.mixedLength() / shape.fragments() / VALUES_PER_POLL);
    // A trainer at its lead waits for the node, and the drift correction is due at every step.
    boolean isUrgent = settings.maxLead() > 0 || settings.isEqualWeight();
    delaySteps = isUrgent ? 0 : slackSteps / DELAYS_PER_SLACK / polls;
    steppedNs = nowNs;
  }

  /** Records the trainer's steps since the last call. */
  void onSteps(long steps, long nowNs) {
    if (steps > 0) {
      delayNs =
          Math.min(MAX_NS, (long) (delaySteps * (double) (nowNs - steppedNs) / (double) steps));
      steppedNs = nowNs;
    }
  }

  long delayNs() {
    return delayNs;
  }
}
