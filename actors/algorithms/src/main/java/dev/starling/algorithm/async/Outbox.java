package dev.starling.algorithm.async;

/** The send queue of an asynchronous learner. */
public interface Outbox {
  /** Sends nothing. */
  Outbox DISCARDING =
      new Outbox() {
        @Override
        public void add(int target, int kind) {}

        @Override
        public void discard() {}
      };

  /**
   * Queues a message of {@code kind} for {@code target}; its payload is written at send time. A
   * request that is already queued, as on a slow link, is coalesced. Nothing is sent to a learner
   * that has left.
   */
  void add(int target, int kind);

  /** Drops all queued messages. */
  void discard();
}
