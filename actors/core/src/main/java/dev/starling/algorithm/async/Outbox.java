package dev.starling.algorithm.async;

/** Where a learner on its own clock leaves word of what is to be sent. */
public interface Outbox {
  /**
   * {@code target} is to get a message of {@code kind}, which is written as it leaves. On a slow
   * link one that is asked for again before it has left goes once. For one who is gone nothing is
   * sent.
   */
  void add(int target, int kind);

  /** Nothing is sent of what was added and still waits. */
  void discard();
}
