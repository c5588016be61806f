package dev.starling.data;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Computes a readable fingerprint of a data set: the sample count, the classes, and a hash of all
 * rows, labels and class names. Nodes compare fingerprints to verify that they loaded the same
 * data. Run directories store the text and later versions compare it, so its wording must not
 * change. Stateless.
 */
public final class DataFingerprint {
  private static final int MAX_LISTED_CLASSES = 10;

  private DataFingerprint() {}

  /**
   * Returns the fingerprint of the data that all nodes have in common: everything if the data are
   * shared, or only the validation and test sets if each node has its own training set.
   */
  public static String of(DataSplit data, boolean isShared) {
    long hash = mixed(mixed(Fnv.OFFSET_BASIS, data.validation()), data.test());
    int samples = data.validation().size() + data.test().size();
    if (isShared) {
      hash = mixed(hash, data.train());
      samples += data.train().size();
    }
    if (!data.clients().names().isEmpty()) {
      hash = Fnv.add(hash, data.clients().fingerprint());
    }
    List<String> classes = data.schema().target().classes();
    for (String name : classes) {
      hash = Fnv.add(hash, name.hashCode());
    }
    return "%d samples of %d features, %s, hash %016x"
        .formatted(samples, data.test().features(), describeTarget(classes), hash);
  }

  private static String describeTarget(List<String> classes) {
    return classes.isEmpty()
        ? "numbers to predict"
        : "classes "
            + String.join(", ", classes.subList(0, Math.min(classes.size(), MAX_LISTED_CLASSES)))
            + (classes.size() > MAX_LISTED_CLASSES ? " and so on" : "");
  }

  /** Mixes {@code part} into the hash with FNV-1a, one value at a time. */
  private static long mixed(long start, DataSet part) {
    long hash = Fnv.add(start, part.size());
    if (part.isSparse()) {
      hash = part.sparseRows().hashed(hash);
    } else {
      hash = mixedRows(hash, part);
    }
    for (int row = 0; row < part.size(); row++) {
      hash = Fnv.add(hash, Float.floatToRawIntBits(part.target(row)));
    }
    for (int row = 0; part.weights() != null && row < part.size(); row++) {
      hash = Fnv.add(hash, Float.floatToRawIntBits(part.weight(row)));
    }
    return hash;
  }

  /**
   * Hashes the expanded features. Adding k zeros multiplies a hash by a constant, so a one-hot
   * column takes constant time.
   */
  private static long mixedRows(long start, DataSet part) {
    long[] zeros =
        LongStream.iterate(1, factor -> Fnv.add(factor, 0)).limit(part.features() + 1L).toArray();
    RowLayout layout = part.layout();
    float[] stored = part.storedRows();
    int[] oneHot = IntStream.range(0, layout.values()).filter(layout::isOneHot).toArray();
    long hash = start;
    for (int row = 0, at = 0; row < part.size(); row++) {
      for (int value : oneHot) {
        hash = mixedNumbers(hash, stored, at, row * layout.values() + value);
        at = row * layout.values() + value;
        int first = layout.firstFeature(value);
        int end = layout.firstFeature(value + 1);
        int hot = (int) stored[at++];
        hash =
            hot < 0
                ? hash * zeros[end - first]
                : Fnv.add(hash * zeros[hot - first], Float.floatToRawIntBits(1))
                    * zeros[end - hot - 1];
      }
      hash = mixedNumbers(hash, stored, at, (row + 1) * layout.values());
      at = (row + 1) * layout.values();
    }
    return hash;
  }

  private static long mixedNumbers(long start, float[] stored, int from, int to) {
    long hash = start;
    for (int i = from; i < to; i++) {
      hash = Fnv.add(hash, Float.floatToRawIntBits(stored[i]));
    }
    return hash;
  }
}
