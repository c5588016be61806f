package dev.starling.algorithm.compress;

import dev.starling.random.RandomStream;

/** Each value to 8 bits of precision, in 16 bits: bfloat16, the upper half of a float32. */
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
