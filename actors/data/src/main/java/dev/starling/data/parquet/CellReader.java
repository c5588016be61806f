package dev.starling.data.parquet;

import dev.starling.data.table.block.ColumnBuilder;
import dev.starling.data.table.block.ValueType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntBiFunction;
import java.util.function.ToLongFunction;
import org.apache.parquet.column.values.ValuesReader;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.Float16LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntervalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UUIDLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/**
 * Reads the values of one Parquet type, so that they give the features of the same values in CSV. A
 * value stays binary if a {@link ValueType} holds it exactly.
 *
 * @param entry consumes the next value, and returns its entry in the column
 */
record CellReader(ValueType type, ToIntBiFunction<ValuesReader, ColumnBuilder> entry) {
  private static final long JULIAN_DAY_OF_1970 = 2_440_588;
  private static final Duration DAY = Duration.ofDays(1);

  /**
   * @param readsIntervals whether an interval is milliseconds rather than bytes
   */
  static CellReader of(PrimitiveType stored, boolean readsIntervals) {
    LogicalTypeAnnotation logical = stored.getLogicalTypeAnnotation();
    PrimitiveTypeName physical = stored.getPrimitiveTypeName();
    boolean isInt = physical == PrimitiveTypeName.INT32;
    ToLongFunction<ValuesReader> whole = isInt ? ValuesReader::readInteger : ValuesReader::readLong;
    if (logical instanceof DecimalLogicalTypeAnnotation decimal) {
      boolean isWhole = isInt || physical == PrimitiveTypeName.INT64;
      return new CellReader(
          ValueType.FIXED_POINT,
          (in, column) -> {
            BigInteger digits =
                isWhole
                    ? BigInteger.valueOf(whole.applyAsLong(in))
                    : new BigInteger(in.readBytes().getBytes());
            long bits = ValueType.bitsOf(digits, decimal.getScale());
            return bits == ValueType.NO_DECIMAL
                ? column.entryOf(new BigDecimal(digits, decimal.getScale()).toPlainString())
                : column.entryOf(bits);
          });
    }
    if (logical instanceof DateLogicalTypeAnnotation) {
      return ofBits(ValueType.DAYS, whole);
    }
    if (logical instanceof TimestampLogicalTypeAnnotation time) {
      return ofBits(ValueType.valueOf(time.getUnit().name()), whole);
    }
    if (logical instanceof TimeLogicalTypeAnnotation time) {
      ChronoUnit unit = ChronoUnit.valueOf(time.getUnit().name());
      return ofText(in ->
          LocalTime.MIDNIGHT
              .plus(whole.applyAsLong(in), unit)
              .format(DateTimeFormatter.ISO_LOCAL_TIME));
    }
    if (logical instanceof IntervalLogicalTypeAnnotation && readsIntervals) {
      return ofBits(ValueType.INTEGER, in -> intervalMs(bytes(in)));
    }
    if (logical instanceof Float16LogicalTypeAnnotation) {
      return ofReal(ValueType.FLOAT, in -> half(in.readBytes()));
    }
    if (logical instanceof UUIDLogicalTypeAnnotation) {
      return ofText(in -> stored.stringifier().stringify(in.readBytes()));
    }
    if (logical instanceof IntLogicalTypeAnnotation integer && !integer.isSigned()) {
      return new CellReader(
          ValueType.INTEGER,
          (in, column) -> {
            long value = isInt ? Integer.toUnsignedLong(in.readInteger()) : in.readLong();
            return value < 0 ? column.entryOf(Long.toUnsignedString(value)) : column.entryOf(value);
          });
    }
    return switch (physical) {
      case BOOLEAN -> ofText(in -> in.readBoolean() ? "True" : "False");
      case INT32, INT64 -> ofBits(ValueType.INTEGER, whole);
      case FLOAT -> ofReal(ValueType.FLOAT, ValuesReader::readFloat);
      case DOUBLE -> ofReal(ValueType.DOUBLE, ValuesReader::readDouble);
      case INT96 -> new CellReader(ValueType.NANOS, (in, column) -> int96(bytes(in), column));
      case BINARY, FIXED_LEN_BYTE_ARRAY -> new CellReader(ValueType.DECIMAL, CellReader::binary);
    };
  }

  private static CellReader ofBits(ValueType type, ToLongFunction<ValuesReader> bits) {
    return new CellReader(type, (in, column) -> column.entryOf(bits.applyAsLong(in)));
  }

  private static CellReader ofReal(ValueType type, ToDoubleFunction<ValuesReader> value) {
    return new CellReader(type, (in, column) -> column.entryOfNumber(value.applyAsDouble(in)));
  }

  /** The text is not yet normalized. */
  private static CellReader ofText(Function<ValuesReader, String> text) {
    return new CellReader(
        ValueType.DECIMAL,
        (in, column) -> {
          char[] chars = text.apply(in).toCharArray();
          return column.entryOf(chars, 0, chars.length);
        });
  }

  private static int binary(ValuesReader in, ColumnBuilder column) {
    Binary value = in.readBytes();
    if (value.length() > ParquetLimits.MAX_CELL_BYTES) {
      throw new ParquetLimits.LongCell(column.rows(), value.length());
    }
    char[] chars = text(value.getBytes()).toCharArray();
    return column.entryOf(chars, 0, chars.length);
  }

  private static ByteBuffer bytes(ValuesReader in) {
    return in.readBytes().toByteBuffer().slice().order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Widens an IEEE 754 binary16, whose exponent has a bias of 15 instead of 127. */
  static float half(Binary value) {
    int bits = value.get2BytesLittleEndian();
    int widened = (bits << 13) & 0x8FFFE000;
    return Float.intBitsToFloat((bits & 0x7C00) == 0x7C00 ? widened | 0x7F800000 : widened)
        * 0x1p112f;
  }

  /** Adds months, days and milliseconds. A month has 30 days, as in DuckDB and PostgreSQL. */
  private static long intervalMs(ByteBuffer bytes) {
    return (30L * bytes.getInt() + bytes.getInt()) * DAY.toMillis()
        + Integer.toUnsignedLong(bytes.getInt());
  }

  /** Reads a timestamp of Spark or Impala: nanoseconds of the day, then the Julian day. */
  private static int int96(ByteBuffer bytes, ColumnBuilder column) {
    long nanos = bytes.getLong();
    long days = bytes.getInt() - JULIAN_DAY_OF_1970;
    return Math.abs(days) < Long.MAX_VALUE / DAY.toNanos()
        ? column.entryOf(days * DAY.toNanos() + nanos)
        : column.entryOf(Instant.EPOCH.plusNanos(nanos).plus(days, ChronoUnit.DAYS).toString());
  }

  /** Older writers do not mark their strings, so any valid UTF-8 is text. */
  private static String text(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    boolean isText =
        text.indexOf('\uFFFD') < 0 || Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8));
    return isText ? text : "\\x" + HexFormat.of().formatHex(bytes);
  }
}
