package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.text.NumberText;

/**
 * Turns the cells of one column into features, before they are scaled. Used by one thread.
 *
 * @param column where it stands in the file, from 0; −1 when the file lacks it, and all are gaps
 * @param name what it is called in messages
 * @param words of which each becomes a feature; null for numbers
 */
record ColumnCoder(int column, String name, CategoryIndex words, NumberText numbers) {
  int features() {
    return words == null ? 1 : words.size();
  }

  /** How many different words stand in the column, without the one that Starling has for gaps. */
  int wordsInFile() {
    boolean hasGaps = words.find(new char[0], 0, 0) >= 0;
    return words.size() - (hasGaps ? 1 : 0);
  }

  boolean isMissing(Row row) {
    if (column < 0 || column >= row.size()) {
      return true;
    }
    char[] text = row.chars();
    return words == null
        ? NumberText.isMissingNumber(text, row.start(column), row.end(column))
        : NumberText.isMissing(text, row.start(column), row.end(column));
  }

  /** Writes the features of a cell, the first at {@code at}. */
  void code(String file, Row row, double[] features, int at) {
    if (words != null) {
      codeWord(row, features, at);
    } else {
      features[at] = isMissing(row) ? Double.NaN : number(file, row);
    }
  }

  /** Whether a cell that has been coded holds a word that is none of those known. */
  boolean isUnknown(Row row, double[] features, int at) {
    if (words == null || isMissing(row)) {
      return false;
    }
    for (int i = 0; i < words.size(); i++) {
      if (features[at + i] != 0) {
        return false;
      }
    }
    return true;
  }

  private void codeWord(Row row, double[] features, int at) {
    for (int i = 0; i < words.size(); i++) {
      features[at + i] = 0;
    }
    boolean isMissing = isMissing(row);
    int from = isMissing ? 0 : row.start(column);
    int index = words.find(row.chars(), from, isMissing ? 0 : row.end(column));
    if (index >= 0) {
      features[at + index] = 1;
    }
  }

  private double number(String file, Row row) {
    int from = row.start(column);
    int to = row.end(column);
    double value = numbers.of(row.chars(), from, to);
    value = Double.isNaN(value) ? NumberText.truth(row.chars(), from, to) : value;
    if (Double.isNaN(value)) {
      throw ShareableText.attach(
          new DataException(
              "%s: row %d, %s holds '%s' where a finite number is needed"
                  .formatted(file, row.line(), name, row.cell(column))),
          "row %d, column %d is not a finite number; correct it or leave it empty",
          row.line(),
          column + 1L);
    }
    return value;
  }
}
