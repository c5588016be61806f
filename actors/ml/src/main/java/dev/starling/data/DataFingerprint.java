package dev.starling.data;

import java.util.List;

/**
 * Says what data are in a few words that differ where the data do: how many samples, which classes,
 * and a hash of every row, label and name. Two places compare what they have read by it. Stateless.
 */
public final class DataFingerprint {
  private static final int CLASSES_TOLD = 10;
  private static final long PRIME = 0x100000001B3L;
  private static final long START = 0xCBF29CE484222325L;

  private DataFingerprint() {}

  /**
   * The print of what all places have: of everything where the data are shared, and where each has
   * its own of the held-out parts alone.
   */
  public static String of(DataSplit data, boolean isShared) {
    long hash = mixed(mixed(START, data.validation()), data.test());
    int samples = data.validation().size() + data.test().size();
    if (isShared) {
      hash = mixed(hash, data.train());
      samples += data.train().size();
    }
    List<String> classes = data.schema().target().classes();
    for (String name : classes) {
      hash = (hash ^ name.hashCode()) * PRIME;
    }
    return "%d samples of %d features, %s, hash %016x"
        .formatted(samples, data.test().features(), told(classes), hash);
  }

  private static String told(List<String> classes) {
    return classes.isEmpty()
        ? "numbers to predict"
        : "classes "
            + String.join(", ", classes.subList(0, Math.min(classes.size(), CLASSES_TOLD)))
            + (classes.size() > CLASSES_TOLD ? " and so on" : "");
  }

  /** FNV-1a, a number at a time. */
  private static long mixed(long start, DataSet part) {
    long hash = (start ^ part.size()) * PRIME;
    for (float value : part.featureArray()) {
      hash = (hash ^ Float.floatToRawIntBits(value)) * PRIME;
    }
    for (int row = 0; row < part.size(); row++) {
      hash = (hash ^ Float.floatToRawIntBits(part.target(row))) * PRIME;
    }
    return hash;
  }
}
