package dev.starling.data.table.survey;

import dev.starling.data.Bytes;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.text.NumberText;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Statistics of one column for type inference, collected in the first pass over a table. */
public final class ColumnSurvey {
  /** More distinct numbers than this are measurements rather than categories. */
  private static final int FEW_NUMBERS = 12;

  /** Bounds the memory for a column of free text. */
  private static final int MAX_COUNTED_CHARS = 1 << 23;

  private enum Kind {
    MISSING,
    MISSING_NUMBER,
    WORD_FOR_MISSING,
    NUMBER,
    BOOLEAN,
    TEXT
  }

  private final ReadingVersion reading;
  private final boolean hasMarkers;
  private final TimeColumnGuess times;
  private final CategoryIndex texts;
  private final int maxFew;
  private final Moments trainingMoments = new Moments();
  private boolean countsAll;

  /** The cells of each {@link Kind}. */
  private final long[] cells = new long[Kind.values().length];

  private long rows;
  private long valuesInTraining;
  private long missingInTraining;
  private long distinctNumbers;
  private boolean hasLeadingZeros;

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
  public ColumnSurvey(int maxFew, int maxCounted, boolean hasMarkers, ReadingVersion reading) {
    this.reading = reading;
    this.hasMarkers = hasMarkers;
    times = new TimeColumnGuess(reading);
    texts = new CategoryIndex(maxCounted);
    this.maxFew = maxFew;
    countsAll = maxFew == TableSurvey.MAX_COUNTED;
  }

  /**
   * Adds the cells of a block. The result does not depend on where the blocks end.
   *
   * @param isTraining 1 for a training row, else 0
   */
  public void add(Column column, long[] lines, byte[] isTraining) {
    int from = dependsOnOrder(column) ? addRows(column, lines, isTraining) : 0;
    if (from < lines.length) {
      addEntries(column, from, lines, isTraining);
    }
  }

  /** Returns whether a row of the block may change how the rows after it are counted. */
  private boolean dependsOnOrder(Column column) {
    boolean hasMany = hasManyValues();
    if (counting || !times.isGivenUp() || (!hasMany && column.entries() > maxFew + 1)) {
      return true;
    }
    int room = maxFew - texts.size();
    for (int entry = 1; entry < column.entries(); entry++) {
      if (hasMany
          ? firstText.isEmpty() && kindOf(column, entry) == Kind.TEXT
          : texts.find(column.text(entry)) < 0 && --room < 0) {
        return true;
      }
    }
    return false;
  }

  private void addEntries(Column column, int firstRow, long[] lines, byte[] isTraining) {
    long[] counts = countsOf(column, firstRow, isTraining);
    // No line is reported unless the entries are counted, since a first text depends on the order.
    long[] firstLines = new long[counts.length];
    for (int row = isCounted() ? lines.length - 1 : -1; row >= firstRow; row--) {
      firstLines[column.codes()[row]] = lines[row];
    }
    for (int entry = 0; entry < counts.length; entry++) {
      int all = (int) (counts[entry] >>> Integer.SIZE);
      int inTraining = (int) counts[entry];
      Kind kind = all == 0 ? Kind.MISSING : inspect(column, entry, firstLines[entry]);
      count(kind, all, inTraining);
      if (kind != Kind.MISSING) {
        int index = isCounted() ? indexOf(column.text(entry), kind, firstLines[entry]) : -1;
        texts.increase(index, all, inTraining);
      }
    }
  }

  /** Returns the rows of each entry in the upper 32 bits, and its training rows in the lower. */
  private static long[] countsOf(Column column, int firstRow, byte[] isTraining) {
    long[] counts = new long[column.entries()];
    char[] codes = column.codes();
    for (int row = firstRow; row < codes.length; row++) {
      counts[codes[row]] += (1L << Integer.SIZE) + isTraining[row];
    }
    return counts;
  }

  /** Adds rows one by one while their order matters, and returns their number. */
  private int addRows(Column column, long[] lines, byte[] isTraining) {
    Kind[] kinds = new Kind[column.entries()];
    int[] indices = new int[kinds.length];
    double[][] seconds = new double[times.isGivenUp() ? 0 : kinds.length][];
    for (int row = 0; row < lines.length; row++) {
      // After a text, entries that went uncounted are numbered in the order of their next rows.
      if (Integer.bitCount(row) == 1 && firstText.isEmpty() && !dependsOnOrder(column)) {
        return row;
      }
      int entry = column.codes()[row];
      if (kinds[entry] == null) {
        kinds[entry] = inspect(column, entry, lines[row]);
        indices[entry] = -1;
      }
      Kind kind = kinds[entry];
      count(kind, 1, isTraining[row]);
      double number = column.number(entry);
      counting = counting && kind == Kind.NUMBER && (rows == 1 || number == previous + 1);
      previous = number;
      if (kind == Kind.MISSING) {
        continue;
      }
      if (!times.isGivenUp() && kind != Kind.MISSING_NUMBER && kind != Kind.WORD_FOR_MISSING) {
        times.add(column, entry, seconds, lines[row]);
      }
      boolean isCounted = isCounted();
      if (isCounted && indices[entry] < 0) {
        indices[entry] = indexOf(column.text(entry), kind, lines[row]);
      }
      texts.increase(isCounted ? indices[entry] : -1, 1, isTraining[row]);
    }
    return lines.length;
  }

