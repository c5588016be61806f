package dev.starling.algorithm.compress;

import dev.starling.random.RandomStream;

/**
 * QSGD: quantizes each value to a level between 0 and the norm of its block, with unbiased
 * stochastic rounding.
 *
 * <pre>  C(x)_i = ‖x‖·sign(x_i)·ζ_i / s / (1 + v),   v = min(n/s², √n/s)</pre>
 *
 * <p>ζ_i is s·|x_i|/‖x‖ rounded stochastically, s = 2^(bits − 1) − 1, and n is the block length. v
 * bounds the variance; dividing by 1 + v makes C contractive, so the residual shrinks under error
 * feedback. Source: Alistarh et al., "QSGD".
 */
final class LevelCompressor extends BlockCompressor {
  private final int levels;
  private final double damping;

  /** Dequantization table; computing an entry takes two divisions and an unpredictable branch. */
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
