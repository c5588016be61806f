package dev.starling.data.table;

import dev.starling.data.text.NumberText;

/** What the cells of one column are, counted while a table is read for the first time. */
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
   * @param mostTexts different cells of which it keeps count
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

  /** Cells that hold nothing, whatever the others hold. */
  long emptyCells() {
    return gaps;
  }

  /** Cells that hold nothing where the others hold numbers. */
  long missingNumbers() {
    return missingNumbers;
  }

  /** All cells that hold nothing. */
  long gaps() {
    return holdsNumbers() ? gaps + missingNumbers : gaps;
  }

  /** Whether all that it holds can be taken for numbers. */
  boolean holdsNumbers() {
    return firstWord.isEmpty() && numeric + truths > 0;
  }

  /** Whether it holds words and so many numbers that the words look like slips. */
  boolean holdsStrayWords() {
    long words = rows - gaps - missingNumbers - truths - numeric;
    // Few numbers that repeat may be categories, such as 0, 1, 2 and 3+.
    boolean differ = texts.isOverflown() || 2L * texts.size() > rows - gaps;
    return words > 0 && differ && (texts.isOverflown() ? 10 : 5) * words <= numeric;
  }

  /** Whether it numbers the rows: 0, 1, 2 … or 1, 2, 3 … */
  boolean countsRows() {
    return counting && rows > 2;
  }

  boolean holdsWholeNumbers() {
    return whole && numeric == rows;
  }

  /** Whether nearly every row has a word of its own. */
  boolean namesRows() {
    return !holdsNumbers() && 2L * texts.size() > rows;
  }

  /** The different cells that are no gaps, and how often each came. */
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
