package dev.starling.data.table.format;

import dev.starling.data.DateOrder;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.preprocessing.Scaling;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The table options in a data source name.
 *
 * @param target name or one-based number of the target column; "" for the last column
 * @param without names or numbers of columns to exclude
 * @param keep names or numbers of columns to keep even if they look like a row index
 * @param categorical names or numbers of columns that are categorical, whatever their cells
 * @param maxCategories number of categories above which those of such a column are pooled
 * @param embeds whether the model embeds the columns. An embedding's cost per row does not grow
 *     with its categories, and it regularizes rare ones itself.
 * @param dates the reading of dates such as 03/04/2024
 * @param sampleWeights name or number of the column of sample weights, which is also among {@code
 *     without}; "" for none
 * @param hasRobustScaling whether columns with outliers or heavy tails are compressed
 * @param reading the version of the rules for parsing and preprocessing
 */
public record TableOptions(
    String target,
    List<String> without,
    List<String> keep,
    List<String> categorical,
    int maxCategories,
    boolean embeds,
    DateOrder dates,
    String sampleWeights,
    boolean hasRobustScaling,
    Header header,
    Decimal decimal,
    Missing missing,
    Totals totals,
    ReadingVersion reading) {
  private static final int MAX_CATEGORIES = 1000;
  private static final int MAX_EMBEDDED_CATEGORIES = 100_000;

  /** A rarer category may well have no row in the training set, and so an untrained weight. */
  public static final int MIN_CATEGORY_ROWS = 3;

  /** Names of the options for delimited tables. */
  public static final Set<String> NAMES =
      new TreeSet<>(
          List.of(
              "target",
              "without",
              "keep",
              "schema",
              "by",
              "parts",
              "holdout-by",
              "categorical",
              "max-categories",
              SourceSpec.EMBED,
              "dates",
              "sample-weights",
              "header",
              "decimal",
              "missing",
              "totals",
              "encoding",
              "validation",
              "test"));

  /** Whether the first row is a header. */
  enum Header {
    AUTO,
    YES,
    NO
  }

  private enum Embed {
    YES,
    NO
  }

  /** The decimal separator. */
  enum Decimal {
    AUTO,
    POINT,
    COMMA
  }

  /** The handling of rows that hold the totals of other rows. */
  public enum Totals {
    DROP,
    KEEP
  }

  /** The handling of missing values. */
  public enum Missing {
    /** Impute the median in a numeric column and a separate category in a categorical one. */
    FILL,
    /** Drop the row. */
    DROP,
    /** Reject the file. */
    REFUSE
  }

  /** Returns the parser for the numbers of a table whose column types are to be inferred. */
  public NumberText numbers(TableFormat format) {
    return numbers(format.decimalComma());
  }

  public NumberText numbers(boolean decimalComma) {
    return reading.has(ReadingRule.OTHER_MINUS_SIGNS)
        ? NumberText.withAnyMinus(decimalComma)
        : new NumberText(decimalComma);
  }

  public static TableOptions of(SourceSpec spec) {
    String sampleWeights = spec.option("sample-weights");
    List<String> without = new ArrayList<>(spec.list("without"));
    if (!sampleWeights.isEmpty()) {
      without.add(sampleWeights);
    }
    boolean embeds = spec.choice(SourceSpec.EMBED, Embed.NO) == Embed.YES;
    return new TableOptions(
        spec.option("target"),
        List.copyOf(without),
        spec.list("keep"),
        spec.list("categorical"),
        spec.whole("max-categories", embeds ? MAX_EMBEDDED_CATEGORIES : MAX_CATEGORIES, 1),
        embeds,
        DateOrder.parse(spec.option("dates", "auto")),
        sampleWeights,
        Scaling.isRobust(spec),
        spec.choice("header", Header.AUTO),
        spec.choice("decimal", Decimal.AUTO),
        spec.choice("missing", Missing.FILL),
        spec.choice("totals", Totals.DROP),
        ReadingVersion.of(spec));
  }

  /** Returns the number of rows below which one of many categories is pooled. */
  public int minCategoryRows() {
    return embeds ? 1 : MIN_CATEGORY_ROWS;
  }
}
