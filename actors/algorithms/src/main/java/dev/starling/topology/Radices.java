package dev.starling.topology;

import java.util.Arrays;

/** Factorization into small factors, the mixed radices of the exact averaging graphs. */
final class Radices {
  private Radices() {}

  /** Returns whether {@code number} has no prime factor above {@code largest}; true for 1. */
  static boolean canFactor(int number, int largest) {
    return smoothPart(number, largest) == number;
  }

  /** Returns the largest divisor of {@code number} with no prime factor above {@code largest}. */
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
   * Factorizes greedily, largest factor first, and returns the factors in ascending order; empty
   * for 1.
   *
   * @param number must satisfy {@link #canFactor}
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

  /**
   * Returns ⌈log_base(number)⌉ in integer arithmetic; a floating-point logarithm may be off by one.
   */
  static int digits(int number, int base) {
    int digits = 0;
    for (long reach = 1; reach < number; reach *= base) {
      digits++;
    }
    return digits;
  }
}
