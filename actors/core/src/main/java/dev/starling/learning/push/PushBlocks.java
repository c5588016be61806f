package dev.starling.learning.push;

import java.util.Arrays;

/**
 * An object pool for the state of incoming pushes, shared by the learners of one thread. A learner
 * takes a block when a push begins and returns it when the push ends. The pool is LIFO, so when
 * pushes arrive in one piece, as in virtual time, thousands of learners reuse one cached block
 * instead of each missing the cache on its own. The pool never exceeds the peak number of
 * concurrent pushes, which each learner bounds. The learners' shapes may differ. Used by one
 * thread.
 */
public final class PushBlocks {
  private static final int FIRST_CAPACITY = 16;

  private IncomingPush[] spares = new IncomingPush[FIRST_CAPACITY];
  private int count;

  IncomingPush take() {
    return count == 0 ? new IncomingPush() : spares[--count];
  }

  void giveBack(IncomingPush block) {
    if (count == spares.length) {
      spares = Arrays.copyOf(spares, 2 * count);
    }
    spares[count++] = block;
  }
}
