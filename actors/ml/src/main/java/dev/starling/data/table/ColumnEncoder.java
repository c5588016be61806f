package dev.starling.data.table;

import dev.starling.change.Change;
import dev.starling.data.DataException;
import dev.starling.data.FeatureColumn;
import dev.starling.data.ReadingVersion;
import dev.starling.data.Scale;
import dev.starling.data.ShareableText;
import dev.starling.data.TimeFeatures;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TimeText;
import java.util.Collections;
import java.util.List;

/**
 * Encodes the cells of one column as unscaled features, for training and for inference. Used by one
 * thread.
 *
 * @param column zero-based position in the file; −1 if the file lacks the column, so that all
 *     values are missing
 * @param name the column's name in messages
 * @param categories the categories for one-hot encoding; null unless the column is categorical
 * @param isPooled see {@link FeatureColumn#isPooled}
 * @param time null unless the column holds times
 * @param mayListMarkers whether a text such as NA is a category if it is among the categories
 */
record ColumnEncoder(
    int column,
    String name,
    CategoryIndex categories,
    boolean isPooled,
    TimeFeatures time,
    NumberText numbers,
    boolean mayListMarkers) {

  /** Returns the encoder of a model's column, for the cells at position {@code column}. */
  static ColumnEncoder of(
      int column, FeatureColumn known, NumberText numbers, ReadingVersion reading) {
    CategoryIndex categories = known.isCategorical() ? CategoryIndex.of(known.categories()) : null;
    return new ColumnEncoder(
        column,
        known.name(),
        categories,
        known.isPooled(),
        known.time(),
        numbers,
        reading.has(Change.OWN_MISSING_MARKS));
  }

  /** Returns the encoder of times, or of numbers if {@code time} is null. */
  static ColumnEncoder ofNumbers(int column, String name, TimeFeatures time, NumberText numbers) {
    return new ColumnEncoder(column, name, null, false, time, numbers, false);
  }

  /** Returns a one-hot encoder of the same column. */
  ColumnEncoder with(List<String> newCategories, boolean poolsOthers) {
    return new ColumnEncoder(
        column, name, CategoryIndex.of(newCategories), poolsOthers, null, numbers, true);
  }

  /** Returns the column's description for a model, without scales or an imputation value. */
  FeatureColumn unfitted() {
    return new FeatureColumn(
        name,
        categories == null ? List.of() : categories.categories(),
        0,
        Collections.nCopies(features(), Scale.NONE),
        isPooled,
        time);
  }

  int features() {
    if (categories != null) {
      return categories.size() + (isPooled ? 1 : 0);
    }
    return time == null ? 1 : time.size();
  }

  /** Returns the number of categories, excluding the one added for missing values. */
  int categoriesInFile() {
    boolean hasMissingValues = categories.find(new char[0], 0, 0) >= 0;
    return categories.size() - (hasMissingValues ? 1 : 0);
  }

  boolean isMissing(Row row) {
    if (!Double.isNaN(row.number(column))) {
      return false;
    }
    char[] text = row.chars(column);
    int from = row.start(column);
    int to = row.end(column);
    return categories == null
        ? NumberText.isMissingNumber(text, from, to) || NumberText.isWordForMissing(text, from, to)
        : NumberText.isMissing(text, from, to)
            && (from == to || !mayListMarkers || categories.find(text, from, to) < 0);
  }

  /** Writes a cell's features, starting at index {@code at}. */
  void encode(String file, Row row, double[] features, int at) {
    if (categories != null) {
      encodeOneHot(row, features, at);
    } else if (time != null) {
      time.encode(isMissing(row) ? Double.NaN : epochSeconds(file, row), features, at);
    } else {
      features[at] = isMissing(row) ? Double.NaN : number(file, row);
    }
  }

  /** Returns whether an already encoded cell holds a category for which there is no feature. */
  boolean isUnknown(Row row, double[] features, int at) {
    return categories != null && !isPooled && hasNoCategory(features, at) && !isMissing(row);
  }

  private boolean hasNoCategory(double[] features, int at) {
    for (int i = 0; i < categories.size(); i++) {
      if (features[at + i] != 0) {
        return false;
      }
    }
    return true;
  }

  private void encodeOneHot(Row row, double[] features, int at) {
    boolean isMissing = isMissing(row);
    int from = isMissing ? 0 : row.start(column);
    categories.encodeOneHot(row.chars(column), from, isMissing ? 0 : row.end(column), features, at);
    if (isPooled) {
      features[at + categories.size()] = hasNoCategory(features, at) ? 1 : 0;
    }
  }

  double epochSeconds(String file, Row row) {
    double seconds = TimeText.epochSeconds(row.cell(column), time.order(), ReadingVersion.LATEST);
    if (Double.isNaN(seconds)) {
      throw ShareableText.attach(
          new DataException(
              "%s: row %d, %s contains '%s'; expected a date such as 2024-01-31 or 2024-01-31T17:30"
                  .formatted(file, row.line(), name, row.cell(column))),
          "row %d, column %d is not a date such as 2024-01-31; correct it or leave it empty",
          row.line(),
          column + 1L);
    }
    return seconds;
  }

  double number(String file, Row row) {
    if (!Double.isNaN(row.number(column))) {
      return row.number(column);
    }
    char[] text = row.chars(column);
    double value = numbers.of(text, row.start(column), row.end(column));
    value =
        Double.isNaN(value)
            ? NumberText.parseBoolean(text, row.start(column), row.end(column))
            : value;
    if (Double.isNaN(value)) {
      throw ShareableText.attach(
          new DataException(
              "%s: row %d, %s contains '%s'; expected a finite number"
                  .formatted(file, row.line(), name, row.cell(column))),
          "row %d, column %d is not a finite number; correct it or leave it empty",
          row.line(),
          column + 1L);
    }
    return value;
  }
}
