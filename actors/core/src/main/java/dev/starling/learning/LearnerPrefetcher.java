package dev.starling.learning;

import dev.starling.learning.message.LearnerCounter;

/**
 * Software prefetcher that loads learners into the CPU cache shortly before their inputs. Thousands
 * of learners do not fit in the cache, and an input chases pointers through some twenty dependent
 * cache misses. Reading a dozen learners at once, level by level, overlaps those misses. Java has
 * no prefetch instruction, so the memory is simply read.
 *
 * <p>Prefetching changes no state, so a wrong guess or an omitted component costs only time.
 * Components take part through methods named {@code prefetch…}, which read one field in each cache
 * line that an input needs. They return a meaningless sum that keeps the compiler from eliminating
 * the reads. Used by the learners' thread.
 */
public final class LearnerPrefetcher {
  @SuppressWarnings("UnusedVariable")
  private long sum;

  /** Prefetches the first {@code count} of {@code learners} for a training step. */
  public void ofSteps(Learner[] learners, int count) {
    long read = ofHeads(learners, count);
    for (int i = 0; i < count; i++) {
      read += ofAnyInput(learners[i]) + learners[i].updates().prefetchTraining();
    }
    for (int i = 0; i < count; i++) {
      read += learners[i].parameters().prefetch() + learners[i].updates().prefetchSamples();
    }
    sum += read;
  }

  /**
   * Prefetches the first {@code count} of {@code learners} for a gossip tick.
   *
   * @param peers receives each learner's most likely push target; −1 if unknown
   */
  public void ofTicks(Learner[] learners, int count, int[] peers) {
    long read = ofHeads(learners, count);
    for (int i = 0; i < count; i++) {
      Learner learner = learners[i];
      read += ofAnyInput(learner) + learner.gossip().prefetchClock() + learner.peers().prefetch();
    }
    for (int i = 0; i < count; i++) {
      read += ofModel(learners[i]);
      peers[i] = learners[i].peers().likelyDraw();
    }
    sum += read;
  }

  /** Prefetches the first {@code count} of {@code learners} for an incoming push. */
  public void ofPushes(Learner[] learners, int count) {
    long read = ofHeads(learners, count);
    for (int i = 0; i < count; i++) {
      read += ofAnyInput(learners[i]) + learners[i].protocol().prefetchIncoming();
    }
    for (int i = 0; i < count; i++) {
      read += ofModel(learners[i]) + learners[i].protocol().prefetchSources();
    }
    sum += read;
  }

  private static long ofHeads(Learner[] learners, int count) {
    long read = 0;
    for (int i = 0; i < count; i++) {
      read += learners[i].id() + learners[i].state().ordinal();
    }
    return read;
  }

  private static long ofAnyInput(Learner learner) {
    return learner.counters().get(LearnerCounter.STEPS)
        + learner.counters().get(LearnerCounter.PUSHES_ABANDONED)
        + learner.counters().get(LearnerCounter.FRAMES_MIXED)
        + learner.versions().own()
        + learner.versions().count()
        + learner.parameters().length()
        + (learner.isKnownSane() ? 1 : 0)
        + learner.updates().prefetch()
        + learner.gossip().prefetch()
        + learner.rates().prefetch()
        + learner.protocol().prefetch();
  }

  private static long ofModel(Learner learner) {
    return learner.parameters().prefetch() + learner.versions().prefetch();
  }
}
