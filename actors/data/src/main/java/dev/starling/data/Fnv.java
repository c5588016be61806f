package dev.starling.data;

/** The 64-bit FNV-1a hash (Fowler, Noll and Vo), over 64-bit words instead of bytes. */
public final class Fnv {
  /** The hash of no words. */
  public static final long OFFSET_BASIS = 0xCBF29CE484222325L;

  private static final long PRIME = 0x100000001B3L;

  private Fnv() {}

  /** Returns {@code hash} extended by one word. */
  public static long add(long hash, long word) {
    return (hash ^ word) * PRIME;
  }
}
