package dev.starling.cluster.messages;

/** The cause of a run's failure, as far as the submitter's exit code depends on it. */
public enum FaultKind {
  OTHER,
  /** The data are unreadable or unsuitable. */
  DATA,
  /** A node's Java heap is too small, and the message suggests a size. */
  HEAP
}
