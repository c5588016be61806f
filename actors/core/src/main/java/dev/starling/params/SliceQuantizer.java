package dev.starling.params;

import org.agrona.UnsafeApi;

/**
 * Stateless uniform quantization of a slice of a model, for pushes between machines. Each block of
 * {@value #BLOCK} values is rounded to 8 or 16 bits on a grid that spans its largest magnitude. No
 * copy is kept per peer, so any number of peers can be served, and a lost push needs no repair.
 *
 * <p>A dither u, which both ends derive from the block's spacing Δ, makes the rounding unbiased:
 * Q(x) = Δ·round(x/Δ + u). Without it, steps smaller than Δ would be lost, which costs accuracy
 * late in a run. The receiver then subtracts the error that the same rounding makes on its own
 * model y, and gets y + Q(x) − Q(y). That is unbiased too, and equal models stay equal instead of
 * drifting.
 *
 * <p>The difference of two models needs only {@value #DIFFERENCE_BITS} bits, because its grid
 * shrinks as the models converge. It is rounded to the nearest code without a dither: the rounding
 * error remains in the models' difference, and so is part of the next one, as with error feedback.
 * A zero stays zero, and no value changes its sign or more than doubles.
 *
 * <pre>
 *   word 0     bits per value in the lowest byte, the number of values above it
 *   32 bits    the float32 values
 *   otherwise  per block: the grid's spacing as float32, then the codes, padded to a whole word
 *   4 bits     the first half of a block's codes is in the low nibbles, the rest in the high ones
 *   0 bits     consecutive parts of the slice, each in this layout; see {@link SliceEncoder}
 * </pre>
 *
 * <p>Holds scratch memory, so it is used by one thread. Allocates nothing per call.
 */
public final class SliceQuantizer {
  /** Bits per value for a difference of models; too few for a model. */
  public static final int DIFFERENCE_BITS = 4;

  private static final int MAX_DIFFERENCE_CODE = (1 << (DIFFERENCE_BITS - 1)) - 1;

  /** The signed value of each 4-bit code; a look-up is faster than the conversion. */
  private static final float[] NIBBLES = {0, 1, 2, 3, 4, 5, 6, 7, -8, -7, -6, -5, -4, -3, -2, -1};

  static final int BLOCK = 128;

  /** Stands for the bits per value of a slice whose parts each have their own. */
  static final int IN_PARTS = 0;

  /** Adding 1.5·2²³ to a small float leaves it, rounded, in the low bits of the sum. */
  private static final float ROUNDER = 12_582_912f;

  private static final float MAX_ROUNDED = 1 << 21;

  private static final int MAX_VALUES = (1 << 23) - 1;

  private final float[] values = new float[BLOCK];
  private final float[] own = new float[BLOCK];

  /** Returns the size of {@code count} encoded values, in 32-bit words. */
  public static int words(int count, int bits) {
    if (bits == Float.SIZE) {
      return 1 + count;
    }
    int perWord = Integer.SIZE / bits;
    return 1 + (count + BLOCK - 1) / BLOCK + (count + perWord - 1) / perWord;
  }

  /** Returns the most values that fit in {@code words}, which must be 3 or more. */
  public static int capacity(int words, int bits) {
    if (bits == Float.SIZE) {
      return Math.min(MAX_VALUES, words - 1);
    }
    int perWord = Integer.SIZE / bits;
    int blockWords = 1 + BLOCK / perWord;
    int rest = Math.max(0, (words - 1) % blockWords - 1);
    return Math.min(MAX_VALUES, (words - 1) / blockWords * BLOCK + rest * perWord);
  }

  /**
   * Returns the number of values in {@code encoded}, or −1 if it is not a valid slice of a model.
   */
  public static int count(ParameterView encoded) {
    return count(encoded, false);
  }

  /**
   * Returns the number of values in {@code encoded}, or −1 if it is not a valid encoding.
   *
   * @param isDifference whether {@link #DIFFERENCE_BITS} are valid too
   */
  public static int count(ParameterView encoded, boolean isDifference) {
    int head = encoded.length() == 0 ? 0 : UnsafeApi.getInt(encoded.address());
    int count = head >> Byte.SIZE;
    long word = (head & 0xff) == IN_PARTS ? 1 : 0;
    long found = 0;
    while (word < encoded.length()) {
      int part = UnsafeApi.getInt(encoded.address() + word * Integer.BYTES);
      if (!isValidPart(part, isDifference)) {
        return -1;
      }
      found += part >> Byte.SIZE;
      word += words(part >> Byte.SIZE, part & 0xff);
    }
    return count > 0 && found == count && word == encoded.length() ? count : -1;
  }

