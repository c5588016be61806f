package dev.starling.data.table;

import dev.starling.data.ReadingVersion;
import dev.starling.data.SourceSpec;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The table options in a data source name.
 *
 * @param target name or one-based number of the target column; "" for the last column
 * @param without names or numbers of columns to exclude
 * @param keep names or numbers of columns to keep even if they look like a row index
 * @param encoding a charset name such as {@code windows-1251}; "" to detect it
 * @param reading the version of the rules for parsing and preprocessing
 */
public record TableOptions(
    String target,
    List<String> without,
    List<String> keep,
    Header header,
    Decimal decimal,
    Missing missing,
    String encoding,
    ReadingVersion reading) {
  /** Names of the options for delimited tables. */
  static final Set<String> NAMES =
      new TreeSet<>(
          List.of(
              "target",
              "without",
              "keep",
              "by",
              "holdout-by",
              "header",
              "decimal",
              "missing",
              "encoding",
              "validation",
              "test"));

  /** Whether the first row is a header. */
  enum Header {
    AUTO,
    YES,
    NO
  }

  /** The decimal separator. */
  enum Decimal {
    AUTO,
    POINT,
    COMMA
  }

  /** The handling of missing values. */
  enum Missing {
    /** Impute the median in a numeric column and a separate category in a categorical one. */
    FILL,
    /** Drop the row. */
    DROP,
    /** Reject the file. */
    REFUSE
  }

  public static TableOptions of(SourceSpec spec) {
    return new TableOptions(
        spec.options().getOrDefault("target", ""),
        spec.list("without"),
        spec.list("keep"),
        spec.choice("header", Header.AUTO),
        spec.choice("decimal", Decimal.AUTO),
        spec.choice("missing", Missing.FILL),
        spec.options().getOrDefault("encoding", ""),
        ReadingVersion.of(spec));
  }
}
