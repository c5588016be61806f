package dev.starling.learning;

/**
 * Brings learners into the processor's cache, shortly before their inputs. Thousands of them lie in
 * far memory, and an input finds each part only through the one before it: it waits some twenty
 * times, one after the other. Read for a dozen learners at once, and level by level, the waits
 * overlap. Java has no other way to ask for memory than to read it.
 *
 * <p>It changes nothing, so a wrong guess costs time alone, as does a part that is left out. The
 * parts help by methods named {@code prefetch…}: they read a field in each line of the cache that
 * an input needs, and return a sum that means nothing, but keeps the compiler from dropping the
 * reads. Used by the learners' thread.
 */
public final class LearnerPrefetcher {
  @SuppressWarnings("UnusedVariable")
  private long sum;

  /** The first {@code count} of {@code learners} are about to make a step. */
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
   * They are about to push.
   *
   * @param peers receives for each to whom it most likely will; −1 where that is not known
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

  /** A push is about to come to each. */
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
    return learner.counters().steps
        + learner.counters().framesMixed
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
