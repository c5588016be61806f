package dev.starling.learning.message;

/** The two independent timers of a learner. */
public enum Wake {
  /** The next mini-batch is due. */
  STEP,
  /** The next push is due. */
  GOSSIP
}
