package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.text.NumberText;

/**
 * Encodes the cells of one column as unscaled features. Used by one thread.
 *
 * @param column zero-based position in the file; −1 if the file lacks the column, so that all
 *     values are missing
 * @param name the column's name in messages
 * @param categories the categories for one-hot encoding; null for a numeric column
 */
record ColumnEncoder(int column, String name, CategoryIndex categories, NumberText numbers) {
  int features() {
    return categories == null ? 1 : categories.size();
  }

  /**
   * Returns the number of distinct categories in the file, excluding the one added for missing
   * values.
   */
  int categoriesInFile() {
    boolean hasMissingValues = categories.find(new char[0], 0, 0) >= 0;
    return categories.size() - (hasMissingValues ? 1 : 0);
  }

  boolean isMissing(Row row) {
    if (column < 0 || column >= row.size()) {
      return true;
    }
    char[] text = row.chars();
    return categories == null
        ? NumberText.isMissingNumber(text, row.start(column), row.end(column))
        : NumberText.isMissing(text, row.start(column), row.end(column));
  }

  /** Writes a cell's features, starting at index {@code at}. */
  void encode(String file, Row row, double[] features, int at) {
    if (categories != null) {
      encodeOneHot(row, features, at);
    } else {
      features[at] = isMissing(row) ? Double.NaN : number(file, row);
    }
  }

  /** Returns whether an already encoded cell holds an unknown category. */
  boolean isUnknown(Row row, double[] features, int at) {
    if (categories == null || isMissing(row)) {
      return false;
    }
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
    categories.encodeOneHot(row.chars(), from, isMissing ? 0 : row.end(column), features, at);
  }

  private double number(String file, Row row) {
    int from = row.start(column);
    int to = row.end(column);
    double value = numbers.of(row.chars(), from, to);
    value = Double.isNaN(value) ? NumberText.parseBoolean(row.chars(), from, to) : value;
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
