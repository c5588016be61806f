package dev.starling.ops.bench.simulation;

import dev.starling.ops.bench.comparison.LoopContender;
import java.util.SplittableRandom;

/**
 * Upper bound for the version engine: draws a sender and a receiver uniformly and merges their rows
 * of one-byte counters by element-wise maximum. Has no time, clocks, graph or measurements. If the
 * rows exceed the cache, they are prefetched a few pushes ahead to hide the cache misses.
 */
final class BareGossip extends LoopContender {
  private static final int BLOCK = 32;
  private static final int BLOCKS_PER_CALL = 300;
  private static final int CACHE_LINE = 8;
  private static final int WORDS_IN_CACHE = 1 << 17;
  private static final long TOPS = 0x8080808080808080L;

  /** Words between the header of a large array and the next cache-line boundary. */
  private static final int ALIGNED = 6;

  private final int learners;
  private final int width;
  private final boolean touches;
  private final long[] rows;
  private final int[] sources = new int[BLOCK];
  private final int[] targets = new int[BLOCK];

  /** SplitMix64, the generator that Starling's side uses too. */
  private final SplittableRandom random = new SplittableRandom(1);

  private long touched;

  BareGossip(int learners, int origins) {
    super(BARE);
    this.learners = learners;
    width = origins / Long.BYTES;
    rows = new long[ALIGNED + learners * width];

    touches = rows.length > WORDS_IN_CACHE;
  }

  @Override
  protected double runBatch() {
    for (int block = 0; block < BLOCKS_PER_CALL; block++) {
      draw();
      for (int i = 0; i < BLOCK; i++) {
        push(ALIGNED + sources[i] * width, ALIGNED + targets[i] * width);
      }
    }
    if (touched != 0) {
      throw new IllegalStateException("rows of zeros do not add up to " + touched);
    }
    return (double) BLOCKS_PER_CALL * BLOCK;
  }

  private void draw() {
    long read = 0;
    for (int i = 0; i < BLOCK; i++) {
      long bits = random.nextLong();
      sources[i] = (int) (((bits >>> 32) * learners) >>> 32);
      targets[i] = (int) (((bits & 0xFFFFFFFFL) * learners) >>> 32);
    }
    for (int i = 0; touches && i < BLOCK; i++) {
      for (int c = ALIGNED; c < ALIGNED + width; c += CACHE_LINE) {
        read += rows[sources[i] * width + c] + rows[targets[i] * width + c];
      }
    }
    touched += read;
  }

  private void push(int source, int target) {
    for (int c = 0; c < width; c++) {
      long ahead = (rows[source + c] | TOPS) - rows[target + c];
      long unborrowed = ahead & TOPS;
      rows[target + c] += ahead & (unborrowed - (unborrowed >>> (Byte.SIZE - 1)));
    }
  }
}
