package dev.starling.data.table.block;

import dev.starling.data.Fnv;
import dev.starling.data.text.NormalCell;
import dev.starling.data.text.NumberText;
import java.util.Arrays;

/**
 * Builds a {@link Column}. Entries are found in an open-addressing hash table, so a repeated cell
 * allocates nothing. Used by one thread.
 */
public final class ColumnBuilder {
  private final ValueType type;
  private final NumberText numbers;
  private char[] codes;
  private int rows;

  /** The bits of each typed value, and the hash code of each text. */
  private long[] keys;

  private String[] texts;
  private int entries = 1;
  private char[] slots;

  public ColumnBuilder(ValueType type, NumberText numbers) {
    this(type, numbers, 0, 0);
  }

  /** Creates a builder that need not grow up to these numbers of rows and of distinct cells. */
  public ColumnBuilder(ValueType type, NumberText numbers, int rows, int distinct) {
    this.type = type;
    this.numbers = numbers;
    codes = new char[Math.max(4, rows)];
    keys = new long[Math.max(4, distinct + 2)];
    texts = new String[keys.length];
    texts[Column.EMPTY] = "";
    slots = new char[4 * Integer.highestOneBit(keys.length)];
  }

  public int rows() {
    return rows;
  }

  /** Appends a row. */
  public void add(int entry) {
    if (rows == codes.length) {
      codes = Arrays.copyOf(codes, 2 * rows);
    }
    codes[rows++] = (char) entry;
  }

  /** Appends the first {@code count} entries as rows, for which the builder must have room. */
  public void add(int[] entriesOfRows, int count) {
    for (int i = 0; i < count; i++) {
      codes[rows + i] = (char) entriesOfRows[i];
    }
    rows += count;
  }

  /** Returns the entry of a value in a column of floats, doubles or integers; NaN is empty. */
  public int entryOfNumber(double value) {
    if (!Double.isFinite(value) || (type == ValueType.INTEGER && value >= 0x1p63)) {
      return Double.isNaN(value) ? Column.EMPTY : entryOf(Double.toString(value));
    }
    return entryOf(
        switch (type) {
          case FLOAT -> ValueType.bitsOf((float) value);
          case INTEGER -> (long) value;
          default -> Double.doubleToRawLongBits(value);
        });
  }

  /** Returns the entry of a typed value. */
  public int entryOf(long bits) {
    int slot = slotOf(bits);
    for (int entry = slots[slot]; entry != Column.EMPTY; entry = slots[slot]) {
      if (keys[entry] == bits && texts[entry] == null) {
        return entry;
      }
      slot = next(slot);
    }
    return insert(slot, bits, null);
  }

  /** Normalizes a cell, and returns its entry. */
  public int entryOf(String cell) {
    char[] text = NormalCell.of(cell).toCharArray();
    return entryOf(text, 0, text.length);
  }

  /** Returns the entry of a cell, which it does not normalize. */
  public int entryOf(char[] text, int from, int to) {
    if (from == to) {
      return Column.EMPTY;
    }
    long decimal = ValueType.decimalOf(text, from, to, numbers.hasDecimalComma());
    return decimal != ValueType.NO_DECIMAL && type == ValueType.DECIMAL
        ? entryOf(decimal)
        : entryOfText(text, from, to);
  }

  private int entryOfText(char[] text, int from, int to) {
    long hash = Fnv.OFFSET_BASIS;
    for (int i = from; i < to; i++) {
      hash = Fnv.add(hash, text[i]);
    }
    int slot = slotOf(hash);
    for (int entry = slots[slot]; entry != Column.EMPTY; entry = slots[slot]) {
      if (keys[entry] == hash && matches(texts[entry], text, from, to)) {
        return entry;
      }
      slot = next(slot);
    }
    return insert(slot, hash, new String(text, from, to - from));
  }

  private static boolean matches(String known, char[] text, int from, int to) {
    boolean isSame = known != null && known.length() == to - from;
    for (int i = from; isSame && i < to; i++) {
      isSame = known.charAt(i - from) == text[i];
    }
    return isSame;
  }

  /** Fibonacci hashing, which takes the high bits of the product. */
  private int slotOf(long key) {
    return (int) ((key * 0x9E3779B97F4A7C15L) >>> Long.numberOfLeadingZeros(slots.length - 1L));
  }

  private int next(int slot) {
    return (slot + 1) & (slots.length - 1);
  }

  private int insert(int slot, long key, String text) {
    slots[slot] = (char) entries;
    keys[entries] = key;
    texts[entries++] = text;
    if (entries == keys.length) {
      grow();
    }
    return entries - 1;
  }

  private void grow() {
    keys = Arrays.copyOf(keys, 2 * entries);
    texts = Arrays.copyOf(texts, 2 * entries);
    slots = new char[2 * slots.length];
    for (int entry = 1; entry < entries; entry++) {
      int slot = slotOf(keys[entry]);
      while (slots[slot] != Column.EMPTY) {
        slot = next(slot);
      }
      slots[slot] = (char) entry;
    }
  }

  public Column build() {
    long[] values = new long[entries];
    Arrays.setAll(
        values,
        entry ->
            texts[entry] == null
                ? keys[entry]
                : Double.doubleToRawLongBits(numbers.of(texts[entry])));
    char[] used = rows == codes.length ? codes : Arrays.copyOf(codes, rows);
    return new Column(type, used, values, Arrays.copyOf(texts, entries));
  }
}
