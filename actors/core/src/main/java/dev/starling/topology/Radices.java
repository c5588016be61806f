package dev.starling.topology;

import java.util.Arrays;

/** Numbers as products of small factors: what the graphs that average exactly are made of. */
final class Radices {
  private Radices() {}

  /** Whether {@code number} is a product of factors from 2 to {@code largest}; 1 always is. */
  static boolean canFactor(int number, int largest) {
    return smoothPart(number, largest) == number;
  }

  /** The largest divisor of {@code number} whose prime factors are all at most {@code largest}. */
  static int smoothPart(int number, int largest) {
    int rest = number;
    for (int factor = 2; factor <= largest && rest > 1; factor++) {
      while (rest % factor == 0) {
        rest /= factor;
      }
    }
    return number / rest;
  }

  /**
   * As few factors as dividing by the largest first gives, in rising order; none for 1.
   *
   * @param number one that {@link #canFactor} accepts
   */
  static int[] of(int number, int largest) {
    int[] factors = new int[Integer.SIZE];
    int next = factors.length;
    int rest = number;
    for (int factor = largest; rest > 1; factor--) {
      while (rest % factor == 0) {
        factors[--next] = factor;
        rest /= factor;
      }
    }
    return Arrays.copyOfRange(factors, next, factors.length);
  }

  /** ⌈log_base(number)⌉ in whole numbers: a logarithm of doubles may be off by one. */
  static int digits(int number, int base) {
    int digits = 0;
    for (long reach = 1; reach < number; reach *= base) {
      digits++;
    }
    return digits;
  }
}
