package dev.starling.data.table.block;

import dev.starling.data.Parallel;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Some rows of a table, in their order. Immutable.
 *
 * @param lines the one-based line at which each row starts
 * @param columns may decode a column at each call, so that a pass pays only for the columns that it
 *     uses, on the thread that uses them
 * @param irregular the rows of a text that lack cells, or have values beyond the last column
 * @param repeatedHeaders the lines that were left out because they repeat the header
 */
public record ColumnBlock(
    long[] lines,
    int width,
    IntFunction<Column> columns,
    List<Irregular> irregular,
    List<Long> repeatedHeaders) {
  /**
   * A cell takes up to 100 bytes while it is decoded, so the blocks under way stay within a tenth
   * of the heap, or a fifth with repeated cells.
   */
  public static final int MAX_CELLS =
      (int) Math.min(1 << 21, Runtime.getRuntime().maxMemory() / 1024 / (Parallel.THREADS + 2));

  /** The cells of a block that stays in the CPU cache. */
  private static final int CACHED_CELLS = Math.min(1 << 19, MAX_CELLS);

  /** Limits a block of long cells. */
  public static final int MAX_CHARS = 8 * CACHED_CELLS;

  /** With fewer rows, a wide table's dictionaries would cost more than its cells. */
  private static final int WIDE_ROWS = 2048;

  /** So many repeated cells take no more memory than a distinct one. */
  private static final int REPEATS = 16;

  /** Codes have 16 bits. */
  private static final int MAX_ROWS = 1 << 15;

  /** A row with another number of cells than the table has columns. */
  public record Irregular(long line, int cells, boolean endsQuoted) {}

  public static ColumnBlock of(long[] lines, int width, IntFunction<Column> columns) {
    return new ColumnBlock(lines, width, columns, List.of(), List.of());
  }

  public static int maxRows(int width) {
    int wanted = Math.min(MAX_ROWS, Math.max(WIDE_ROWS, CACHED_CELLS / width));
    return Math.max(1, Math.min(wanted, MAX_CELLS / width));
  }

  /**
   * Returns more rows if the cells repeat, since each pass then pays for fewer dictionaries.
   *
   * @param entries the distinct cells of all columns in {@link #maxRows(int)} rows, at most
   */
  public static int maxRows(int width, long entries) {
    int rows = maxRows(width);
    int repeats = Math.clamp((long) rows * width / Math.max(1, entries), 1, REPEATS);
    return Math.min(MAX_ROWS, repeats * rows);
  }

  /** Returns how many blocks may be decoded in advance; none if a few rows fill a block. */
  public static int maxAhead(int width) {
    return maxRows(width) < 8 ? 0 : Parallel.THREADS + 1;
  }

  public int rows() {
    return lines.length;
  }

  /** Returns a column, which is empty for a position that the table does not have. */
  public Column column(int position) {
    return position < 0 || position >= width ? Column.empty(rows()) : columns.apply(position);
  }

  public ColumnBlock withColumns(IntFunction<Column> others) {
    return new ColumnBlock(lines, width, others, irregular, repeatedHeaders);
  }

  /** Returns the wanted indices below {@code end}. */
  public static int[] indices(int end, IntPredicate isWanted) {
    int[] indices = new int[end];
    int count = 0;
    for (int index = 0; index < end; index++) {
      indices[count] = index;
      count += isWanted.test(index) ? 1 : 0;
    }
    return Arrays.copyOf(indices, count);
  }

  /** Returns the rows whose index is wanted. Each index is tested once, in ascending order. */
  public ColumnBlock select(IntPredicate isWanted) {
    int[] rows = indices(rows(), isWanted);
    if (rows.length == rows()) {
      return this;
    }
    long[] chosen = new long[rows.length];
    Arrays.setAll(chosen, i -> lines[rows[i]]);
    return new ColumnBlock(
        chosen,
        width,
        position -> column(position).select(rows),
        irregular.stream().filter(row -> Arrays.binarySearch(chosen, row.line()) >= 0).toList(),
        repeatedHeaders);
  }

  /**
   * Returns the block, without its repeated headers, for a {@link BlockStore} or another machine.
   */
  public byte[] toBytes() {
    List<Column> all = IntStream.range(0, width).mapToObj(columns).toList();
    int fixedBytes = Integer.BYTES * (3 + width) + Long.BYTES * (rows() + 2 * irregular.size());
    byte[] bytes = new byte[fixedBytes + all.stream().mapToInt(Column::maxBytes).sum()];
    ByteBuffer out = wrap(bytes);
    out.putInt(rows()).putInt(width).putInt(irregular.size());
    out.asLongBuffer().put(lines);
    out.position(out.position() + Long.BYTES * rows());
    irregular.forEach(
        row -> out.putLong(row.line()).putInt(row.cells()).putInt(row.endsQuoted() ? 1 : 0));
    IntBuffer starts = out.asIntBuffer();
    out.position(fixedBytes);
    for (Column column : all) {
      starts.put(out.position());
      column.write(out);
    }
    return out.hasRemaining() ? Arrays.copyOf(bytes, out.position()) : bytes;
  }

  public static ColumnBlock fromBytes(byte[] bytes) {
    ByteBuffer in = wrap(bytes);
    long[] lines = new long[in.getInt()];
    int width = in.getInt();
    Irregular[] irregular = new Irregular[in.getInt()];
    in.asLongBuffer().get(lines);
    in.position(in.position() + Long.BYTES * lines.length);
    Arrays.setAll(irregular, row -> new Irregular(in.getLong(), in.getInt(), in.getInt() == 1));
    IntBuffer starts = in.asIntBuffer();
    return new ColumnBlock(
        lines,
        width,
        position -> Column.read(wrap(bytes).position(starts.get(position)), lines.length),
        List.of(irregular),
        List.of());
  }

  private static ByteBuffer wrap(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
