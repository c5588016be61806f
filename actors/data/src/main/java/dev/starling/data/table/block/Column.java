package dev.starling.data.table.block;

import dev.starling.data.DateOrder;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.Spelling;
import dev.starling.data.text.TimeText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The cells of one column in one block, dictionary-encoded: each row has the code of an entry.
 * Parsing, look-ups and scaling are thus done once per distinct value. An entry is a value of the
 * column's {@link ValueType}, or else a text. Entries are numbered in the order of their first
 * rows. Immutable.
 */
public final class Column {
  /** The entry of empty cells, and the only one that may be unused. */
  public static final int EMPTY = 0;

  private final ValueType type;
  private final char[] codes;

  /** For a text, the bits of the number that it spells, or of NaN. */
  private final long[] values;

  /** Null for each typed value. */
  private final String[] texts;

  /** Null unless these cells were derived from others. Selecting and writing drop it. */
  private final Column original;

  Column(ValueType type, char[] codes, long[] values, String[] texts) {
    this(type, codes, values, texts, null);
  }

  private Column(ValueType type, char[] codes, long[] values, String[] texts, Column original) {
    this.original = original;
    this.type = type;
    this.codes = codes;
    this.values = values;
    this.texts = texts;
  }

  /** Returns a column that has the same cell in each row. */
  public static Column repeating(String cell, int rows, NumberText numbers) {
    return empty(rows).mapped(any -> cell, numbers);
  }

  public static Column empty(int rows) {
    return new Column(
        ValueType.DECIMAL,
        new char[rows],
        new long[] {Double.doubleToRawLongBits(Double.NaN)},
        new String[] {""});
  }

  /** Returns the entry of each row. The array must not be modified. */
  public char[] codes() {
    return codes;
  }

  public int entries() {
    return values.length;
  }

  /** Returns the number of rows that have each entry. */
  public int[] rowsOfEntries() {
    int[] rows = new int[entries()];
    for (char entry : codes) {
      rows[entry]++;
    }
    return rows;
  }

  public boolean isText(int entry) {
    return texts[entry] != null;
  }

  /** Returns a finite number, or NaN. */
  public double number(int entry) {
    return isText(entry) ? Double.longBitsToDouble(values[entry]) : type.number(values[entry]);
  }

  /** Returns a finite number, 0 or 1 for a boolean, or NaN. */
  public double numberOrBoolean(int entry) {
    return isText(entry) && Double.isNaN(number(entry))
        ? NumberText.parseBoolean(text(entry))
        : number(entry);
  }

  /** Returns a code that is equal for equal numbers, times or texts, and seldom otherwise. */
  public long code(int entry) {
    double number = number(entry);
    if (!Double.isNaN(number)) {
      return Double.doubleToLongBits(number);
    }
    return isText(entry) ? texts[entry].hashCode() : values[entry];
  }

  public String text(int entry) {
    return isText(entry) ? texts[entry] : type.text(values[entry]);
  }

  /** Returns the {@link Spelling} of a number, a boolean or the empty cell; null for others. */
  public String spelling(int entry) {
    return entry == EMPTY ? "" : Spelling.of(text(entry), number(entry), type != ValueType.DECIMAL);
  }

  /** Returns the cells as the file has them, which {@code predict} passes through. */
  public Column original() {
    return original == null ? this : original;
  }

  /** Returns a column with another text for each entry, and the same {@link #original}. */
  public Column readAs(IntFunction<String> textOfEntry, NumberText numbers) {
    Column read = rebuilt(textOfEntry, numbers);
    return new Column(read.type, read.codes, read.values, read.texts, original());
  }

  /** Like {@link #readAs}, for a translation that seldom changes a text and never a typed value. */
  public Column withTexts(UnaryOperator<String> translation, NumberText numbers) {
    for (String text : texts) {
      if (text != null && !translation.apply(text).equals(text)) {
        return readAs(entry -> translation.apply(text(entry)), numbers);
      }
    }
    return this;
  }

  public String textInRow(int row) {
    return text(codes[row]);
  }

  /** Reads the extreme values by which DuckDB and PostgreSQL mean an infinite time as missing. */
  public Column withFiniteTimes(NumberText numbers) {
    long infinity = type == ValueType.DAYS ? Integer.MAX_VALUE : Long.MAX_VALUE;
    IntPredicate isInfinite =
        entry -> !isText(entry) && (values[entry] == infinity || values[entry] <= -infinity);
    return type.isTime() && IntStream.range(0, entries()).anyMatch(isInfinite)
        ? readAs(entry -> isInfinite.test(entry) ? "" : text(entry), numbers)
        : this;
  }

