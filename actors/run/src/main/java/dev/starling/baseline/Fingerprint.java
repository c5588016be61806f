package dev.starling.baseline;

import dev.starling.data.Fnv;
import dev.starling.params.ParameterVector;

/**
 * A bit-exact, non-cryptographic hash of numbers: FNV-1a (Fowler, Noll and Vo) over 64-bit words,
 * with the length mixed in first. Two models of equal length and equal fingerprint are bitwise
 * identical, except with probability 2⁻⁶⁴; −0 and 0 differ. Used by one thread.
 */
public final class Fingerprint {
  private long hash = Fnv.OFFSET_BASIS;

  Fingerprint() {}

  public static long of(ParameterVector theta) {
    return of(theta.toArray());
  }

  /** Returns the fingerprint of a model given as an array. */
  public static long of(float[] theta) {
    return new Fingerprint().add(theta).value();
  }

  Fingerprint add(float[] values) {
    add(values.length);
    for (float value : values) {
      add(Float.floatToRawIntBits(value));
    }
    return this;
  }

  Fingerprint add(long word) {
    hash = Fnv.add(hash, word);
    return this;
  }

  long value() {
    return hash;
  }
}
