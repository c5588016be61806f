package dev.starling.cluster.coordinator;

/** The phases of a run, in order. */
enum RunPhase {
  /** Nodes load the data. */
  PREPARING,
  /** Learners are placed in their slots. The name is part of the JSON of {@code status}. */
  SEATING,
  /** Nodes open their streams. */
  CONNECTING,
  /** The clocks run. */
  RUNNING,
  /** The clocks have stopped; frames drain and models are evaluated. */
  ENDING;

  /** Returns the phase that follows when this one's condition is met. */
  RunPhase next() {
    return switch (this) {
      case PREPARING -> SEATING;
      case SEATING -> CONNECTING;
      case CONNECTING -> RUNNING;
      case RUNNING, ENDING -> ENDING;
    };
  }
}
