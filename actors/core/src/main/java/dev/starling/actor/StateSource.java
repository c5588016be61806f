package dev.starling.actor;

/** The source of a learner's initial model. */
public enum StateSource {
  /** A freshly initialised model: the learner has never run before. */
  NEW,
  /** The learner's newest readable checkpoint. */
  CHECKPOINT,
  /** The state with which the learner has just left another node. */
  HANDED_OVER,
  /** The next model received: the learner has run before but has no checkpoint. */
  NEXT_PUSH
}
