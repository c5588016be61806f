package dev.starling.data.table;

import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.text.NumberText;

/** Statistics of one column for type inference, collected in the first pass over a table. */
final class ColumnSurvey {
  private final NumberText numbers;
  private final CategoryIndex texts;
  private long rows;
  private long missingValues;
  private long missingNumbers;
  private long numeric;
  private long booleans;
  private long firstTextLine;
  private String firstText = "";
  private boolean whole = true;
  private boolean counting = true;
  private double previous;

  /**
   * @param maxDistinct maximum number of distinct cell values to count
   */
  ColumnSurvey(NumberText numbers, int maxDistinct) {
    this.numbers = numbers;
    this.texts = new CategoryIndex(maxDistinct);
  }

  void add(char[] text, int from, int to, long line) {
    rows++;
    if (NumberText.isMissing(text, from, to)) {
      missingValues++;
      counting = false;
      return;
    }
    if (!texts.hasOverflowed()) {
      texts.add(text, from, to, line);
    }
    double value = numbers.of(text, from, to);
    if (Double.isNaN(value)) {
      addText(text, from, to, line);
      return;
    }
    numeric++;
    whole &= value == Math.rint(value);
    counting &= rows == 1 ? value == 0 || value == 1 : value == previous + 1;
    previous = value;
  }

  private void addText(char[] text, int from, int to, long line) {
    counting = false;
    if (!Double.isNaN(NumberText.parseBoolean(text, from, to))) {
      booleans++;
    } else if (NumberText.isMissingNumber(text, from, to)) {
      missingNumbers++;
    } else if (firstText.isEmpty()) {
      firstText = new String(text, from, to - from);
      firstTextLine = line;
    }
  }

  long rows() {
    return rows;
  }

  boolean isEmpty() {
    return missingValues == rows;
  }

  boolean hasMissingValues() {
    return missingValues > 0 || (holdsNumbers() && missingNumbers > 0);
  }

  /** Returns the number of cells that are missing whatever the column's type. */
  long emptyCells() {
    return missingValues;
  }

  /** Returns the number of cells that count as missing only in a numeric column. */
  long missingNumbers() {
    return missingNumbers;
  }

  /** Returns the total number of missing values. */
  long missingValues() {
    return holdsNumbers() ? missingValues + missingNumbers : missingValues;
  }

  /** Returns whether all non-missing cells are numbers or booleans. */
  boolean holdsNumbers() {
    return firstText.isEmpty() && numeric + booleans > 0;
  }

  /**
   * Returns whether the column is mostly numeric, so that its few text cells are probably typos.
   */
  boolean hasStrayText() {
    long textCells = rows - missingValues - missingNumbers - booleans - numeric;
    // A few repeating numbers may be categories, such as 0, 1, 2 and 3+.
    boolean differ = texts.hasOverflowed() || 2L * texts.size() > rows - missingValues;
    return textCells > 0 && differ && (texts.hasOverflowed() ? 10 : 5) * textCells <= numeric;
  }

  /** Returns whether the column is a row index: 0, 1, 2 … or 1, 2, 3 … */
  boolean isRowIndex() {
    return counting && rows > 2;
  }

  boolean holdsWholeNumbers() {
    return whole && numeric == rows;
  }

  /**
   * Returns whether the column looks like a text identifier, with more distinct values than half
   * its rows.
   */
  boolean isIdentifier() {
    return !holdsNumbers() && 2L * texts.size() > rows;
  }

  /** Returns the distinct non-missing values and their counts. */
  CategoryIndex texts() {
    return texts;
  }

  String firstText() {
    return firstText;
  }

  long firstTextLine() {
    return firstTextLine;
  }
}
