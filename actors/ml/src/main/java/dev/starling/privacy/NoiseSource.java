package dev.starling.privacy;

import dev.starling.random.RandomStream;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.function.LongSupplier;

/** The random draws on which privacy rests: row sampling and noise. Used by one thread. */
public final class NoiseSource {
  private static final int BUFFER_BYTES = 4096;

  /** Grid points per standard deviation. */
  private static final double GRID = 0x1p16;

  private final LongSupplier bits;

  private NoiseSource(LongSupplier bits) {
    this.bits = bits;
  }

  /** Returns a source that nobody can predict or repeat, backed by {@link SecureRandom}. */
  public static NoiseSource secure() {
    SecureRandom random = new SecureRandom();
    byte[] bytes = new byte[BUFFER_BYTES];
    ByteBuffer buffer = ByteBuffer.wrap(bytes).position(BUFFER_BYTES);
    return new NoiseSource(() -> {
      if (!buffer.hasRemaining()) {
        random.nextBytes(bytes);
        buffer.clear();
      }
      return buffer.getLong();
    });
  }

  /** Returns a source for simulations. Whoever knows the seed can subtract this noise. */
  static NoiseSource seeded(RandomStream random) {
    return new NoiseSource(random::nextLong);
  }

  /**
   * Draws the number of rows that Poisson sampling skips before the next included row. The number
   * is geometric, so a batch costs one draw per included row.
   */
  long nextGap(double samplingRate) {
    return samplingRate == 1
        ? 0
        : (long) (StrictMath.log(nextUniform()) / StrictMath.log1p(-samplingRate));
  }

  /**
   * Returns {@code value} plus normal noise (Box–Muller), rounded to a multiple of deviation /
   * 2^16. The low bits of a floating-point sum can reveal the value under the noise (Mironov, "On
   * significance of the least significant bits for differential privacy", CCS 2012). Rounding
   * removes those bits, and is post-processing.
   */
  double perturb(double value, double deviation) {
    double radius = StrictMath.sqrt(-2 * StrictMath.log(nextUniform()));
    double noise = radius * StrictMath.cos(2 * Math.PI * nextUniform());
    // Adding 0 turns −0, whose sign comes from the rounded bits, into 0.
    return Math.rint((value / deviation + noise) * GRID) / GRID * deviation + 0.0;
  }

  /** Returns a uniform multiple of 2^-53 in (0, 1]. */
  private double nextUniform() {
    return ((bits.getAsLong() >>> 11) + 1) * 0x1p-53;
  }
}
