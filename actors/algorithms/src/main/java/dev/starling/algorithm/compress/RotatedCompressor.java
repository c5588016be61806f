package dev.starling.algorithm.compress;

import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * Unbiased low-bit quantizer. A random rotation R makes the values of any block nearly Gaussian;
 * each value is then rounded to one of 2^bits uniform levels:
 *
 * <pre>  y = R·x,   q = round(y),   C(x) = Rᵀ·q·‖y‖² / ⟨y, q⟩</pre>
 *
 * <p>The scale makes ⟨C(x), x⟩ = ‖x‖², so copies maintained by this compressor do not lag, as they
 * do with the other compressors. The squared error is 0.57, 0.135, 0.039 and 0.012 of ‖x‖² with 1
 * to 4 bits. R is a randomized Hadamard transform whose signs come from the shared seed. Based on
 * Vargaftik et al., "DRIVE" and "EDEN", which use non-uniform levels.
 */
final class RotatedCompressor implements Compressor {
  static final int MOST_BITS = 4;

  private static final int BLOCK = 256;

  /**
   * Optimal step of a uniform quantizer for a Gaussian, in standard deviations, indexed by bit
   * width (Max, 1960).
   */
  private static final float[] SPACING = {Float.NaN, 1.596f, 0.9957f, 0.586f, 0.3352f};

  private final int bits;
  private final int highest;

  RotatedCompressor(int bits) {
    this.bits = bits;
    highest = (1 << bits) - 1;
  }

  @Override
  public int words(int values) {
    return (values + BLOCK - 1) / BLOCK * (1 + bits * BLOCK / Integer.SIZE);
  }

  @Override
  public double boldness() {
    return bits == 1 ? 0.25 : 1;
  }

  @Override
  public void pack(float[] values, int draw, int[] words, int at) {
    RandomStream signs = RandomStream.named(draw, "rotation", values.length);
    float[] block = new float[BLOCK];
    Arrays.fill(words, at, at + words(values.length), 0);
    for (int from = 0; from < values.length; from += BLOCK) {
      int count = Math.min(BLOCK, values.length - from);
      System.arraycopy(values, from, block, 0, count);
      Arrays.fill(block, count, BLOCK, 0);
      flip(block, signs);
      hadamard(block);
      round(block, words, at + words(from));
    }
  }

  @Override
  public void unpack(int[] words, int at, int draw, float[] values) {
    RandomStream signs = RandomStream.named(draw, "rotation", values.length);
    float[] block = new float[BLOCK];
    for (int from = 0; from < values.length; from += BLOCK) {
      int first = at + words(from);
      Arrays.fill(block, -highest / 2f);
      for (int bit = 0; bit < bits; bit++) {
        for (int i = 0; i < BLOCK; i++) {
          block[i] += (words[wordOf(first, bit, i)] >>> i & 1) << bit;
        }
      }
      hadamard(block);
      flip(block, signs);
      float scale = Float.intBitsToFloat(words[first]) / BLOCK;
      for (int i = 0; i < Math.min(BLOCK, values.length - from); i++) {
        values[from + i] += scale * block[i];
      }
    }
  }

  private void round(float[] block, int[] words, int first) {
    double squares = 0;
    for (float value : block) {
      squares += (double) value * value;
    }
    if (squares == 0) {
      return;
    }
    double perUnit = 1 / (SPACING[bits] * Math.sqrt(squares / BLOCK));
    double along = 0;
    for (int i = 0; i < BLOCK; i++) {
      int level = Math.max(0, Math.min(highest, (int) (block[i] * perUnit + (highest + 1) / 2.0)));
      along += block[i] * (level - highest / 2.0);
      for (int bit = 0; bit < bits; bit++) {
        words[wordOf(first, bit, i)] |= (level >> bit & 1) << i;
      }
    }
    words[first] = Float.floatToRawIntBits((float) (squares / along));
  }

  /**
   * Returns the index of the word that holds a bit. A block is stored as its scale followed by its
   * bit planes, lowest first.
   */
  private static int wordOf(int first, int bit, int index) {
    return first + 1 + (bit * BLOCK + index) / Integer.SIZE;
  }

  private static void flip(float[] block, RandomStream signs) {
    for (int from = 0; from < BLOCK; from += Long.SIZE) {
      long drawn = signs.nextLong();
      for (int i = 0; i < Long.SIZE; i++) {
        block[from + i] *= 1 - 2 * (int) (drawn >>> i & 1);
      }
    }
  }

  /**
   * Applies the unnormalized fast Walsh-Hadamard transform, two of its eight passes at a time.
   * Applying it twice multiplies by the block length.
   */
  private static void hadamard(float[] block) {
    for (int gap = 1; gap < BLOCK; gap *= 4) {
      for (int group = 0; group < BLOCK / 4; group++) {
        int i = 4 * (group & -gap) + (group & (gap - 1));
        float lowSum = block[i] + block[i + gap];
        float lowDifference = block[i] - block[i + gap];
        float highSum = block[i + 2 * gap] + block[i + 3 * gap];
        float highDifference = block[i + 2 * gap] - block[i + 3 * gap];
        block[i] = lowSum + highSum;
        block[i + gap] = lowDifference + highDifference;
        block[i + 2 * gap] = lowSum - highSum;
        block[i + 3 * gap] = lowDifference - highDifference;
      }
    }
  }
}
