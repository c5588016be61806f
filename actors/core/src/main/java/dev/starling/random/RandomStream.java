package dev.starling.random;

import java.util.stream.IntStream;

/**
 * A seeded stream of random numbers whose values are the same on every JDK and machine.
 *
 * <p>The generator is SplitMix64 (Steele, Lea and Flood, "Fast splittable pseudorandom number
 * generators", OOPSLA 2014): a 64-bit counter that advances by the golden ratio and is scrambled on
 * output. Its whole state is one {@code long}, so a checkpoint can hold it. The distributions are
 * computed with {@link StrictMath} or bit-identical code, because {@link Math} may differ by an ulp
 * between JDKs, and a trace must not.
 *
 * <p>Streams are named: each use (data order, clocks, peers, …) of each learner has its own stream,
 * so an extra draw in one place shifts nothing elsewhere. Used by one thread.
 */
public final class RandomStream {
  private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;
  private static final long UNIT_BITS = Double.doubleToRawLongBits(0x1.0p-53);
  private static final long ONE_BITS = Double.doubleToRawLongBits(1);

  private long state;

  private RandomStream(long state) {
    this.state = state;
  }

  /** Creates the stream for {@code seed}, {@code name} and {@code id} (a learner, a run, or 0). */
  public static RandomStream named(long seed, String name, long id) {
    long state = scramble(seed + GOLDEN_GAMMA);
    for (int i = 0; i < name.length(); i++) {
      state = scramble(state ^ (name.charAt(i) + GOLDEN_GAMMA));
    }
    return new RandomStream(scramble(state ^ scramble(id + GOLDEN_GAMMA)));
  }

  /** Creates a stream that continues from a saved {@link #state()}. */
  public static RandomStream restored(long state) {
    return new RandomStream(state);
  }

  /** Returns the generator's complete state. */
  public long state() {
    return state;
  }

  /** Returns 64 uniform bits. */
  public long nextLong() {
    state += GOLDEN_GAMMA;
    return scramble(state);
  }

  /** Returns a uniform integer in [0, bound). */
  public int nextInt(int bound) {
    if (bound < 1) {
      throw new IllegalArgumentException("bound must be at least 1, was " + bound);
    }
    // Lemire's multiply-and-reject: unbiased, and almost never rejects for small bounds.
    long product = (nextLong() >>> 32) * bound;
    long low = product & 0xFFFFFFFFL;
    if (low < bound) {
      long threshold = (0x100000000L - bound) % bound;
      while (low < threshold) {
        product = (nextLong() >>> 32) * bound;
        low = product & 0xFFFFFFFFL;
      }
    }
    return (int) (product >>> 32);
  }

  /**
   * Predicts {@link #nextInt} without advancing the stream; correct in all but {@code bound} of 2³²
   * cases. Internal to Starling, and not covered by the compatibility promise.
   */
  public int likelyInt(int bound) {
    return (int) (((scramble(after(state)) >>> 32) * bound) >>> 32);
  }

  /**
   * Returns a uniform multiple of 2^-53 in [0, 1). The value is assembled from bits, because the
   * integer conversion instruction of older JDKs has a false dependency on its destination
   * register, which may hold the previous draw's logarithm.
   */
  public double nextDouble() {
    return unit(nextLong());
  }

  private static double unit(long word) {
    long bits = word >>> 11;
    double upper = Double.longBitsToDouble(ONE_BITS | bits >>> 1) - 1;
    return upper + Double.longBitsToDouble(-(bits & 1) & UNIT_BITS);
  }

  /** Returns an exponential variate with mean 1. */
  public double nextExponential() {
    return ExponentialQuantile.of(nextDouble());
  }

  /** Returns a standard normal variate (Box–Muller; the second value is discarded). */
  public double nextGaussian() {
    double radius = StrictMath.sqrt(2 * nextExponential());
    return radius * StrictMath.cos(2 * Math.PI * nextDouble());
  }

  /**
   * Returns a gamma variate with the given shape (above 0) and scale 1 (Marsaglia and Tsang, 2000).
   */
  public double nextGamma(double shape) {
    if (!(shape > 0)) {
      throw new IllegalArgumentException("shape must be above 0, was " + shape);
    }
    if (shape < 1) {
      // Gamma(a) = Gamma(a+1)·U^(1/a), which keeps the rejection below efficient.
      return nextGamma(shape + 1) * StrictMath.pow(1 - nextDouble(), 1 / shape);
    }
    double d = shape - 1.0 / 3;
    double c = 1 / StrictMath.sqrt(9 * d);
    while (true) {
      double x = nextGaussian();
      double root = 1 + c * x;
      if (root <= 0) {
        continue;
      }
      double v = root * root * root;
      if (StrictMath.log(1 - nextDouble()) < 0.5 * x * x + d - d * v + d * StrictMath.log(v)) {
        return d * v;
      }
    }
  }

  /** Returns the numbers from 0 to {@code size − 1} in random order. */
  public int[] permutation(int size) {
    int[] order = IntStream.range(0, size).toArray();
    shuffle(order);
    return order;
  }

  /** Shuffles {@code values} uniformly, in place (Fisher–Yates). */
  public void shuffle(int[] values) {
    for (int i = values.length - 1; i > 0; i--) {
      int j = nextInt(i + 1);
      int swapped = values[i];
      values[i] = values[j];
      values[j] = swapped;
    }
  }

  static long after(long state) {
    return state + GOLDEN_GAMMA;
  }

  static double exponentialAt(long state) {
    return ExponentialQuantile.of(unit(scramble(after(state))));
  }

  /** Mixes the bits of a word, as the finalizer of SplitMix64 does; a bijection. */
  public static long scramble(long z) {
    long mixed = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
