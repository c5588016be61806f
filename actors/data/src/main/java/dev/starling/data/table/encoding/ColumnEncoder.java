package dev.starling.data.table.encoding;

import dev.starling.data.DataException;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.TimeFeatures;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.text.LetterCase;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.Spelling;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes the cells of one column as unscaled features, for training and for inference. Immutable.
 *
 * @param column zero-based position in the file; −1 if the file lacks the column, so that all
 *     values are missing
 * @param name the column's name in messages
 * @param categories the categories for one-hot encoding; null unless the column is categorical
 * @param isPooled see {@link FeatureColumn#isPooled}
 * @param time null unless the column holds times
 * @param mayListMarkers whether a text such as NA is a category if it is among the categories
 * @param bySpelling finds a category that a later file stores in another type
 * @param byFoldedCase finds a category in another letter case; empty if case matters
 */
public record ColumnEncoder(
    int column,
    String name,
    CategoryIndex categories,
    boolean isPooled,
    TimeFeatures time,
    NumberText numbers,
    boolean mayListMarkers,
    Map<String, Integer> bySpelling,
    Map<String, Integer> byFoldedCase) {
  /** The value of a cell that does not have the type of its column. */
  static final double INVALID = Double.POSITIVE_INFINITY;

  /** Returns the encoder of a model's column, for the cells at position {@code column}. */
  public static ColumnEncoder of(
      int column, FeatureColumn known, NumberText numbers, ReadingVersion reading) {
    CategoryIndex categories = known.isCategorical() ? CategoryIndex.of(known.categories()) : null;
    return new ColumnEncoder(
        column,
        known.name(),
        categories,
        known.isPooled(),
        known.time(),
        numbers,
        reading.has(ReadingRule.OWN_MISSING_MARKS),
        reading.has(ReadingRule.STORED_TYPES) ? Spelling.indicesOf(known.categories()) : Map.of(),
        known.ignoresCase() ? foldedIndices(known.categories()) : Map.of());
  }

  private static Map<String, Integer> foldedIndices(List<String> categories) {
    Map<String, Integer> indices = new HashMap<>();
    for (int i = 0; i < categories.size(); i++) {
      indices.putIfAbsent(LetterCase.folded(categories.get(i)), i);
    }
    return indices;
  }

  /** Returns the encoder of times, or of numbers if {@code time} is null. */
  public static ColumnEncoder ofNumbers(
      int column, String name, TimeFeatures time, NumberText numbers) {
    return new ColumnEncoder(column, name, null, false, time, numbers, false, Map.of(), Map.of());
  }

  /** Returns a one-hot encoder of the same column. */
  public ColumnEncoder with(List<String> newCategories, boolean poolsOthers, boolean ignoresCase) {
    return new ColumnEncoder(
        column,
        name,
        CategoryIndex.of(newCategories),
        poolsOthers,
        null,
        numbers,
        true,
        Map.of(),
        ignoresCase ? foldedIndices(newCategories) : Map.of());
  }

  /** Returns the column's description for a model, without scales or an imputation value. */
  public FeatureColumn unfitted() {
    return new FeatureColumn(
        name,
        categories == null ? List.of() : categories.categories(),
        0,
        Collections.nCopies(features(), Scale.NONE),
        isPooled,
        time,
        !byFoldedCase.isEmpty());
  }

  public int features() {
    if (categories != null) {
      return categories.size() + (isPooled ? 1 : 0);
    }
    return time == null ? 1 : time.size();
  }

  /** Returns the number of categories, excluding the one added for missing values. */
  int categoriesInFile() {
    boolean hasMissingValues = categories.find(FeatureColumn.MISSING) >= 0;
    return categories.size() - (hasMissingValues ? 1 : 0);
  }

  public boolean isMissing(Column cells, int entry) {
    if (!cells.isText(entry) || !Double.isNaN(cells.number(entry))) {
      return false;
    }
    String text = cells.text(entry);
    return categories == null
        ? NumberText.isMissingNumber(text) || NumberText.isWordForMissing(text)
        : NumberText.isMissing(text)
            && (text.isEmpty() || !mayListMarkers || categories.find(text) < 0);
  }

  /** Returns the index of the category that a text spells; −1 if there is none. */
  public int indexOf(String text) {
    int index = categories.find(text);
    return index >= 0 || byFoldedCase.isEmpty()
        ? index
        : byFoldedCase.getOrDefault(LetterCase.folded(text), -1);
  }

  /** Returns an entry as {@link SampleBlock.Values} holds it, or {@link #INVALID}. */
  double value(Column cells, int entry) {
    boolean isMissing = isMissing(cells, entry);
    if (categories != null) {
      int index = indexOf(isMissing ? FeatureColumn.MISSING : cells.text(entry));
      if (index < 0 && !bySpelling.isEmpty()) {
        index = bySpelling.getOrDefault(cells.spelling(entry), -1);
      }
      return index < 0 && isPooled ? categories.size() : index;
    }
    if (isMissing) {
      return Double.NaN;
    }
    double value =
        time == null
            ? number(cells, entry)
            : cells.epochSeconds(entry, time.order(), ReadingVersion.LATEST);
    return Double.isNaN(value) ? INVALID : value;
  }

  /**
   * Adds the rows of a block to the counts of their categories. A known category keeps its
   * spelling, and a missing value is {@link FeatureColumn#MISSING}.
   */
  public void count(ColumnBlock block, CategoryIndex counted) {
    Column cells = block.column(column);
    int[] rows = cells.rowsOfEntries();
    for (int entry = 0; entry < rows.length; entry++) {
      if (rows[entry] > 0) {
        int index = (int) value(cells, entry);
        String category =
            index >= 0 && index < categories.size()
                ? categories.category(index)
                : isMissing(cells, entry) ? FeatureColumn.MISSING : cells.text(entry);
        counted.addRows(category, rows[entry]);
      }
    }
  }

  private double number(Column cells, int entry) {
    double value = cells.number(entry);
    value = Double.isNaN(value) ? numbers.of(cells.text(entry)) : value;
    return Double.isNaN(value) ? NumberText.parseBoolean(cells.text(entry)) : value;
  }

  /** Returns the values of a block's columns, each of which is encoded on request. */
  public static SampleBlock encode(
      String file, List<ColumnEncoder> encoders, ColumnBlock block, double[] targets) {
    return new SampleBlock(
        targets,
        index -> {
          ColumnEncoder encoder = encoders.get(index);
          Column cells = block.column(encoder.column);
          double[] values = new double[cells.entries()];
          for (int entry = 0; entry < values.length; entry++) {
            values[entry] = encoder.value(cells, entry);
            if (values[entry] == INVALID) {
              throw firstInvalid(file, encoders, block);
            }
          }
          return new SampleBlock.Values(cells.codes(), values);
        });
  }

  private static DataException firstInvalid(
      String file, List<ColumnEncoder> encoders, ColumnBlock block) {
    List<Column> columns = encoders.stream().map(encoder -> block.column(encoder.column)).toList();
    for (int row = 0; ; row++) {
      for (int i = 0; i < columns.size(); i++) {
        Column cells = columns.get(i);
        if (encoders.get(i).value(cells, cells.codes()[row]) == INVALID) {
          return encoders.get(i).invalid(file, block.lines()[row], cells.textInRow(row));
        }
      }
    }
  }

  private DataException invalid(String file, long line, String cell) {
    String expected = time == null ? "a finite number" : "a date such as 2024-01-31";
    return new DataException(
            "%s: row %d, %s contains '%s'; expected %s%s"
                .formatted(
                    file, line, name, cell, expected, time == null ? "" : " or 2024-01-31T17:30"))
        .sharing(
            "row %d, column %d is not " + expected + "; correct it or leave it empty",
            line,
            column + 1L);
  }

  /** Returns for each row the first column that has a missing value; null for a complete row. */
  public static ColumnEncoder[] firstMissing(List<ColumnEncoder> encoders, ColumnBlock block) {
    ColumnEncoder[] first = new ColumnEncoder[block.rows()];
    for (ColumnEncoder encoder : encoders) {
      Column cells = block.column(encoder.column);
      for (int row = 0; row < first.length; row++) {
        if (first[row] == null && encoder.isMissing(cells, cells.codes()[row])) {
          first[row] = encoder;
        }
      }
    }
    return first;
  }
}
