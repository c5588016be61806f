package dev.starling.learning;

/** The lifecycle state of a learner. */
public enum LearnerState {
  /** The learner has its model and mixes what it receives, but its clocks have not started. */
  CREATED,
  /** The learner trains, pushes and mixes. */
  RUNNING,
  /** The learner has made all its updates, and keeps pushing and mixing. */
  FINISHED,
  /** The model has diverged: the learner neither trains nor pushes until a push replaces it. */
  QUARANTINED,
  /**
   * The learner has restarted without a model, and waits a bounded time for a complete one from a
   * peer.
   */
  AWAITING_MODEL,
  /** The clocks are stopped and the model no longer changes. */
  STOPPED,
  /** The learner's memory is freed. */
  CLOSED;

  /** Whether the learner pushes. */
  public boolean isActive() {
    return this == RUNNING || this == FINISHED;
  }
}
