package dev.starling.sim;

import dev.starling.learning.Learner;
import dev.starling.learning.LearnerPrefetcher;
import dev.starling.learning.message.Wake;
import dev.starling.run.DeadlineQueue;

/**
 * Has a {@link LearnerPrefetcher} prefetch the learners that wake next, and the peers to which they
 * will push. The lookahead adapts to about {@value #WANTED} wakes: fewer would overlap too few
 * cache misses, and more would evict each other. Affects only the speed of a run. Used by one
 * thread.
 */
final class PrefetchScheduler {
  /** Fewer learners stay in the cache anyway, so prefetching would only add work. */
  static final int LEAST_LEARNERS = 1_500;

  private static final int WANTED = 20;
  private static final int MOST = 4 * WANTED;

  /** The lookahead grows or shrinks by 1/PARTS at a time. */
  private static final int PARTS = 8;

  private final VirtualSlot[] learnerSlots;
  private final DeadlineQueue wakes;
  private final boolean pushesArriveAtOnce;
  private final LearnerPrefetcher read = new LearnerPrefetcher();
  private final int[] slots = new int[MOST];
  private final int[] stepping = new int[MOST];
  private final int[] ticking = new int[MOST];
  private final int[] peers = new int[MOST];
  private final Learner[] learners = new Learner[MOST];

  private long seenUntilNs;
  private long spanNs;

  /** Only keeps the compiler from dropping the reads. */
  @SuppressWarnings("UnusedVariable")
  private long sum;

  PrefetchScheduler(VirtualSlot[] learnerSlots, DeadlineQueue wakes, boolean pushesArriveAtOnce) {
    this.learnerSlots = learnerSlots;
    this.wakes = wakes;
    this.pushesArriveAtOnce = pushesArriveAtOnce;
    seenUntilNs = learnerSlots.length < LEAST_LEARNERS ? Long.MAX_VALUE : Long.MIN_VALUE;
  }

  /** Prefetches if the lookahead is used up; call while the next wake is still in the queue. */
  void beforeWake(long nowNs) {
    if (nowNs > seenUntilNs) {
      seenUntilNs = nowNs + spanNs;
      int found = wakes.dueUntil(seenUntilNs, slots);
      spanNs += found < WANTED ? spanNs / PARTS + 1 : -spanNs / PARTS;
      prefetch(found);
    }
  }

  private void prefetch(int found) {
    int steps = 0;
    int ticks = 0;
    for (int i = 0; i < found; i++) {
      // Branch-free partition: a branch would be mispredicted for every other wake.
      stepping[steps] = VirtualCluster.learnerOf(slots[i]);
      ticking[ticks] = stepping[steps];
      ticks += Integer.signum(slots[i] ^ VirtualCluster.slot(stepping[steps], Wake.STEP));
      steps = i + 1 - ticks;
    }
    read.ofSteps(learners, gather(stepping, steps));
    int pushing = gather(ticking, ticks);
    read.ofTicks(learners, pushing, peers);
    if (pushesArriveAtOnce) {
      read.ofPushes(learners, gather(peers, pushing));
    }
  }

  /** Puts the live learners among {@code ids} into {@link #learners}, and returns their number. */
  private int gather(int[] ids, int count) {
    int presentCount = 0;
    long touched = 0;
    for (int i = 0; i < count; i++) {
      if (ids[i] >= 0 && !learnerSlots[ids[i]].isAbsent()) {
        touched += learnerSlots[ids[i]].prefetch();
        learners[presentCount++] = learnerSlots[ids[i]].learner();
      }
    }
    sum += touched;
    return presentCount;
  }
}
