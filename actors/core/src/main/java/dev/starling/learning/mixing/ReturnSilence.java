package dev.starling.learning.mixing;

/**
 * The period after a return from a checkpoint in which a learner sends no model. Its model is
 * outdated, and its peers send it nothing until they learn of the return. If it sent at once, it
 * would pull every peer back toward the checkpoint. The learner trains meanwhile.
 *
 * <p>The silence ends with the first model received, which replaces the outdated one, or after
 * {@value #AGES} times the age of the checkpoint, at most {@value #MAX_NS} ns. The timeout serves a
 * learner that hears from no peer, for example because all have returned at once. It is
 * proportional to the age so that a resumed run, whose checkpoints are all recent, gossips at once.
 *
 * <p>Synchronous algorithms ignore the silence, because a round needs every member's model. The
 * state is not saved: each return starts a new silence. Used by one thread.
 */
public final class ReturnSilence {
  static final int AGES = 4;
  static final long MAX_NS = FirstModels.MAX_AWAIT_NS;

  private boolean isPending;
  private long untilNs;

  /**
   * Starts the silence.
   *
   * @param ageNs run time that has passed since the checkpoint was written; no silence if 0 or less
   */
  public void begin(long ageNs, long nowNs) {
    isPending = ageNs > 0;
    untilNs = nowNs + Math.min(AGES * Math.min(ageNs, MAX_NS), MAX_NS);
  }

  /** Whether the learner must send no model, and must replace its own with the next one. */
  public boolean isActive(long nowNs) {
    return isPending && nowNs - untilNs < 0;
  }

  /** Ends the silence, because a peer's model has arrived. */
  public void end() {
    isPending = false;
  }

  /** Prefetch hook for {@code LearnerPrefetcher}. */
  long prefetch() {
    return untilNs;
  }
}
