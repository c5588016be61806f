package dev.starling.learning.external;

import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import java.lang.invoke.VarHandle;

/**
 * The node's side of the two inboxes. For each block an inbox holds a mean M and a weight W, such
 * that θ ← (1 − W)·θ + W·M equals mixing its pushes in turn. A block θ′ of weight w does
 *
 * <pre>  W ← 1 − (1 − W)(1 − w),   M ← M + (w/W)(θ′ − M)</pre>
 *
 * <p>Weights are per block, so a push that takes seconds is applied piece by piece while it is
 * fresh. The node fills the inbox that the trainer names as active, and the trainer locks only the
 * other one. Used by the node's thread.
 */
final class Inbox {
  private static final int NONE = -1;

  /** The active inbox is locked only if the trainer has switched since the word was read. */
  private static final int MAX_LOCK_TRIES = 8;

  private final SharedModel shared;
  private final Listener listener;

  /** By inbox, whether it was filled when last seen. */
  private final boolean[] wasFilled = new boolean[2];

  private int locked = NONE;

  /** Learns that the trainer has applied an inbox. */
  interface Listener {
    void onApplied(int box);
  }

  Inbox(SharedModel shared, Listener listener) {
    this.shared = shared;
    this.listener = listener;
    wasFilled[0] = shared.isFilled(0);
    wasFilled[1] = shared.isFilled(1);
  }

  /**
   * Adds one block, and keeps the inbox locked until {@link #release}.
   *
   * @param weight w in (0, 1]
   * @return the inbox that took the block; −1 if none could be locked
   */
  int add(int block, ParameterView values, float weight) {
    if (locked != shared.activeBox() && !lockActive()) {
      return NONE;
    }
    ParameterVector mean = shared.inboxes().get(locked);
    ParameterVector weights = shared.weights().get(locked);
    float before = weights.get(block);
    float total = 1 - (1 - before) * (1 - weight);
    // If the node is killed in the middle of the block, the trainer must ignore that block.
    weights.set(block, 0);
    VarHandle.storeStoreFence();
    if (before == 0 || weight == 1) {
      mean.copyFrom(block * SharedModel.BLOCK_LENGTH, values);
    } else {
      Kernels.mix(mean, block * SharedModel.BLOCK_LENGTH, values, weight / total);
    }
    VarHandle.storeStoreFence();
    weights.set(block, total);
    return locked;
  }

  /** Unlocks the inbox, and reports those that the trainer has applied. */
  void release() {
    if (locked != NONE) {
      shared.locks().unlock(locked);
      locked = NONE;
    }
    noteApplied(0);
    noteApplied(1);
  }

  /** Whether the trainer had applied everything at the last {@link #release}. */
  boolean isEmpty() {
    return !wasFilled[0] && !wasFilled[1];
  }

  private boolean lockActive() {
    release();
    for (int tries = 0; tries < MAX_LOCK_TRIES; tries++) {
      int box = shared.activeBox();
      if (shared.locks().tryLock(box)) {
        locked = box;
        noteApplied(box);
        if (!wasFilled[box]) {
          shared.weights().get(box).fill(0);
          shared.set(HeaderWord.filled(box), 1);
          wasFilled[box] = true;
        }
        return true;
      }
    }
    return false;
  }

  private void noteApplied(int box) {
    if (wasFilled[box] && !shared.isFilled(box)) {
      wasFilled[box] = false;
      listener.onApplied(box);
    }
  }
}