  private static boolean isValidPart(int head, boolean isDifference) {
    int bits = head & 0xff;
    boolean isKnown =
        bits == Byte.SIZE
            || bits == Short.SIZE
            || bits == Float.SIZE
            || (isDifference && bits == DIFFERENCE_BITS);
    return isKnown && head >> Byte.SIZE > 0;
  }

  /**
   * Returns whether {@code encoded} holds float32 values, which need no decoding: they are its last
   * {@link #count} words.
   *
   * @param encoded must have a {@link #count} of 1 or more
   */
  public static boolean isExact(ParameterView encoded) {
    return (UnsafeApi.getInt(encoded.address()) & 0xff) == Float.SIZE;
  }

  /**
   * Encodes {@code count} values of {@code model}, starting at {@code offset}. A frame of values
   * that are not all finite must be discarded.
   *
   * @param bits 8, 16 or 32, or {@link #DIFFERENCE_BITS}
   * @param target exactly {@link #words} long
   */
  public void encode(ParameterVector model, int offset, int count, int bits, ParameterView target) {
    if (target.length() != words(count, bits) || offset < 0 || offset > model.length() - count) {
      throw new IllegalArgumentException(
          "cannot encode %d of %d values from %d on in %d words"
              .formatted(count, model.length(), offset, target.length()));
    }
    long address = target.addressToWrite();
    // Zero the padding of the last word.
    UnsafeApi.putInt(address + (target.length() - 1L) * Integer.BYTES, 0);
    UnsafeApi.putInt(address, count << Byte.SIZE | bits);
    address += Integer.BYTES;
    if (bits == Float.SIZE) {
      UnsafeApi.copyMemory(model.addressToRead(offset, count), address, (long) count * Float.BYTES);
      return;
    }
    for (int from = 0; from < count; from += BLOCK) {
      int length = Math.min(BLOCK, count - from);
      model.copyTo(offset + from, values, 0, length);
      if (bits == DIFFERENCE_BITS) {
        encodeDifferences(length, address);
      } else {
        encodeBlock(length, bits, address);
      }
      address += Float.BYTES + BLOCK * bits / Byte.SIZE;
    }
  }

  /**
   * Decodes into {@code target}, starting at its index 0. Arbitrary codes give arbitrary values, so
   * the caller must check those.
   *
   * @param encoded must have a {@link #count} of 1 or more
   * @param model the receiver's model; null if there is no usable one, and for a difference
   * @param offset the slice's position in {@code model}
   * @return the number of values
   */
  public int decode(
      ParameterView encoded, ParameterVector model, int offset, ParameterVector target) {
    int count = count(encoded, model == null);
    if (count < 0 || count > target.length()) {
      throw new IllegalArgumentException(
          "cannot decode " + count + " values into " + target.length());
    }
    long address = encoded.address();
    address += (UnsafeApi.getInt(address) & 0xff) == IN_PARTS ? Integer.BYTES : 0;
    for (int start = 0; start < count; ) {
      int head = UnsafeApi.getInt(address);
      int end = start + (head >> Byte.SIZE);
      decodePart(address + Integer.BYTES, head & 0xff, start, end, model, offset, target);
      address += (long) Integer.BYTES * words(end - start, head & 0xff);
      start = end;
    }
    return count;
  }

  /** Decodes the values of the slice from {@code start} to {@code end}. */
  private void decodePart(
      long payload,
      int bits,
      int start,
      int end,
      ParameterVector model,
      int offset,
      ParameterVector target) {
    if (bits == Float.SIZE) {
      UnsafeApi.copyMemory(
          payload,
          target.address() + (long) start * Float.BYTES,
          (long) (end - start) * Float.BYTES);
      return;
    }
    long address = payload;
    for (int from = start; from < end; from += BLOCK) {
      int length = Math.min(BLOCK, end - from);
      if (bits == DIFFERENCE_BITS) {
        decodeDifferences(length, address);
      } else if (model == null) {
        subtractDither(length, decodeBlock(length, bits, address));
      } else {
        model.copyTo(offset + from, own, 0, length);
        subtractOwnError(length, decodeBlock(length, bits, address));
      }
      target.copyFrom(from, values, 0, length);
      address += Float.BYTES + BLOCK * bits / Byte.SIZE;
    }
  }