  /** Classifies an entry at its first row, and records what its repetitions cannot add to. */
  private Kind inspect(Column column, int entry, long line) {
    double value = column.number(entry);
    if (!Double.isNaN(value)) {
      whole &= value == Math.rint(value);
      hasLeadingZeros |=
          column.isText(entry)
              && value >= 1
              && column.text(entry).startsWith("0")
              && column.text(entry).length() > 2;
      return Kind.NUMBER;
    }
    Kind kind = kindOf(column, entry);
    if (kind == Kind.TEXT && firstText.isEmpty()) {
      firstText = column.text(entry);
      firstTextLine = line;
    }
    return kind;
  }

  private Kind kindOf(Column column, int entry) {
    if (!Double.isNaN(column.number(entry))) {
      return Kind.NUMBER;
    }
    if (!column.isText(entry)) {
      return Kind.TEXT;
    }
    String text = column.text(entry);
    if (text.isEmpty() || (hasMarkers && NumberText.isMissingNumber(text))) {
      return NumberText.isMissing(text) ? Kind.MISSING : Kind.MISSING_NUMBER;
    }
    if (hasMarkers
        && reading.has(ReadingRule.WORDS_FOR_MISSING)
        && NumberText.isWordForMissing(text)) {
      return Kind.WORD_FOR_MISSING;
    }
    return Double.isNaN(NumberText.parseBoolean(text)) ? Kind.TEXT : Kind.BOOLEAN;
  }

  private void count(Kind kind, int added, int inTraining) {
    rows += added;
    cells[kind.ordinal()] += added;
    valuesInTraining += kind == Kind.MISSING ? 0 : inTraining;
    missingInTraining += kind == Kind.MISSING ? inTraining : 0;
  }

  private long cells(Kind kind) {
    return cells[kind.ordinal()];
  }

  private int indexOf(String text, Kind kind, long line) {
    int known = texts.size();
    int index =
        known > maxFew && texts.chars() > MAX_COUNTED_CHARS
            ? texts.find(text)
            : texts.intern(text, line);
    distinctNumbers += kind == Kind.NUMBER && index == known && known < maxFew ? 1 : 0;
    return index;
  }

  /** Adds some rows of a block to the moments, with booleans as 0 and 1. */
  void addMoments(Column column, int[] trainingRows) {
    char[] all = column.codes();
    char[] codes = new char[trainingRows.length];
    for (int i = 0; i < codes.length; i++) {
      codes[i] = all[trainingRows[i]];
    }
    trainingMoments.add(new SampleBlock.Values(codes, column.perEntry(column::numberOrBoolean)));
  }

  /** Returns the summary of the training rows, with the categories that were counted. */
  public ColumnSummary training() {
    Map<String, Long> categories = new HashMap<>();
    for (int index : ColumnBlock.indices(texts.size(), i -> texts.trainingCount(i) > 0)) {
      categories.put(texts.category(index), texts.trainingCount(index));
    }
    return new ColumnSummary(valuesInTraining, missingInTraining, trainingMoments, categories);
  }

  /** Returns false once the column has many values, unless they may become categories. */
  private boolean isCounted() {
    return countsAll || !hasManyValues() || mayBeCategorical();
  }

  private boolean mayBeCategorical() {
    return texts.maxSize() > maxFew && !firstText.isEmpty() && times.isGivenUp();
  }

  /**
   * Returns whether categories went uncounted while the column seemed numeric, as 250 and 401
   * before V57.
   */
  boolean isUndercounted() {
    boolean isFull = texts.size() == texts.maxSize() || texts.chars() > MAX_COUNTED_CHARS;
    return mayBeCategorical() && texts.hasOverflowed() && !isFull && !hasStrayText();
  }

  /** Returns about how many distinct values are counted at most, if the column keeps its type. */
  int maxCounted() {
    long fitting = texts.size() * (long) MAX_COUNTED_CHARS / Math.max(1, texts.chars());
    boolean countsMany = countsAll || mayBeCategorical();
    return (int) Math.max(maxFew + 1, countsMany ? Math.min(texts.maxSize(), fitting) : 0);
  }

  /** Returns an empty survey that counts every value from the first row on. */
  ColumnSurvey restarted() {
    ColumnSurvey empty = new ColumnSurvey(maxFew, texts.maxSize(), hasMarkers, reading);
    empty.countsAll = true;
    empty.trainingMoments.add(trainingMoments);
    return empty;
  }

