package dev.starling.algorithm.compress;

import dev.starling.random.RandomStream;
import org.apache.commons.math3.util.ArithmeticUtils;

/**
 * Random-k sparsification. Sender and receiver derive the k indices from a shared seed, so only the
 * values are sent: 4·k bytes. Each value is chosen with probability k/d, and E‖C(x) − x‖² = (1 −
 * k/d)·‖x‖². The indices form an arithmetic progression modulo d, with a new random start and
 * stride for each message.
 *
 * @param share k/d
 */
record RandomK(double share) implements Compressor {

  static int count(double share, int values) {
    return (int) Math.max(1, Math.round(share * values));
  }

  @Override
  public int words(int values) {
    return count(share, values);
  }

  @Override
  public double boldness() {
    return share;
  }

  @Override
  public void pack(float[] values, int draw, int[] words, int at) {
    Places places = new Places(draw, values.length);
    for (int i = 0; i < words(values.length); i++) {
      words[at + i] = Float.floatToRawIntBits(values[places.next()]);
    }
  }

  @Override
  public void unpack(int[] words, int at, int draw, float[] values) {
    Places places = new Places(draw, values.length);
    for (int i = 0; i < words(values.length); i++) {
      values[places.next()] += Float.intBitsToFloat(words[at + i]);
    }
  }

  /** A permutation of the indices, seeded by {@code draw}. */
  private static final class Places {
    private final int length;
    private final int step;
    private int place;

    Places(int draw, int length) {
      this.length = length;
      RandomStream random = RandomStream.named(draw, "places", length);
      place = random.nextInt(length);
      int drawn = 1 + random.nextInt(length);
      while (ArithmeticUtils.gcd(drawn, length) > 1) {
        drawn = 1 + random.nextInt(length);
      }
      step = drawn;
    }

    int next() {
      place = (int) (((long) place + step) % length);
      return place;
    }
  }
}
