package dev.starling.algorithm.compress;

/**
 * Puts most of a vector into fewer words: what comes out is nearer to the vector than 0 is, at
 * least on average, so that what is left gets less with each message. Stateless.
 */
public interface Compressor {
  /** How many words it makes of so many values. */
  int words(int values);

  /**
   * Writes {@code values} to {@code words}, from {@code at} on.
   *
   * @param draw decides what is drawn; known to both sides
   */
  void pack(float[] values, int draw, int[] words, int at);

  /**
   * How far models may be drawn towards copies that it keeps up to date, as {@link
   * dev.starling.algorithm.ChocoSgd} does, without overshooting; measured. In (0, 1].
   */
  default double boldness() {
    return 1;
  }

  /** Adds what was packed to {@code values}. Words may be anything, and then so is the sum. */
  void unpack(int[] words, int at, int draw, float[] values);
}
