package dev.starling.algorithm.compress;

import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * Block-wise quantizer: a few bits per value and one scale per block of {@value #BLOCK} values.
 * Smaller blocks have a narrower range of values.
 */
abstract class BlockCompressor implements Compressor {
  static final int BLOCK = 256;

  private final int bits;
  private final int perWord;

  BlockCompressor(int bits) {
    this.bits = bits;
    perWord = Integer.SIZE / bits;
  }

  /** Returns the scale of a block. A block whose scale is 0 is not encoded and decodes as zeros. */
  abstract float scaleOf(float[] block, int count);

  /** Quantizes {@code value}, which has already been divided by the scale. */
  abstract int encode(float value, RandomStream random);

  /** Dequantizes {@code code}, in units of the scale. */
  abstract float decode(int code);

  @Override
  public final int words(int values) {
    int rest = values % BLOCK;
    return values / BLOCK * blockWords(BLOCK) + (rest == 0 ? 0 : blockWords(rest));
  }

  @Override
  public final void pack(float[] values, int draw, int[] words, int at) {
    RandomStream random = RandomStream.named(draw, "levels", values.length);
    int next = at;
    for (int from = 0; from < values.length; from += BLOCK) {
      int count = Math.min(BLOCK, values.length - from);
      Arrays.fill(words, next, next + blockWords(count), 0);
      float scale = scaleOf(Arrays.copyOfRange(values, from, from + count), count);
      words[next] = Float.floatToRawIntBits(scale);
      for (int first = 0, word = next + 1; first < count && scale > 0; first += perWord, word++) {
        for (int i = 0; i < Math.min(perWord, count - first); i++) {
          words[word] |= encode(values[from + first + i] / scale, random) << (i * bits);
        }
      }
      next += blockWords(count);
    }
  }

  @Override
  public final void unpack(int[] words, int at, int draw, float[] values) {
    int mask = (1 << bits) - 1;
    int next = at;
    for (int from = 0; from < values.length; from += BLOCK) {
      int count = Math.min(BLOCK, values.length - from);
      float scale = Float.intBitsToFloat(words[next]);
      for (int first = 0, word = next + 1; first < count && scale != 0; first += perWord, word++) {
        for (int i = 0; i < Math.min(perWord, count - first); i++) {
          values[from + first + i] += scale * decode((words[word] >>> (i * bits)) & mask);
        }
      }
      next += blockWords(count);
    }
  }

  private int blockWords(int count) {
    return 1 + (count + perWord - 1) / perWord;
  }
}
