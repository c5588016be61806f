package dev.starling.data.parquet;

import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBuilder;
import dev.starling.data.text.NormalCell;
import dev.starling.data.text.NumberText;
import java.io.IOException;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Dictionary;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DictionaryPage;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.column.values.ValuesReader;
import org.apache.parquet.io.api.Binary;

/**
 * Decodes one column of a row group. A value of the file's dictionary is converted once per block.
 * Used by one thread at a time.
 */
final class ColumnDecoder {
  /** Keeps the levels and ids in the first-level cache. */
  private static final int BATCH_ROWS = 1024;

  private final ColumnDescriptor descriptor;
  private final PageReader pages;
  private final CellReader cells;
  private final boolean readsAllTimes;

  /** Null if the column has none. */
  private final Dictionary dictionary;

  private final int meanEntryBytes;
  private PageValues page;
  private int leftInPage;

  ColumnDecoder(ColumnDescriptor column, PageReader pages, boolean readsAllTimes)
      throws IOException {
    descriptor = column;
    this.pages = pages;
    DictionaryPage stored = pages.readDictionaryPage();
    meanEntryBytes =
        stored == null ? 0 : stored.getUncompressedSize() / Math.max(1, stored.getDictionarySize());
    dictionary = stored == null ? null : stored.getEncoding().initDictionary(column, stored);
    this.readsAllTimes = readsAllTimes;
    cells = CellReader.of(column.getPrimitiveType(), readsAllTimes);
  }

  /** Returns the mean size of the dictionary's values; 0 without a dictionary. */
  int meanEntryBytes() {
    return meanEntryBytes;
  }

  /** Returns how many of some rows are expected to be distinct, at most. */
  int maxDistinct(int rows) {
    return dictionary == null ? rows : Math.min(rows, dictionary.getMaxId() + 1);
  }

  /**
   * Consumes some rows, and returns the wanted ones.
   *
   * @param wanted ascending indices below {@code rows}
   */
  Column next(int rows, int[] wanted, NumberText numbers) throws IOException {
    char[] entryOfId = new char[dictionary == null ? 0 : dictionary.getMaxId() + 1];
    int distinct = maxDistinct(wanted.length);
    ColumnBuilder column = new ColumnBuilder(cells.type(), numbers, wanted.length, distinct);
    int[] ranks = new int[Math.min(rows, BATCH_ROWS)];
    int[] ids = new int[ranks.length];
    int first = 0;
    int done = 0;
    while (first < rows) {
      int count = advance(Math.min(rows - first, ranks.length));
      page.levels().accept(ranks, count);
      boolean isWhole = wanted.length == rows && page.ids() != null && !hasNulls(ranks, count);
      int values = isWhole ? count : toRanks(ranks, count);
      int taken = wanted.length == rows ? count : gather(ranks, first, count, wanted, done);
      if (page.ids() == null) {
        addValues(ranks, taken, values, column);
      } else {
        page.ids().read(ids, values);
        addIds(isWhole ? ids : toIds(ranks, taken, ids), taken, entryOfId, column);
      }
      first += count;
      done += taken;
    }
    Column normal = column.build().withTexts(NormalCell::of, numbers);
    return readsAllTimes ? normal.withFiniteTimes(numbers) : normal;
  }

  /** Returns how many of the next rows are in one page, which it opens if necessary. */
  private int advance(int rows) throws IOException {
    while (leftInPage <= 0) {
      DataPage next = pages.readPage();
      page = PageValues.of(descriptor, next, page);
      leftInPage = next.getValueCount();
    }
    int count = Math.min(rows, leftInPage);
    leftInPage -= count;
    return count;
  }

  private boolean hasNulls(int[] levels, int rows) {
    int present = descriptor.getMaxDefinitionLevel();
    int differing = 0;
    for (int row = 0; row < rows; row++) {
      differing |= levels[row] ^ present;
    }
    return differing != 0;
  }

  /**
   * Replaces each row's level by its index among the values, or by −1 for null, and returns the
   * number of values.
   */
  private int toRanks(int[] ranks, int rows) {
    int present = descriptor.getMaxDefinitionLevel();
    int values = 0;
    for (int row = 0; row < rows; row++) {
      // Nulls come at random, so a branch would often be mispredicted.
      int minusOneIfNull = (ranks[row] - present) >> 31;
      ranks[row] = values | minusOneIfNull;
      values += 1 + minusOneIfNull;
    }
    return values;
  }

  /** Moves the ranks of the wanted rows of a batch to its start, and returns their number. */
  private static int gather(int[] ranks, int firstRow, int rows, int[] wanted, int done) {
    int next = done;
    for (; next < wanted.length && wanted[next] < firstRow + rows; next++) {
      ranks[next - done] = ranks[wanted[next] - firstRow];
    }
    return next - done;
  }

  /** Replaces each rank by its id in the dictionary, or by −1 for null. */
  private static int[] toIds(int[] ranks, int rows, int[] ids) {
    for (int row = 0; row < rows; row++) {
      ranks[row] = ranks[row] < 0 ? -1 : ids[ranks[row]];
    }
    return ranks;
  }

  private void addIds(int[] ids, int rows, char[] entryOfId, ColumnBuilder column) {
    DictionaryValue value = new DictionaryValue();
    int row = toKnownEntries(ids, 0, rows, entryOfId);
    for (; row < rows; row = toKnownEntries(ids, row + 1, rows, entryOfId)) {
      value.id = ids[row];
      ids[row] = cells.entry().applyAsInt(value, column);
      entryOfId[value.id] = (char) ids[row];
    }
    column.add(ids, rows);
  }

  /** Replaces ids by their entries up to the first that has none yet, and returns its row. */
  private static int toKnownEntries(int[] ids, int from, int to, char[] entryOfId) {
    for (int row = from; row < to; row++) {
      if (ids[row] >= 0 && entryOfId[ids[row]] == Column.EMPTY) {
        return row;
      }
      ids[row] = ids[row] < 0 ? Column.EMPTY : entryOfId[ids[row]];
    }
    return to;
  }

  private void addValues(int[] ranks, int rows, int values, ColumnBuilder column) {
    int consumed = 0;
    for (int row = 0; row < rows; row++) {
      if (ranks[row] >= 0) {
        skip(ranks[row] - consumed);
        consumed = ranks[row] + 1;
      }
      column.add(ranks[row] < 0 ? Column.EMPTY : cells.entry().applyAsInt(page.values(), column));
    }
    skip(values - consumed);
  }

  private void skip(int values) {
    if (values > 0) {
      page.values().skip(values);
    }
  }

  /** Lets a value of the dictionary be read like one of a page. */
  private final class DictionaryValue extends ValuesReader {
    private int id;

    @Override
    public Binary readBytes() {
      return dictionary.decodeToBinary(id);
    }

    @Override
    public boolean readBoolean() {
      return dictionary.decodeToBoolean(id);
    }

    @Override
    public int readInteger() {
      return dictionary.decodeToInt(id);
    }

    @Override
    public long readLong() {
      return dictionary.decodeToLong(id);
    }

    @Override
    public float readFloat() {
      return dictionary.decodeToFloat(id);
    }

    @Override
    public double readDouble() {
      return dictionary.decodeToDouble(id);
    }

    @Override
    public void skip() {}
  }
}
