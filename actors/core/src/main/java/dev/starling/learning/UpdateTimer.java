package dev.starling.learning;

import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Wake;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * Decides when a learner's next mini-batch runs. An update is due at the time of the {@link
 * UpdateClock}, unless the learner waits
 *
 * <ul>
 *   <li>for a back-pressured push, until the push is sent or {@link #MAX_HOLD_NS} has passed;
 *   <li>for stragglers, as the {@link StalenessBound} decides;
 *   <li>for the link's bandwidth or the pace of the node's plan. No event ends this wait early.
 * </ul>
 *
 * <p>The first two apply only to a free-running learner, except that a paced one may wait for
 * stragglers in a short run. Its schedule then moves by that wait. Used by one thread.
 */
final class UpdateTimer {
  /**
   * Longest time that a free-running learner waits for a back-pressured push. Training and gossip
   * share the CPU, so a learner that kept training while its pushes are blocked would take the CPU
   * time that the receivers need to drain them. The wait is bounded so that a dead peer blocks
   * nobody.
   */
  static final long MAX_HOLD_NS = 20_000_000;

  /** Updates that may follow each other at once under a plan's pace, after a late start. */
  private static final int BURST_UPDATES = 2;

  private static final double NS_PER_SECOND = 1e9;

  private final UpdateClock clock;
  private final StalenessBound bound;
  private final LearnerCounters counters;

  private long wakeAtNs;

  /** Earliest time at which the link and the pace allow the next update. */
  private long earliestNs = Long.MIN_VALUE;

  /** Shortest mean time between updates that the node's plan allows; 0 for no limit. */
  private long gapNs;

  /** The time up to which the updates so far have used the plan's pace. */
  private long pacedUntilNs = Long.MIN_VALUE;

  /** When the update of a paced learner that waits for stragglers would have been due. */
  private long scheduledNs;

  private boolean skipsBacklog;
  private boolean awaitsPush;
  private boolean awaitsStragglers;

  UpdateTimer(UpdateClock clock, StalenessBound bound, LearnerCounters counters) {
    this.clock = clock;
    this.bound = bound;
    this.counters = counters;
  }

  boolean isPaced() {
    return clock.isPaced();
  }

  /** Applies the plan's pace and lead, from the next update on. */
  void follow(GossipPlan plan) {
    gapNs = (long) (NS_PER_SECOND / plan.maxRate());
    skipsBacklog = plan.skipsBacklog();
    bound.follow(plan);
  }

  /** Starts the update clock at {@code nowNs}. */
  void begin(long nowNs, LearnerEffects effects) {
    clock.start(nowNs);
    wake(clock.next(nowNs), effects);
  }

  /** Schedules the mini-batch that was due next when the state was saved. */
  void resume(long nowNs, LearnerEffects effects) {
    wake(Math.max(nowNs, wakeAtNs), effects);
  }

  void onOwnUpdate(long nowNs, LearnerEffects effects) {
    bound.onOwnUpdate();
    if (clock.isPaced()) {
      effects.record(LearnerEffects.Measure.UPDATE_LATENESS_NS, (double) clock.latenessNs(nowNs));
    }
  }

  /**
   * Schedules the next update, no earlier than {@code allowedNs}.
   *
   * @param isPushBlocked whether there is a back-pressured push to wait for
   */
  void next(boolean isPushBlocked, long allowedNs, long nowNs, LearnerEffects effects) {
    awaitsPush = isPushBlocked && !clock.isPaced();
    awaitsStragglers = isAhead();
    if (skipsBacklog) {
      clock.skipBacklog(nowNs);
    }
    long dueNs = dueNs(nowNs);
    long notBeforeNs = gapNs == 0 ? allowedNs : Math.max(allowedNs, pace(nowNs));
    earliestNs = notBeforeNs > nowNs ? notBeforeNs : Long.MIN_VALUE;
    if (earliestNs > dueNs) {
      counters.increment(LearnerCounter.UPDATES_SLOWED);
      clock.start(earliestNs);
    }
    wake(dueNs, effects);
  }

  /** Ends the wait for a back-pressured push. */
  void onPushSent(long nowNs, LearnerEffects effects) {
    if (awaitsPush) {
      awaitsPush = false;
      if (!awaitsStragglers) {
        wake(nowNs, effects);
      }
    }
  }

  boolean awaitsSilentPeers() {
    return awaitsStragglers && bound.arePeersSilent();
  }

  /** Ends the wait for stragglers if a newly mixed model shows that they have caught up. */
  void onVersionsAdvanced(long nowNs, LearnerEffects effects) {
    bound.onPush();
    if (awaitsStragglers && !isAhead()) {
      awaitsStragglers = false;
      if (clock.isPaced()) {
        wake(postpone(nowNs), effects);
      } else if (!awaitsPush) {
        wake(nowNs, effects);
      }
    }
  }

  void onMove(long nowNs, LearnerEffects effects) {
    bound.onMove();
    onVersionsAdvanced(nowNs, effects);
  }

  void onPeersChanged() {
    bound.onPeersChanged();
  }

  /** Forgets the waits for a push and for stragglers, so that their end schedules nothing. */
  void stopWaiting() {
    awaitsPush = false;
    awaitsStragglers = false;
  }

  /**
   * Schedules the next mini-batch at {@code dueNs}, or as soon after as the link and the pace
   * allow.
   */
  void wake(long dueNs, LearnerEffects effects) {
    wakeAtNs = Math.max(dueNs, earliestNs);
    effects.wakeAt(Wake.STEP, wakeAtNs);
  }

  /** Prefetches the fields that every input reads; see {@link LearnerPrefetcher}. */
  long prefetch() {
    return awaitsPush ? 1 : 0;
  }

  /** Prefetches the additional fields that a step reads. */
  long prefetchClock() {
    return clock.prefetch() + (bound.isEnabled() ? 1 : 0);
  }

  long wakeAtNs() {
    return wakeAtNs;
  }

  /** Saves the clock; the state's format has {@link #wakeAtNs()} at an earlier position. */
  void save(StateWriter out, long nowNs) {
    clock.save(out, nowNs);
  }

  void restore(StateReader in, long savedWakeAtNs, long nowNs) {
    wakeAtNs = savedWakeAtNs;
    clock.restore(in, nowNs);
  }

  private long dueNs(long nowNs) {
    if (awaitsPush) {
      return nowNs + MAX_HOLD_NS;
    }
    if (awaitsStragglers && clock.isPaced()) {
      scheduledNs = Math.max(nowNs, clock.next(nowNs));
      return postpone(scheduledNs + bound.shortRunWaitNs());
    }
    return awaitsStragglers ? nowNs + bound.waitNs() : clock.next(nowNs);
  }

  private boolean isAhead() {
    return clock.isPaced() ? bound.isAheadInShortRun() : bound.isExceeded();
  }

  /** Moves a paced learner's next update to {@code untilNs}, if later, and returns its time. */
  private long postpone(long untilNs) {
    long dueNs = Math.max(scheduledNs, untilNs);
    clock.start(dueNs);
    return dueNs;
  }

  /** Charges one update to the pace, a token bucket, and returns when the next one may start. */
  private long pace(long nowNs) {
    pacedUntilNs = Math.max(pacedUntilNs, nowNs - BURST_UPDATES * gapNs) + gapNs;
    return pacedUntilNs;
  }
}
