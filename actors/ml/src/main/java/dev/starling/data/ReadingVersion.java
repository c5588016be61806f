package dev.starling.data;

/**
 * The version of the rules by which tables and LIBSVM files are parsed, split and preprocessed. A
 * stored run names its version in {@code data.reading}, so that it keeps its results. Code that
 * changes the result for a file that an earlier version accepted must check {@link #isAtLeast}.
 */
public enum ReadingVersion {
  /** The first release: no column is dropped, and only regression data are scaled. */
  V1,
  /** Standardization, one-hot encoding and imputation. */
  V2,
  /** Adds, among others, dates, pooled categories and scaling that withstands outliers. */
  V3;

  /** The name of the source option. */
  public static final String OPTION = "reading";

  /** The version of new runs, and of a source without the option. */
  public static final ReadingVersion LATEST = V3;

  /**
   * Returns the version that {@code source} asks for.
   *
   * @throws DataException if there is no such version
   */
  public static ReadingVersion of(SourceSpec source) {
    int number = source.whole(OPTION, LATEST.number(), 1);
    for (ReadingVersion version : values()) {
      if (version.number() == number) {
        return version;
      }
    }
    throw new DataException(
        "data '%s': reading must be between 1 and %d, was %d"
            .formatted(source.text(), LATEST.number(), number));
  }

  /** Returns the value of {@code data.reading}. */
  public int number() {
    return switch (this) {
      case V1 -> 1;
      case V2 -> 2;
      case V3 -> 3;
    };
  }

  public boolean isAtLeast(ReadingVersion other) {
    return number() >= other.number();
  }
}
