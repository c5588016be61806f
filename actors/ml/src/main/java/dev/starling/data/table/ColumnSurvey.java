package dev.starling.data.table;

import dev.starling.change.Change;
import dev.starling.data.BinaryText;
import dev.starling.data.ReadingVersion;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.text.NumberText;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.IOException;

/** Statistics of one column for type inference, collected in the first pass over a table. */
final class ColumnSurvey {
  /** More distinct numbers than this are measurements rather than categories. */
  private static final int FEW_NUMBERS = 12;

  private final ReadingVersion reading;
  private final boolean hasMarkers;
  private final TimeColumnGuess times;
  private final CategoryIndex texts;
  private final int maxFew;
  private long rows;
  private long missingValues;
  private long missingNumbers;
  private long wordsForMissing;
  private long numeric;
  private long distinctNumbers;
  private long leadingZeros;
  private long booleans;
  private long firstTextLine;
  private String firstText = "";
  private boolean whole = true;
  private boolean counting = true;
  private double previous;

  /**
   * @param maxFew the number of distinct values up to which every column is counted
   * @param maxCounted the same for a column of text
   * @param hasMarkers whether texts such as NA stand for missing values
   */
  ColumnSurvey(int maxFew, int maxCounted, boolean hasMarkers, ReadingVersion reading) {
    this.reading = reading;
    this.hasMarkers = hasMarkers;
    times = new TimeColumnGuess(reading);
    texts = new CategoryIndex(maxCounted);
    this.maxFew = maxFew;
  }

  void add(Row row, int column) {
    char[] text = row.chars(column);
    int from = row.start(column);
    int to = row.end(column);
    double value = row.number(column);
    boolean mayBeMarker = hasMarkers && Double.isNaN(value);
    rows++;
    if (from == to || (mayBeMarker && NumberText.isMissing(text, from, to))) {
      missingValues++;
      counting = false;
      return;
    }
    int distinct = texts.size();
    if (isCounted()) {
      texts.add(text, from, to, row.line());
    } else {
      texts.markOverflowed();
    }
    counting &= !Double.isNaN(value);
    if (mayBeMarker && NumberText.isMissingNumber(text, from, to)) {
      missingNumbers++;
      return;
    }
    if (mayBeMarker
        && reading.has(Change.WORDS_FOR_MISSING)
        && NumberText.isWordForMissing(text, from, to)) {
      wordsForMissing++;
      return;
    }
    times.add(text, from, to, row.line());
    if (Double.isNaN(value)) {
      addText(text, from, to, row.line());
      return;
    }
    numeric++;
    distinctNumbers += hasManyValues() ? 0 : texts.size() - distinct;
    leadingZeros += to - from > 2 && text[from] == '0' && value >= 1 ? 1 : 0;
    whole &= value == Math.rint(value);
    counting &= rows == 1 || value == previous + 1;
    previous = value;
  }

  private void addText(char[] text, int from, int to, long line) {
    if (!Double.isNaN(NumberText.parseBoolean(text, from, to))) {
      booleans++;

    } else if (firstText.isEmpty()) {
      firstText = new String(text, from, to - from);
      firstTextLine = line;
    }
  }

  /** Returns false once the column has many values, unless they may become categories. */
  private boolean isCounted() {
    return !hasManyValues()
        || maxFew == FrequentCategories.MAX_COUNTED
        || (texts.maxSize() > maxFew && !firstText.isEmpty() && times.isGivenUp());
  }

  boolean hasManyValues() {
    return texts.hasOverflowed() || texts.size() > maxFew;
  }

  long rows() {
    return rows;
  }

  boolean isEmpty() {
    return missingValues == rows;
  }

  /** Returns the number of cells that are missing whatever the column's type. */
  long emptyCells() {
    return missingValues;
  }

  /** Returns the number of missing values, if the column is read as numbers or as times. */
  long missingUnlessCategorical() {
    return missingValues + missingNumbers + wordsForMissing;
  }

  /** Returns whether all non-missing cells are numbers or booleans. */
  boolean holdsNumbers() {
    // Among a few repeating values, a frequent "unknown" is a category like the others.
    return firstText.isEmpty()
        && numeric + booleans > 0
        && (distinctNumbers > FEW_NUMBERS || 10 * wordsForMissing <= numeric + booleans);
  }

  /**
   * Returns whether the column is mostly numeric, so that its few text cells are probably typos.
   */
  boolean hasStrayText() {
    long textCells = textCells();
    boolean areRare =
        (textCells <= 2 && 50 * textCells <= numeric)
            || (distinctNumbers > FEW_NUMBERS && 10 * textCells <= numeric);
    if (reading.has(Change.TYPOS_AMONG_FEW_NUMBERS) && textCells > 0 && areRare) {
      return true;
    }
    // A few repeating numbers may be categories, such as 0, 1, 2 and 3+.
    boolean differ = hasManyValues() || 2L * texts.size() > rows - missingValues;
    return textCells > 0 && differ && (hasManyValues() ? 10 : 5) * textCells <= numeric;
  }

  private long textCells() {
    return rows - missingUnlessCategorical() - booleans - numeric;
  }

  /** Returns whether the column has text, but more numbers. */
  boolean isMostlyNumeric() {
    return textCells() > 0 && numeric > textCells();
  }

  /** Returns whether the column holds integers of which some, like 01234, start with a zero. */
  boolean looksLikeCodes() {
    return whole && leadingZeros > 0;
  }

  boolean hasBooleans() {
    return booleans > 0;
  }

  TimeColumnGuess times() {
    return times;
  }

  /** Returns whether the column is a row index: 0, 1, 2 … or 1, 2, 3 … */
  boolean isRowIndex() {
    double first = previous - (rows - 1);
    return counting && rows > 2 && (first == 0 || first == 1);
  }

  boolean holdsWholeNumbers() {
    return whole && numeric == rows;
  }

  /**
   * Returns whether the column looks like a text identifier, with more distinct values than half
   * its rows.
   */
  boolean isIdentifier() {
    return !holdsNumbers() && 2L * Math.min(maxFew, texts.size()) > rows;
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

  void write(DataOutput out) throws IOException {
    out.writeLong(rows);
    out.writeDouble(previous);
    out.writeBoolean(counting);
    out.writeBoolean(whole);
    out.writeLong(missingValues);
    out.writeLong(missingNumbers);
    out.writeLong(wordsForMissing);
    out.writeLong(numeric);
    out.writeLong(leadingZeros);
    out.writeLong(booleans);
    out.writeLong(distinctNumbers);
    BinaryText.write(out, firstText);
    out.writeLong(firstTextLine);
    texts.write(out);
    times.write(out);
  }

  /** Adds the statistics of later rows, as {@link #write} has written them. */
  void merge(DataInputStream in) throws IOException {
    long added = in.readLong();
    double last = in.readDouble();
    counting &= in.readBoolean() && (rows == 0 || added == 0 || last == previous + added);
    previous = added == 0 ? previous : last;
    rows += added;
    whole &= in.readBoolean();
    missingValues += in.readLong();
    missingNumbers += in.readLong();
    wordsForMissing += in.readLong();
    numeric += in.readLong();
    leadingZeros += in.readLong();
    booleans += in.readLong();
    // A lower bound, because the other rows may have the same numbers.
    distinctNumbers = Math.max(distinctNumbers, in.readLong());
    String text = BinaryText.read(in);
    long line = in.readLong();
    if (firstText.isEmpty()) {
      firstText = text;
      firstTextLine = line;
    }
    texts.merge(in);
    times.merge(in);
  }
}
