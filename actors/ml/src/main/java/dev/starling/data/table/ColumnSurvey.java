package dev.starling.data.table;

import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.text.NumberText;

/** Statistics of one column for type inference, collected in the first pass over a table. */
final class ColumnSurvey {
  private final NumberText numbers;
  private final CategoryIndex texts;
  private long rows;
  private long gaps;
  private long missingNumbers;
  private long numeric;
  private long truths;
  private long firstWordLine;
  private String firstWord = "";
  private boolean whole = true;
  private boolean counting = true;
  private double previous;

  /**
   * @param mostTexts maximum number of distinct cell values to count
   */
  ColumnSurvey(NumberText numbers, int mostTexts) {
    this.numbers = numbers;
    this.texts = new CategoryIndex(mostTexts);
  }

  void add(char[] text, int from, int to, long line) {
    rows++;
    if (NumberText.isMissing(text, from, to)) {
      gaps++;
      counting = false;
      return;
    }
    if (!texts.isOverflown()) {
      texts.add(text, from, to, line);
    }
    double value = numbers.of(text, from, to);
    if (Double.isNaN(value)) {
      addWord(text, from, to, line);
      return;
    }
    numeric++;
    whole &= value == Math.rint(value);
    counting &= rows == 1 ? value == 0 || value == 1 : value == previous + 1;
    previous = value;
  }

  private void addWord(char[] text, int from, int to, long line) {
    counting = false;
    if (!Double.isNaN(NumberText.truth(text, from, to))) {
      truths++;
    } else if (NumberText.isMissingNumber(text, from, to)) {
      missingNumbers++;
    } else if (firstWord.isEmpty()) {
      firstWord = new String(text, from, to - from);
      firstWordLine = line;
    }
  }

  long rows() {
    return rows;
  }

  boolean isEmpty() {
    return gaps == rows;
  }

  boolean hasGaps() {
    return gaps > 0 || (holdsNumbers() && missingNumbers > 0);
  }

  /** Returns the number of cells that are missing whatever the column's type. */
  long emptyCells() {
    return gaps;
  }

  /** Returns the number of cells that count as missing only in a numeric column. */
  long missingNumbers() {
    return missingNumbers;
  }

  /** Returns the total number of missing values. */
  long gaps() {
    return holdsNumbers() ? gaps + missingNumbers : gaps;
  }

  /** Returns whether all non-missing cells are numbers or booleans. */
  boolean holdsNumbers() {
    return firstWord.isEmpty() && numeric + truths > 0;
  }

  /**
   * Returns whether the column is mostly numeric, so that its few text cells are probably typos.
   */
  boolean holdsStrayWords() {
    long words = rows - gaps - missingNumbers - truths - numeric;
    // A few repeating numbers may be categories, such as 0, 1, 2 and 3+.
    boolean differ = texts.isOverflown() || 2L * texts.size() > rows - gaps;
    return words > 0 && differ && (texts.isOverflown() ? 10 : 5) * words <= numeric;
  }

  /** Returns whether the column is a row index: 0, 1, 2 … or 1, 2, 3 … */
  boolean countsRows() {
    return counting && rows > 2;
  }

  boolean holdsWholeNumbers() {
    return whole && numeric == rows;
  }

  /**
   * Returns whether the column looks like a text identifier, with more distinct values than half
   * its rows.
   */
  boolean namesRows() {
    return !holdsNumbers() && 2L * texts.size() > rows;
  }

  /** Returns the distinct non-missing values and their counts. */
  CategoryIndex texts() {
    return texts;
  }

  String firstWord() {
    return firstWord;
  }

  long firstWordLine() {
    return firstWordLine;
  }
}
