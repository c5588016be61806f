package dev.starling.learning.external;

import java.util.concurrent.atomic.AtomicIntegerArray;

/** One lock for each of the two inboxes. Both sides only try a lock, so neither ever waits. */
public interface InboxLocks {
  /** Takes the lock of inbox 0 or 1, unless the other side holds it. A full memory fence. */
  boolean tryLock(int box);

  void unlock(int box);

  /** Returns locks for a trainer and a node in one process. */
  static InboxLocks inProcess() {
    AtomicIntegerArray held = new AtomicIntegerArray(2);
    return new InboxLocks() {
      @Override
      public boolean tryLock(int box) {
        return held.compareAndSet(box, 0, 1);
      }

      @Override
      public void unlock(int box) {
        held.set(box, 0);
      }
    };
  }
}
