package dev.starling.algorithm.compress;

import dev.starling.random.RandomStream;

/**
 * Scaled sign compression, 1 bit per value. Per block, C(x) = ‖x‖₁/d · sign(x), with ‖C(x) − x‖² =
 * ‖x‖² − ‖x‖₁²/d. Source: Karimireddy et al., "Error feedback fixes SignSGD".
 */
final class SignCompressor extends BlockCompressor {
  SignCompressor() {
    super(1);
  }

  @Override
  float scaleOf(float[] block, int count) {
    double sum = 0;
    for (float value : block) {
      sum += Math.abs(value);
    }
    return (float) (sum / count);
  }

  @Override
  int encode(float value, RandomStream random) {
    return value < 0 ? 1 : 0;
  }

  @Override
  float decode(int code) {
    return 1 - 2 * code;
  }
}
