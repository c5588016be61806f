package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * An array of unsigned bytes as the MNIST family stores it (IDX format, Y. LeCun, "The MNIST
 * database of handwritten digits"): a magic number 0x0000080d, where d is the number of dimensions,
 * d sizes as big-endian 32-bit integers, then the bytes in row-major order.
 */
record IdxArray(int[] sizes, byte[] values) {
  static final int LABEL_DIMENSIONS = 1;
  static final int IMAGE_DIMENSIONS = 3;
  static final int UNSIGNED_BYTE = 0x0800;

  /** Heap bytes per value: one in this array, four as float32, and one allowed for the test set. */
  private static final int BYTES_PER_VALUE = 6;

  /** Reads {@code in} to its end; {@code name} is used in error messages. */
  static IdxArray read(InputStream in, String name, int dimensions) throws IOException {
    DataInputStream header = new DataInputStream(in);
    requireMagic(name, dimensions, header.readInt());
    int[] sizes = new int[dimensions];
    long bytes = 1;
    for (int i = 0; i < dimensions; i++) {
      sizes[i] = header.readInt();
      if (sizes[i] < 1) {
        throw new DataException(name + " is empty: its size " + (i + 1) + " is " + sizes[i]);
      }
      bytes = bytes > Integer.MAX_VALUE ? bytes : bytes * sizes[i];
    }
    if (bytes > Integer.MAX_VALUE) {
      throw new DataException(
          name + " declares more than 2 GiB, which exceeds the maximum array size");
    }
    // readNBytes grows as bytes arrive, so a false size in the header costs no memory.
    byte[] values;
    try {
      values = in.readNBytes((int) bytes);
    } catch (OutOfMemoryError full) {
      throw HeapFullException.of(name, bytes * BYTES_PER_VALUE, full);
    }
    if (values.length < bytes) {
      throw new DataException(
          "%s is truncated: its header declares %s bytes, and %s follow"
              .formatted(name, bytes, values.length));
    }
    if (in.read() >= 0) {
      throw new DataException(
          name + " is longer than the " + bytes + " bytes that its header declares");
    }
    return new IdxArray(sizes, values);
  }

  /** Returns an out-of-memory error for the data set of which this array is the largest part. */
  HeapFullException tooLarge(String name, OutOfMemoryError full) {
    return HeapFullException.of(name, (long) values.length * BYTES_PER_VALUE, full);
  }

  /** Returns the number of items, the size of the first dimension. */
  int count() {
    return sizes[0];
  }

  /** Returns the number of values per item, the product of the other dimensions. */
  int itemLength() {
    return values.length / sizes[0];
  }

  /** Value {@code index} of {@code item}, 0 to 255. */
  int value(int item, int index) {
    return values[item * itemLength() + index] & 0xFF;
  }

  /**
   * Copies the values of {@code item} to {@code target}, mapped through the lookup {@code table}.
   */
  void copyItem(int item, float[] table, float[] target, int offset) {
    int length = itemLength();
    int start = item * length;
    for (int i = 0; i < length; i++) {
      target[offset + i] = table[values[start + i] & 0xFF];
    }
  }

  private static void requireMagic(String name, int dimensions, int magic) {
    int wanted = UNSIGNED_BYTE | dimensions;
    if (magic != wanted) {
      throw new DataException(
          String.format(
              "%s has the wrong magic number 0x%08X; IDX files of %s begin with 0x%08X",
              name, magic, dimensions == LABEL_DIMENSIONS ? "labels" : "images", wanted));
    }
  }
}
