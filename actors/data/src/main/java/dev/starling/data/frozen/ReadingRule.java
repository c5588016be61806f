package dev.starling.data.frozen;

/**
 * A rule of reading that some stored runs predate, with the first {@link ReadingVersion} that has
 * it. Without the rule, a file gives other rows or features, or is read where it is now refused.
 */
public enum ReadingRule {
  /** Tables are standardized, one-hot encoded and imputed. */
  PREPROCESSING(2),
  /** ARFF files are read. */
  ARFF(3),
  /** Quotes in delimited text are checked. */
  CHECKED_QUOTES(3),
  /** Dates become numeric features. */
  DATES(3),
  /** Numbers such as 1.234,5 are evidence of the decimal separator. */
  GROUPED_DECIMALS(3),
  /** A LIBSVM label may carry a sample weight. */
  LIBSVM_WEIGHTS(3),
  /** Repeated headers, units and totals are dropped. */
  NON_SAMPLE_ROWS(3),
  /** Typographic minus signs are read. */
  OTHER_MINUS_SIGNS(3),
  /** Heavy-tailed columns are scaled robustly by default. */
  ROBUST_SCALING(3),
  /** LIBSVM data stay sparse. */
  SPARSE_LIBSVM(3),
  /** The hold-out is stratified, and categories come from the training set alone. */
  STRATIFIED_SPLIT(3),
  /** A few words among numbers are refused even if the numbers repeat. */
  TYPOS_AMONG_FEW_NUMBERS(3),
  /** Further words count as missing values. */
  WORDS_FOR_MISSING(3),
  /** Timestamps may have weekdays, zone names and typographic spaces. */
  MORE_TIME_FORMS(4),
  /** In ARFF and JSON, only the format's own mark is a missing value. */
  OWN_MISSING_MARKS(4),
  /** A folder with _SUCCESS or names such as part-00000 is one table. */
  PART_FILES(5),
  /** A header is recognized although some of its names occur as values. */
  NAMES_AMONG_VALUES(6),
  /** Validation rows keep their sample weights. */
  WEIGHTED_VALIDATION(6),
  /** Spark's escaped quotes, and Hive's delimiter and null, are read. */
  BACKSLASHES(6),
  /** Files that a table's log shows to be dead are refused. */
  DEAD_FILES(6),
  /** The file part.2 precedes part.10. */
  NUMBERED_PARTS(6),
  /** A value means the same in whatever type or unit a file stores it. */
  STORED_TYPES(6),
  /** Parquet's lists of one length, and Spark's vectors, may be features. */
  VECTORS(6),
  /** A sharded table validates on twice as many rows. */
  LARGER_VALIDATION_SAMPLE(6),
  /** A sharded table takes its categories and class weights from the training set. */
  SHARDED_HOLD_OUT(6),
  /** If many rows are duplicates, copies share one set. */
  COPIES_IN_ONE_SET(7),
  /** Test rows, and the held-out table of node-local data, keep their sample weights. */
  WEIGHTED_TEST(7),
  /** Parquet's TIME may hold durations, as fastparquet's does. */
  DURATIONS_AS_TIME(7),
  /** DuckLake's files are refused beside one of its delete files. */
  DUCKLAKE_DELETES(7),
  /** Rows that belong together are held out together without an option. */
  RELATED_ROWS(8),
  /** A category is the same in any letter case. */
  ANY_CASE(8),
  /** The client 2.0 precedes 10.0, and the folder client=2 precedes client=10. */
  NUMBERED_CLIENTS(9);

  final int since;

  ReadingRule(int since) {
    this.since = since;
  }
}