  public boolean hasManyValues() {
    return texts.hasOverflowed() || texts.size() > maxFew;
  }

  public long rows() {
    return rows;
  }

  public boolean isEmpty() {
    return emptyCells() == rows;
  }

  /** Returns the number of cells that are missing whatever the column's type. */
  public long emptyCells() {
    return cells(Kind.MISSING);
  }

  /** Returns the number of missing values, if the column is read as numbers or as times. */
  public long missingUnlessCategorical() {
    return emptyCells() + cells(Kind.MISSING_NUMBER) + cells(Kind.WORD_FOR_MISSING);
  }

  /** Returns whether all non-missing cells are numbers or booleans. */
  public boolean holdsNumbers() {
    long numbers = cells(Kind.NUMBER) + cells(Kind.BOOLEAN);
    // Among a few repeating values, a frequent "unknown" is a category like the others.
    return firstText.isEmpty()
        && numbers > 0
        && (distinctNumbers > FEW_NUMBERS || 10 * cells(Kind.WORD_FOR_MISSING) <= numbers);
  }

  /**
   * Returns whether the column is mostly numeric, so that its few text cells are probably typos.
   */
  public boolean hasStrayText() {
    long textCells = cells(Kind.TEXT);
    long numeric = cells(Kind.NUMBER);
    boolean areRare =
        (textCells <= 2 && 50 * textCells <= numeric)
            || (distinctNumbers > FEW_NUMBERS && 10 * textCells <= numeric);
    if (reading.has(ReadingRule.TYPOS_AMONG_FEW_NUMBERS) && textCells > 0 && areRare) {
      return true;
    }
    // A few repeating numbers may be categories, such as 0, 1, 2 and 3+.
    boolean differ = hasManyValues() || 2L * texts.size() > rows - emptyCells();
    return textCells > 0 && differ && (hasManyValues() ? 10 : 5) * textCells <= numeric;
  }

  /** Returns whether the column has text, but more numbers. */
  public boolean isMostlyNumeric() {
    return cells(Kind.TEXT) > 0 && cells(Kind.NUMBER) > cells(Kind.TEXT);
  }

  /** Returns whether the column holds integers of which some, like 01234, start with a zero. */
  public boolean looksLikeCodes() {
    return whole && hasLeadingZeros;
  }

  public boolean hasBooleans() {
    return cells(Kind.BOOLEAN) > 0;
  }

  public TimeColumnGuess times() {
    return times;
  }

  /** Returns whether the column is a row index: 0, 1, 2 … or 1, 2, 3 … */
  public boolean isRowIndex() {
    double first = previous - (rows - 1);
    return counting && rows > 2 && (first == 0 || first == 1);
  }

  boolean holdsWholeNumbers() {
    return whole && cells(Kind.NUMBER) == rows;
  }

  /**
   * Returns whether the column looks like a text identifier, with more distinct values than half
   * its rows.
   */
  public boolean isIdentifier() {
    return !holdsNumbers() && 2L * Math.min(maxFew, texts.size()) > rows;
  }

  /** Returns the distinct non-missing values and their counts. */
  public CategoryIndex texts() {
    return texts;
  }

  public String firstText() {
    return firstText;
  }

  public long firstTextLine() {
    return firstTextLine;
  }

  public void write(DataOutput out) throws IOException {
    out.writeLong(rows);
    out.writeDouble(previous);
    out.writeBoolean(counting);
    out.writeBoolean(whole);
    for (long ofKind : cells) {
      out.writeLong(ofKind);
    }
    out.writeLong(valuesInTraining);
    out.writeLong(missingInTraining);

    out.writeBoolean(hasLeadingZeros);
    out.writeLong(distinctNumbers);
    Bytes.writeText(out, firstText);
    out.writeLong(firstTextLine);
    texts.write(out);
    times.write(out);
    trainingMoments.write(out);
  }

  /** Adds the statistics of later rows, as {@link #write} has written them. */
  public void merge(ByteBuffer in) {
    long added = in.getLong();
    double last = in.getDouble();
    counting &= in.get() != 0 && (rows == 0 || added == 0 || last == previous + added);
    previous = added == 0 ? previous : last;
    rows += added;
    whole &= in.get() != 0;
    Arrays.setAll(cells, kind -> cells[kind] + in.getLong());
    valuesInTraining += in.getLong();
    missingInTraining += in.getLong();

    hasLeadingZeros |= in.get() != 0;
    // A lower bound, because the other rows may have the same numbers.
    distinctNumbers = Math.max(distinctNumbers, in.getLong());
    String text = Bytes.readText(in);
    long line = in.getLong();
    if (firstText.isEmpty()) {
      firstText = text;
      firstTextLine = line;
    }
    texts.merge(in);
    times.merge(in);
    trainingMoments.merge(in);
  }
}