  /** Returns the code of a block's largest magnitude; one code is spared for the dither. */
  static int maxCode(int bits) {
    return (1 << (bits - 1)) - 2;
  }

  /** Returns the largest magnitude among the first {@code length} values. */
  static float largest(float[] values, int length) {
    float largest = 0;
    for (int i = 0; i < length; i++) {
      largest = Math.max(largest, Math.abs(values[i]));
    }
    return largest;
  }

  /** Returns the spacing at which the block's largest magnitude has the code {@code maxCode}. */
  private float spacing(int length, int maxCode) {
    return Math.max(Float.MIN_NORMAL, largest(values, length) / maxCode);
  }

  private void encodeDifferences(int length, long address) {
    float spacing = spacing(length, MAX_DIFFERENCE_CODE);
    float inverse = 1 / spacing;
    UnsafeApi.putFloat(address, spacing);
    long codes = address + Float.BYTES;
    for (int i = 0; i < length; i++) {
      values[i] = values[i] * inverse + ROUNDER;
    }
    if (length % 2 == 1) {
      values[length] = 0;
    }
    int half = (length + 1) / 2;
    for (int i = 0; i < half; i++) {
      int low = Float.floatToRawIntBits(values[i]) & 0xf;
      int high = Float.floatToRawIntBits(values[half + i]) << DIFFERENCE_BITS;
      UnsafeApi.putByte(codes + i, (byte) (high | low));
    }
  }

  private void decodeDifferences(int length, long address) {
    float spacing = UnsafeApi.getFloat(address);
    long codes = address + Float.BYTES;
    int half = (length + 1) / 2;
    for (int i = 0; i < half; i++) {
      byte pair = UnsafeApi.getByte(codes + i);
      values[i] = NIBBLES[pair & 0xf] * spacing;
      values[half + i] = NIBBLES[(pair >> DIFFERENCE_BITS) & 0xf] * spacing;
    }
  }

  private void encodeBlock(int length, int bits, long address) {
    float spacing = spacing(length, maxCode(bits));
    float inverse = 1 / spacing;
    float dither = dither(spacing);
    UnsafeApi.putFloat(address, spacing);
    long codes = address + Float.BYTES;
    for (int i = 0; i < length; i++) {
      values[i] = values[i] * inverse + dither + ROUNDER;
    }
    if (bits == Byte.SIZE) {
      for (int i = 0; i < length; i++) {
        UnsafeApi.putByte(codes + i, (byte) Float.floatToRawIntBits(values[i]));
      }
    } else {
      for (int i = 0; i < length; i++) {
        UnsafeApi.putShort(codes + 2L * i, (short) Float.floatToRawIntBits(values[i]));
      }
    }
  }

  /** Writes the codes to {@link #values}, and returns the grid's spacing. */
  private float decodeBlock(int length, int bits, long address) {
    float spacing = UnsafeApi.getFloat(address);
    long codes = address + Float.BYTES;
    if (bits == Byte.SIZE) {
      for (int i = 0; i < length; i++) {
        values[i] = UnsafeApi.getByte(codes + i);
      }
    } else {
      for (int i = 0; i < length; i++) {
        values[i] = UnsafeApi.getShort(codes + 2L * i);
      }
    }
    return spacing;
  }

  private void subtractDither(int length, float spacing) {
    float dither = dither(spacing);
    for (int i = 0; i < length; i++) {
      values[i] = (values[i] - dither) * spacing;
    }
  }

  private void subtractOwnError(int length, float spacing) {
    float dither = dither(spacing);
    float inverse = 1 / spacing;
    for (int i = 0; i < length; i++) {
      float exact = Math.max(-MAX_ROUNDED, Math.min(MAX_ROUNDED, own[i] * inverse));
      float error = exact + dither + ROUNDER - ROUNDER - exact;
      values[i] = (values[i] - error) * spacing;
    }
  }

  /**
   * Returns a number in [−½, ½) by Fibonacci hashing of the spacing, which changes with the model.
   */
  private static float dither(float spacing) {
    return ((Float.floatToRawIntBits(spacing) * 0x9E3779B9) >> Byte.SIZE) * 0x1p-24f;
  }
}
