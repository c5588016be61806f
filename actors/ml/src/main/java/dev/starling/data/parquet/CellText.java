package dev.starling.data.parquet;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.function.Function;
import org.apache.parquet.column.values.ValuesReader;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.Float16LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.UUIDLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;

/** Writes Parquet values as a CSV file would hold them, so that both give the same features. */
final class CellText {
  private static final long JULIAN_DAY_OF_1970 = 2_440_588;

  private CellText() {}

  /** Returns a function that consumes and formats the next value. */
  static Function<ValuesReader, String> of(PrimitiveType type) {
    LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
    if (logical instanceof DecimalLogicalTypeAnnotation decimal) {
      return column -> new BigDecimal(integer(type, column), decimal.getScale()).toPlainString();
    }
    if (logical instanceof TimeLogicalTypeAnnotation time) {
      ChronoUnit unit = ChronoUnit.valueOf(time.getUnit().name());
      return column ->
          LocalTime.MIDNIGHT
              .plus(integer(type, column).longValue(), unit)
              .format(DateTimeFormatter.ISO_LOCAL_TIME);
    }
    if (logical instanceof Float16LogicalTypeAnnotation) {
      return column -> ofFloat(Float.parseFloat(type.stringifier().stringify(column.readBytes())));
    }
    if (logical instanceof UUIDLogicalTypeAnnotation) {
      return column -> type.stringifier().stringify(column.readBytes());
    }
    return switch (type.getPrimitiveTypeName()) {
      case BOOLEAN -> column -> column.readBoolean() ? "True" : "False";
      // The stringifier knows whether an integer is unsigned.
      case INT32 -> column -> type.stringifier().stringify(column.readInteger());
      case INT64 -> column -> type.stringifier().stringify(column.readLong());
      case FLOAT -> column -> ofFloat(column.readFloat());
      case DOUBLE -> column -> ofDouble(column.readDouble());
      case INT96 -> column -> ofInt96(column.readBytes());
      case BINARY, FIXED_LEN_BYTE_ARRAY -> column -> ofBytes(column.readBytes().getBytes());
    };
  }

  private static BigInteger integer(PrimitiveType type, ValuesReader column) {
    return switch (type.getPrimitiveTypeName()) {
      case INT32 -> BigInteger.valueOf(column.readInteger());
      case INT64 -> BigInteger.valueOf(column.readLong());
      default -> new BigInteger(column.readBytes().getBytes());
    };
  }

  /** Jackson writes the shortest decimal, whereas the JDK's digits depend on its version. */
  private static String ofFloat(float value) {
    return Float.isNaN(value) ? "" : NumberOutput.toString(value, true);
  }

  static String ofDouble(double value) {
    return Double.isNaN(value) ? "" : NumberOutput.toString(value, true);
  }

  /** Formats a timestamp of Spark or Impala: nanoseconds of the day, then the Julian day. */
  private static String ofInt96(Binary value) {
    ByteBuffer bytes = ByteBuffer.wrap(value.getBytes()).order(ByteOrder.LITTLE_ENDIAN);
    return Instant.EPOCH
        .plusNanos(bytes.getLong())
        .plus(bytes.getInt() - JULIAN_DAY_OF_1970, ChronoUnit.DAYS)
        .toString();
  }

  /** Older writers do not mark their strings, so any valid UTF-8 is text. */
  private static String ofBytes(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    boolean isText =
        text.indexOf('\uFFFD') < 0 || Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8));
    return isText ? text : "\\x" + HexFormat.of().formatHex(bytes);
  }
}
