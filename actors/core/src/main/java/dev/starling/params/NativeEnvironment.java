package dev.starling.params;

import java.nio.charset.StandardCharsets;
import org.agrona.UnsafeApi;
import org.bytedeco.javacpp.Loader;
import org.bytedeco.javacpp.Pointer;

/**
 * Shows native code an environment variable for a while, which Java has no API for.
 *
 * <p>The C library's {@code environ} is pointed at a longer copy and back. Unlike {@code setenv},
 * this frees nothing, so it is safe beside another thread's {@code getenv}, and it needs no library
 * for native calls.
 */
final class NativeEnvironment {
  private NativeEnvironment() {}

  /**
   * Runs {@code action} while C's {@code getenv} finds the variable. Leaks a few hundred bytes.
   *
   * @return false if the action had to run without the variable
   */
  static boolean with(String name, String value, Runnable action) {
    long environ = addressOf(Loader.getPlatform().startsWith("windows") ? "_environ" : "environ");
    long original = environ == 0 ? 0 : UnsafeApi.getLong(environ);
    if (original == 0) {
      action.run();
      return false;
    }
    long extended = prepend(name + "=" + value, original);
    UnsafeApi.putLongVolatile(null, environ, extended);
    try {
      action.run();
    } finally {
      // If another thread has called setenv meanwhile, its copy must stay.
      UnsafeApi.compareAndSetLong(null, environ, extended, original);
    }
    return true;
  }

  /** Returns the address of a symbol in any loaded library, or 0. */
  static long addressOf(String symbol) {
    Pointer found = Loader.addressof(symbol);
    return found == null ? 0 : found.address();
  }

  /** Copies a null-terminated array of C strings, with {@code entry} in front. */
  private static long prepend(String entry, long array) {
    long arrayBytes = Long.BYTES;
    while (UnsafeApi.getLong(array + arrayBytes - Long.BYTES) != 0) {
      arrayBytes += Long.BYTES;
    }
    byte[] text = (entry + '\0').getBytes(StandardCharsets.US_ASCII);
    long copy = UnsafeApi.allocateMemory(Long.BYTES + arrayBytes + text.length);
    long textAddress = copy + Long.BYTES + arrayBytes;
    UnsafeApi.putLong(copy, textAddress);
    UnsafeApi.copyMemory(array, copy + Long.BYTES, arrayBytes);
    for (int i = 0; i < text.length; i++) {
      UnsafeApi.putByte(textAddress + i, text[i]);
    }
    return copy;
  }
}
