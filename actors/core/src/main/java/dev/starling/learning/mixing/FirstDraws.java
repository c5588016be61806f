package dev.starling.learning.mixing;

/**
 * A hash of the first {@value #COMPARED} draws of a random sequence, so that two runs can be
 * compared without storing their draws. Later draws are ignored, because their number depends on
 * timing in a real-time run. Values are folded in by multiply and shift, in the manner of FNV-1a.
 * Used by one thread.
 */
public final class FirstDraws {
  /** Number of draws that the hash covers. */
  public static final int COMPARED = 100;

  private static final long OFFSET_BASIS = 0xCBF29CE484222325L;
  private static final long PRIME = 0x9E3779B97F4A7C15L;

  private long hash = OFFSET_BASIS;
  private int missing = COMPARED;

  /** Covers only this share of the draws, for a sequence that is as much rarer. Call first. */
  public void coverShare(double share) {
    missing = (int) (share * COMPARED);
  }

  /** Whether all draws that the hash covers have been added. */
  public boolean isComplete() {
    return missing == 0;
  }

  public void add(long word) {
    if (!isComplete()) {
      hash = fold(hash, word);
      missing--;
    }
  }

  /** Adds one draw that consists of {@code numbers} values, starting at {@code values[from]}. */
  public void add(int[] values, int from, int numbers) {
    if (!isComplete()) {
      add(hashOf(values, from, numbers));
    }
  }

  /** Returns the order-dependent hash of the draws so far. */
  public long value() {
    return hash;
  }

  /** Returns an order-dependent hash of {@code numbers} values. */
  public static long hashOf(int[] values, int from, int numbers) {
    long all = OFFSET_BASIS;
    for (int i = from; i < from + numbers; i++) {
      all = fold(all, values[i]);
    }
    return all;
  }

  /** Returns {@code hash} extended by one word. */
  public static long fold(long hash, long word) {
    long mixed = (hash ^ word) * PRIME;
    return mixed ^ (mixed >>> 32);
  }
}
