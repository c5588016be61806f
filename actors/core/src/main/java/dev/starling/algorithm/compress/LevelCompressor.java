package dev.starling.algorithm.compress;

import dev.starling.random.RandomStream;

/**
 * QSGD: each value becomes a level between 0 and the norm of its block, the one above or below it
 * by chance, so that it is right on average.
 *
 * <pre>  C(x)_i = ‖x‖·sign(x_i)·ζ_i / s / (1 + v),   v = min(n/s², √n/s)</pre>
 *
 * <p>ζ_i is s·|x_i|/‖x‖ rounded by chance, s = 2^(bits − 1) − 1 and n the length of a block. v
 * bounds the variance; divided by 1 + v, errors that are sent later get less. Source: Alistarh et
 * al., "QSGD".
 */
final class LevelCompressor extends BlockCompressor {
  private final int levels;
  private final double damping;

  /** By code: to work it out takes two divisions and a branch that cannot be foreseen. */
  private final float[] meanings;

  LevelCompressor(int bits) {
    super(bits);
    levels = (1 << (bits - 1)) - 1;
    damping = 1 + Math.min((double) BLOCK / levels / levels, Math.sqrt(BLOCK) / levels);
    meanings = new float[1 << bits];
    for (int code = 0; code < meanings.length; code++) {
      double level = code > levels ? -(code - levels - 1) : code;
      meanings[code] = (float) (level / levels / damping);
    }
  }

  double damping() {
    return damping;
  }

  @Override
  public double boldness() {
    return damping < 4 ? 1 : 1 / damping;
  }

  @Override
  float scaleOf(float[] block, int count) {
    double sum = 0;
    for (float value : block) {
      sum += (double) value * value;
    }
    return (float) Math.sqrt(sum);
  }

  @Override
  int encode(float value, RandomStream random) {
    int level = (int) Math.min(levels, Math.abs(value) * levels + random.nextDouble());
    return value < 0 ? level + levels + 1 : level;
  }

  @Override
  float decode(int code) {
    return meanings[code];
  }
}
