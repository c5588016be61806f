package dev.starling.cluster.lane;

/** The source of the model with which a learner resumed after a failure or a migration. */
public enum ModelOrigin {
  /** The learner's newest readable checkpoint. */
  CHECKPOINT,
  /** The learner's state when it left its previous node gracefully. */
  HANDED_OVER,
  /** The mean of the first models that peers pushed to the learner. */
  PUSH,
  /** A newly initialized model, because no peer pushed one in time. */
  FRESH
}
