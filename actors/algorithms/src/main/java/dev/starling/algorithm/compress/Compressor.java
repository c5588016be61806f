package dev.starling.algorithm.compress;

/**
 * A lossy compression operator C that encodes a vector in 32-bit words. C must be contractive,
 * E‖C(x) − x‖² &lt; ‖x‖², so that the residual shrinks with each message. Stateless.
 */
public interface Compressor {
  /** Returns the compressed size, in 32-bit words, of that many values. */
  int words(int values);

  /**
   * Compresses {@code values} into {@code words}, starting at index {@code at}.
   *
   * @param draw the random seed, known to sender and receiver
   */
  void pack(float[] values, int draw, int[] words, int at);

  /**
   * Returns the consensus step size, in (0, 1], with which models can move towards copies
   * maintained by this compressor without overshooting, as in {@code ChocoSgd}. The values are
   * empirical.
   */
  default double boldness() {
    return 1;
  }

  /**
   * Decompresses {@code words} and adds the result to {@code values}. Must accept arbitrary words,
   * for which the sum is arbitrary too.
   */
  void unpack(int[] words, int at, int draw, float[] values);
}
