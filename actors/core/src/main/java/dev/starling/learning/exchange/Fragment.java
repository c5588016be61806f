package dev.starling.learning.exchange;

/**
 * The place of a {@link MachineExchange} among several that each exchange one part of a model, and
 * share their streams. A frame's sequence number tells its fragment.
 *
 * @param index from 0 to {@code count} − 1
 */
public record Fragment(int index, int count) {
  /** The place of an exchange of the whole model. */
  public static final Fragment WHOLE = new Fragment(0, 1);

  /** Returns the index of the fragment to which a sequence number belongs. */
  public static int indexOf(long sequence, int count) {
    return Math.floorMod(sequence, count);
  }

  long sequenceOf(long round) {
    return round * count + index;
  }

  long roundOf(long sequence) {
    return sequence / count;
  }
}
