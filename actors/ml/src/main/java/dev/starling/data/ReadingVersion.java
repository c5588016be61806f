package dev.starling.data;

/**
 * The version of the rules by which tables and LIBSVM files are parsed, split and preprocessed. A
 * stored run names its version in {@code data.reading}, so that it keeps its results. Code that
 * changes the result for a file that an earlier version accepted must check a {@link Rule}.
 */
public enum ReadingVersion {
  /** The first release: no column is dropped, and only regression data are scaled. */
  V1,
  /** Standardization, one-hot encoding and imputation. */
  V2,
  V3,
  V4,
  V5;

  /** A change to the reading, and the version that introduced it. */
  public enum Rule {
    ARFF(V3),
    CHECKED_QUOTES(V3),
    DATES(V3),
    /** Numbers such as 1.234,5 count as evidence of the decimal separator. */
    GROUPED_DECIMALS(V3),
    LIBSVM_WEIGHTS(V3),
    /** The format is inferred from several lines, however long they are. */
    LONG_HEAD(V3),
    MORE_CODE_PAGES(V3),
    /** Repeated headers, units and totals are dropped. */
    NON_SAMPLE_ROWS(V3),
    OTHER_MINUS_SIGNS(V3),
    ROBUST_SCALING(V3),
    SPARSE_LIBSVM(V3),
    /** The hold-out is stratified, and categories come from the training set alone. */
    STRATIFIED_SPLIT(V3),
    /** A few words among numbers are refused even if the numbers repeat. */
    TYPOS_AMONG_FEW_NUMBERS(V3),
    UNIQUE_COLUMN_NAMES(V3),
    WORDS_FOR_MISSING(V3),
    /** Timestamps with weekdays, zone names and typographic spaces. */
    MORE_TIME_FORMS(V4),
    /** In ARFF and JSON only the format's own mark is a missing value, so NA may be a category. */
    OWN_MISSING_MARKS(V4),
    /** The 07:00 after a date is a time of day rather than a feature of LIBSVM. */
    TIMESTAMPS_BEFORE_LIBSVM(V4),
    /** A folder of text tables with _SUCCESS or names such as part-00000 is one table. */
    PART_FILES(V5);

    private final ReadingVersion since;

    Rule(ReadingVersion since) {
      this.since = since;
    }
  }

  /** The name of the source option. */
  public static final String OPTION = "reading";

  /** The version of new runs, and of a source without the option. */
  public static final ReadingVersion LATEST = V5;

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
    return ordinal() + 1;
  }

  public boolean has(Rule rule) {
    return compareTo(rule.since) >= 0;
  }
}
