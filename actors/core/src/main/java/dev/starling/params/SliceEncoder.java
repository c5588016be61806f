package dev.starling.params;

import static dev.starling.params.SliceQuantizer.BLOCK;

import org.agrona.UnsafeApi;
import org.agrona.collections.IntArrayList;

/**
 * Encodes a slice of a model in parts, each with the precision that its values need. The {@link
 * SliceQuantizer} rounds a block on the grid of its largest value, which would ruin much smaller
 * ones. So:
 *
 * <ul>
 *   <li>No block spans two tensors.
 *   <li>Running statistics keep 32 bits. A mean must be precise relative to its feature's standard
 *       deviation, which its own magnitude does not show.
 *   <li>A block of weights gets 16 or 32 bits if more than an eighth of its nonzero values would be
 *       smaller than the grid's spacing. At 8 bits, about 2 % of Gaussian values are.
 * </ul>
 *
 * <p>A model whose tensors are {@link TensorSpans#UNKNOWN} has one part, with the requested
 * precision. Holds scratch memory, so it is used by one thread. Allocates nothing in the steady
 * state.
 */
public final class SliceEncoder {
  /** The words of a part with one value: its head, its spacing and its code. */
  private static final int MIN_PART_WORDS = 3;

  /** One of this many nonzero values of a block may be smaller than the spacing. */
  private static final int VALUES_PER_UNRESOLVED = 8;

  private final SliceQuantizer quantizer = new SliceQuantizer();
  private final IntArrayList partCounts = new IntArrayList();
  private final IntArrayList partBits = new IntArrayList();
  private final ParameterView part = new ParameterView();
  private final float[] block = new float[BLOCK];
  private int count;
  private int partWords;

  /** Returns a number of words in which any plan of {@code count} values fits. */
  public static int maxWords(int count) {
    return Math.addExact(1, Math.multiplyExact(MIN_PART_WORDS, count));
  }

  /**
   * Chooses the parts for as many values from {@code offset} on as fit.
   *
   * @param model whose magnitudes decide, also if a difference to this model is encoded
   * @param bits the least bits per value, as for {@link SliceQuantizer#encode}
   * @param maxWords 4 or more
   * @return the number of values, from 1 to {@code maxCount}
   */
  public int plan(
      ParameterVector model,
      TensorSpans tensors,
      int offset,
      int maxCount,
      int bits,
      int maxWords) {
    partCounts.clear();
    partBits.clear();
    count = 0;
    partWords = 0;
    if (bits == Float.SIZE || !tensors.isKnown()) {
      addPart(maxCount, bits, maxWords);
      return count;
    }
    // One word is the head of the whole.
    for (int room = maxWords - 1; count < maxCount && room - partWords >= MIN_PART_WORDS; ) {
      int start = offset + count;
      int most = Math.min(maxCount - count, tensors.endAt(start) - start);
      if (tensors.kindAt(start).isSentExactly()) {
        addPart(most, Float.SIZE, room - partWords);
      } else {
        addWeights(model, start, most, bits, room - partWords);
      }
    }
    return count;
  }

  /** Returns the size of the planned slice, in 32-bit words. */
  public int words() {
    return partCounts.size() == 1 ? partWords : 1 + partWords;
  }

  /**
   * Encodes the planned number of values of {@code vector}, starting at {@code offset}.
   *
   * @param target exactly {@link #words} long
   */
  public void encode(ParameterVector vector, int offset, ParameterView target) {
    if (target.length() != words()) {
      throw new IllegalArgumentException(
          "cannot encode a slice of " + words() + " words in " + target.length());
    }
    int word = words() - partWords;
    if (word > 0) {
      UnsafeApi.putInt(target.addressToWrite(), count << Byte.SIZE | SliceQuantizer.IN_PARTS);
    }
    int start = offset;
    for (int i = 0; i < partCounts.size(); i++) {
      int values = partCounts.getInt(i);
      int bits = partBits.getInt(i);
      part.wrap(target, word, SliceQuantizer.words(values, bits));
      quantizer.encode(vector, start, values, bits, part);
      word += part.length();
      start += values;
    }
  }

  /** Adds the leading blocks that need the same precision as one part. */
  private void addWeights(ParameterVector model, int start, int most, int bits, int room) {
    int limit = Math.min(most, SliceQuantizer.capacity(room, bits));
    int length = Math.min(BLOCK, limit);
    int needed = bitsFor(model, start, length, bits);
    limit = Math.min(limit, SliceQuantizer.capacity(room, needed));
    while (length < limit) {
      int next = Math.min(BLOCK, limit - length);
      if (bitsFor(model, start + length, next, bits) != needed) {
        break;
      }
      length += next;
    }
    addPart(length, needed, room);
  }

  private void addPart(int most, int bits, int room) {
    int values = Math.min(most, SliceQuantizer.capacity(room, bits));
    partCounts.addInt(values);
    partBits.addInt(bits);
    count += values;
    partWords += SliceQuantizer.words(values, bits);
  }

  /** A difference keeps its few bits wherever 8 bits suffice for the model. */
  private int bitsFor(ParameterVector model, int start, int length, int bits) {
    model.copyTo(start, block, 0, length);
    float largest = SliceQuantizer.largest(block, length);
    if (resolves(length, largest, Math.max(bits, Byte.SIZE))) {
      return bits;
    }
    return resolves(length, largest, Short.SIZE) ? Short.SIZE : Float.SIZE;
  }

  private boolean resolves(int length, float largest, int bits) {
    int spacing = Float.floatToRawIntBits(largest / SliceQuantizer.maxCode(bits));
    int zeros = 0;
    int small = 0;
    for (int i = 0; i < length; i++) {
      // Counting sign bits takes no branch, which such values would mispredict.
      int magnitude = Float.floatToRawIntBits(block[i]) & Integer.MAX_VALUE;
      zeros += (magnitude - 1) >>> (Integer.SIZE - 1);
      small += (magnitude - spacing) >>> (Integer.SIZE - 1);
    }
    return (small - zeros) * VALUES_PER_UNRESOLVED <= length - zeros;
  }
}