  /** Returns NaN unless the entry is a time. */
  public double epochSeconds(int entry, DateOrder order, ReadingVersion reading) {
    if (isText(entry)) {
      return TimeText.epochSeconds(texts[entry], order, reading);
    }
    return type.isTime() ? type.epochSeconds(values[entry]) : Double.NaN;
  }

  /** Returns the result of {@code function} for each entry. */
  public double[] perEntry(IntToDoubleFunction function) {
    double[] results = new double[entries()];
    Arrays.setAll(results, function);
    return results;
  }

  /** Returns a column with translated cells. */
  public Column mapped(UnaryOperator<String> translation, NumberText numbers) {
    return rebuilt(entry -> translation.apply(text(entry)), numbers);
  }

  private Column rebuilt(IntFunction<String> textOfEntry, NumberText numbers) {
    ColumnBuilder mapped = new ColumnBuilder(ValueType.DECIMAL, numbers);
    int[] entries = new int[entries()];
    Arrays.fill(entries, -1);
    for (char code : codes) {
      if (entries[code] < 0) {
        entries[code] = mapped.entryOf(textOfEntry.apply(code));
      }
      mapped.add(entries[code]);
    }
    return mapped.build();
  }

  Column select(int[] rows) {
    char[] renumbered = new char[entries()];
    char[] chosen = new char[rows.length];
    char used = 1;
    for (int i = 0; i < rows.length; i++) {
      char code = codes[rows[i]];
      if (renumbered[code] == EMPTY && code != EMPTY) {
        renumbered[code] = used++;
      }
      chosen[i] = renumbered[code];
    }
    Column selected = new Column(type, chosen, new long[used], new String[used]);
    // Unused entries land on EMPTY, which is copied last.
    for (int entry = entries() - 1; entry >= 0; entry--) {
      selected.values[renumbered[entry]] = values[entry];
      selected.texts[renumbered[entry]] = texts[entry];
    }
    return selected;
  }

  Column withoutOriginal() {
    return new Column(type, codes, values, texts);
  }

  /** Estimates the memory of this column, with the headers of its arrays and strings. */
  long heapBytes() {
    long bytes = 96 + (long) Character.BYTES * codes.length + (Long.BYTES + 4L) * values.length;
    for (int entry = EMPTY + 1; entry < texts.length; entry++) {
      bytes += isText(entry) ? 48 + 2L * texts[entry].length() : 0;
    }
    return bytes;
  }

  /** Returns an upper bound on what {@link #write} writes, which is exact without texts. */
  int maxBytes() {
    int bytes = 5 + Character.BYTES * codes.length + Long.BYTES * values.length;
    for (int entry = EMPTY + 1; entry < texts.length; entry++) {
      bytes += isText(entry) ? 6 + 3 * texts[entry].length() : 0;
    }
    return bytes;
  }

  /**
   * Writes the type, the number of entries, the codes, the values, and each text after its entry,
   * down to {@link #EMPTY}.
   */
  void write(ByteBuffer out) {
    out.put((byte) type.ordinal()).putChar((char) entries()).asCharBuffer().put(codes);
    out.position(out.position() + Character.BYTES * codes.length).asLongBuffer().put(values);
    out.position(out.position() + Long.BYTES * values.length);
    for (int entry = entries() - 1; entry > EMPTY; entry--) {
      if (isText(entry)) {
        byte[] text = texts[entry].getBytes(StandardCharsets.UTF_8);
        out.putChar((char) entry).putInt(text.length).put(text);
      }
    }
    out.putChar((char) EMPTY);
  }

  static Column read(ByteBuffer in, int rows) {
    ValueType type = ValueType.values()[in.get()];
    int entries = in.getChar();
    Column column = new Column(type, new char[rows], new long[entries], new String[entries]);
    in.asCharBuffer().get(column.codes);
    in.position(in.position() + Character.BYTES * rows).asLongBuffer().get(column.values);
    in.position(in.position() + Long.BYTES * entries);
    column.texts[EMPTY] = "";
    for (int entry = in.getChar(); entry != EMPTY; entry = in.getChar()) {
      int bytes = in.getInt();
      column.texts[entry] =
          new String(in.array(), in.arrayOffset() + in.position(), bytes, StandardCharsets.UTF_8);
      in.position(in.position() + bytes);
    }
    return column;
  }
}
