package dev.starling.data.parquet;

import dev.starling.data.text.NumberText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.PrimitiveType;

/**
 * A column of a {@link ParquetOutput}. It packs the values of some rows into a segment, and keeps
 * track of the types that hold all values so far. Thread-safe.
 *
 * <p>A segment is the number of rows, the size of a dictionary, its UTF-8 entries with their
 * lengths, and a 16-bit code per row. Without a dictionary, it has a double per row.
 */
@SuppressWarnings("ByteBufferBackingArray") // Each segment is a whole heap buffer of its own.
public final class OutputColumn {
  /** The most rows of a segment. */
  public static final int MAX_ROWS = 1 << Character.SIZE;

  private final String name;
  private final List<ParquetType> candidates = new CopyOnWriteArrayList<>();

  /** False while neither a declaration nor a value supports any candidate. */
  private volatile boolean isTyped;

  /**
   * @param declared used if it holds all values, which another part of a table may prevent
   */
  public OutputColumn(String name, Optional<ParquetType> declared) {
    this.name = name;
    isTyped = declared.isPresent();
    if (!declared.equals(Optional.of(ParquetType.TEXT))) {
      candidates.addAll(
          Stream.concat(declared.stream(), ParquetType.INFERRED.stream()).distinct().toList());
    }
  }

  /** Packs at least one row. Row i holds {@code texts.get(codes[i])}, and "" is null. */
  public byte[] pack(List<String> texts, int[] codes) {
    if (!candidates.isEmpty()) {
      narrowTo(texts.stream().filter(text -> !NumberText.isMissing(text)).toList());
    }
    List<byte[]> entries =
        texts.stream().map(text -> text.getBytes(StandardCharsets.UTF_8)).toList();
    int dictionaryBytes = entries.stream().mapToInt(entry -> Integer.BYTES + entry.length).sum();
    ByteBuffer segment =
        segment(codes.length, entries.size(), dictionaryBytes + Character.BYTES * codes.length);
    entries.forEach(entry -> segment.putInt(entry.length).put(entry));
    for (int code : codes) {
      segment.putChar((char) code);
    }
    return segment.array();
  }

  /** Packs rows of a column that is declared as float or double. NaN is null. */
  public byte[] pack(double[] numbers) {
    ByteBuffer segment = segment(numbers.length, 0, Double.BYTES * numbers.length);
    segment.asDoubleBuffer().put(numbers);
    return segment.array();
  }

  private static ByteBuffer segment(int rows, int entries, int bytes) {
    Objects.checkIndex(entries, MAX_ROWS + 1);
    return ByteBuffer.allocate(2 * Integer.BYTES + bytes).putInt(rows).putInt(entries);
  }

  private void narrowTo(List<String> values) {
    if (!values.isEmpty()) {
      isTyped = true;
    }
    candidates.removeIf(type -> values.stream().anyMatch(text -> type.parse(text) == null));
  }

  private ParquetType type() {
    return isTyped && !candidates.isEmpty() ? candidates.get(0) : ParquetType.TEXT;
  }

  /** Returns the column's field in the schema, which is final once all rows are packed. */
  PrimitiveType field() {
    return type().named(name);
  }

  static int rowsOf(byte[] segment) {
    return ByteBuffer.wrap(segment).getInt();
  }

  /** Writes a segment to a store that has only this column. */
  void unpack(byte[] segment, ColumnWriter writer, ColumnWriteStore store) {
    ParquetType type = type();
    ByteBuffer in = ByteBuffer.wrap(segment);
    int rows = in.getInt();
    Object[] values = new Object[in.getInt()];
    for (int code = 0; code < values.length; code++) {
      byte[] entry = new byte[in.getInt()];
      in.get(entry);
      values[code] = type.parse(new String(entry, StandardCharsets.UTF_8));
    }
    for (int row = 0; row < rows; row++) {
      write(values.length > 0 ? values[in.getChar()] : boxed(in.getDouble(), type), writer);
      store.endRecord();
    }
  }

  private static Object boxed(double number, ParquetType type) {
    if (Double.isNaN(number)) {
      return null;
    }
    if (type.equals(ParquetType.FLOAT)) {
      return (float) number;
    }
    return number;
  }

  /** In a flat schema the repetition level is 0, and the definition level is 1 for a value. */
  private static void write(Object value, ColumnWriter writer) {
    switch (value) {
      case null -> writer.writeNull(0, 0);
      case Double number -> writer.write(number.doubleValue(), 0, 1);
      case Float number -> writer.write(number.floatValue(), 0, 1);
      case Long number -> writer.write(number.longValue(), 0, 1);
      case Integer number -> writer.write(number.intValue(), 0, 1);
      case Boolean flag -> writer.write(flag.booleanValue(), 0, 1);
      default -> writer.write((Binary) value, 0, 1);
    }
  }
}
