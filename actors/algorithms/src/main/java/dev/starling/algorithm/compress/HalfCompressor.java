package dev.starling.algorithm.compress;

import dev.starling.random.RandomStream;

/** Rounds each value to bfloat16, the upper half of a float32, which has 8 bits of precision. */
final class HalfCompressor extends BlockCompressor {
  private static final int HALF = 16;

  HalfCompressor() {
    super(HALF);
  }

  @Override
  float scaleOf(float[] block, int count) {
    return 1;
  }

  @Override
  int encode(float value, RandomStream random) {
    int nearest = 1 << (HALF - 1);
    return (Float.floatToRawIntBits(value) + nearest) >>> HALF;
  }

  @Override
  float decode(int code) {
    return Float.intBitsToFloat(code << HALF);
  }
}
