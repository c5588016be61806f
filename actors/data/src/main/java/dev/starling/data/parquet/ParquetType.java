package dev.starling.data.parquet;

import ch.randelshofer.fastdoubleparser.JavaDoubleParser;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.JulianFields;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Types;

/**
 * The type of a column that is to be written, with a parser that inverts {@link CellReader}. A
 * parser rejects text that the type would alter, such as the identifier 007. Immutable.
 */
public final class ParquetType {
  public static final ParquetType TEXT =
      new ParquetType(
          PrimitiveTypeName.BINARY, LogicalTypeAnnotation.stringType(), Binary::fromString);
  public static final ParquetType DOUBLE =
      new ParquetType(PrimitiveTypeName.DOUBLE, null, ParquetType::parseDouble);
  public static final ParquetType FLOAT =
      new ParquetType(PrimitiveTypeName.FLOAT, null, ParquetType::parseFloat);
  private static final ParquetType BOOLEAN =
      new ParquetType(PrimitiveTypeName.BOOLEAN, null, ParquetType::parseBoolean);

  /**
   * Spark reads INT96 as an instant, and pandas as a local time. No other type gives both of them
   * the values that they read from the input.
   */
  private static final ParquetType INT96 =
      new ParquetType(PrimitiveTypeName.INT96, null, ParquetType::parseInt96);

  /** The types that values can imply, in order of preference. */
  static final List<ParquetType> INFERRED =
      List.of(integer(LogicalTypeAnnotation.intType(Long.SIZE, true)), DOUBLE, BOOLEAN);

  private static final Pattern INTEGER = Pattern.compile("-?(0|[1-9]\\d{0,19})");

  /** Longer whole numbers are identifiers, which a double would round. */
  private static final Pattern REAL =
      Pattern.compile("-?(?!0\\d|\\d{16,}$)((\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?|Infinity)");

  private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,100}(\\.\\d{1,100})?");

  private final PrimitiveTypeName physical;
  private final LogicalTypeAnnotation logical;
  private final Function<String, Object> parser;

  private ParquetType(
      PrimitiveTypeName physical, LogicalTypeAnnotation logical, Function<String, Object> parser) {
    this.physical = physical;
    this.logical = logical;
    this.parser = parser;
  }

  /** Returns the type that holds all of {@code values}, none of which counts as missing. */
  public static ParquetType holding(List<String> values) {
    return INFERRED.stream()
        .filter(type ->
            values.stream().map(type::parse).filter(Objects::nonNull).distinct().count()
                == values.size())
        .findFirst()
        .orElse(TEXT);
  }

  /**
   * Returns the type for copies of a column's values. Times of day, UUIDs and bytes become text.
   */
  static ParquetType of(PrimitiveType read) {
    LogicalTypeAnnotation logical = read.getLogicalTypeAnnotation();
    if (logical instanceof IntLogicalTypeAnnotation whole) {
      return integer(whole);
    }
    if (logical instanceof TimestampLogicalTypeAnnotation time) {
      return timestamp(time);
    }
    if (logical instanceof DecimalLogicalTypeAnnotation decimal) {
      return decimal(decimal);
    }
    if (logical instanceof DateLogicalTypeAnnotation) {
      return new ParquetType(
          PrimitiveTypeName.INT32,
          logical,
          text -> Math.toIntExact(LocalDate.parse(text).toEpochDay()));
    }
    if (logical != null) {
      return logical.equals(LogicalTypeAnnotation.float16Type()) ? FLOAT : TEXT;
    }
    return switch (read.getPrimitiveTypeName()) {
      case BOOLEAN -> BOOLEAN;
      case INT32 -> integer(LogicalTypeAnnotation.intType(Integer.SIZE, true));
      case INT64 -> integer(LogicalTypeAnnotation.intType(Long.SIZE, true));
      case INT96 -> INT96;
      case FLOAT -> FLOAT;
      case DOUBLE -> DOUBLE;
      case BINARY, FIXED_LEN_BYTE_ARRAY -> TEXT;
    };
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ParquetType type
        && physical == type.physical
        && Objects.equals(logical, type.logical);
  }

  @Override
  public int hashCode() {
    return Objects.hash(physical, logical);
  }

  /** Returns a nullable column of this type. */
  PrimitiveType named(String name) {
    int length =
        physical == PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY
            ? bytesOf((DecimalLogicalTypeAnnotation) logical)
            : 0;
    return Types.optional(physical).length(length).as(logical).named(name);
  }

  /** Returns the boxed physical value; null if this type cannot hold the text. */
  Object parse(String text) {
    try {
      return text.isEmpty() ? null : parser.apply(text);
    } catch (DateTimeException | ArithmeticException unfit) {
      return null;
    }
  }

  private static ParquetType integer(IntLogicalTypeAnnotation type) {
    return new ParquetType(
        type.getBitWidth() == Long.SIZE ? PrimitiveTypeName.INT64 : PrimitiveTypeName.INT32,
        type,
        text -> INTEGER.matcher(text).matches() ? narrowed(new BigInteger(text), type) : null);
  }

  private static Object narrowed(BigInteger value, IntLogicalTypeAnnotation type) {
    int bits = value.bitLength() + (type.isSigned() ? 1 : 0);
    if (bits > type.getBitWidth() || (!type.isSigned() && value.signum() < 0)) {
      return null;
    }
    if (type.getBitWidth() == Long.SIZE) {
      return value.longValue();
    }
    return value.intValue();
  }

  private static ParquetType timestamp(TimestampLogicalTypeAnnotation type) {
    long unitNs = ChronoUnit.valueOf(type.getUnit().name()).getDuration().toNanos();
    long perSecond = Duration.ofSeconds(1).toNanos() / unitNs;
    return new ParquetType(
        PrimitiveTypeName.INT64,
        type,
        text -> {
          Instant time = Instant.parse(text);
          long whole = Math.multiplyExact(time.getEpochSecond(), perSecond);
          return time.getNano() % unitNs == 0
              ? Math.addExact(whole, time.getNano() / unitNs)
              : null;
        });
  }

  private static Binary parseInt96(String text) {
    OffsetDateTime time = Instant.parse(text).atOffset(ZoneOffset.UTC);
    return Binary.fromConstantByteArray(
        ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putLong(time.toLocalTime().toNanoOfDay())
            .putInt(Math.toIntExact(time.getLong(JulianFields.JULIAN_DAY)))
            .array());
  }

  /** Stores a decimal as Spark does. Spark 3 and fastparquet cannot read one of varying length. */
  private static ParquetType decimal(DecimalLogicalTypeAnnotation type) {
    int bytes = bytesOf(type);
    if (bytes <= Integer.BYTES) {
      return decimal(type, PrimitiveTypeName.INT32, BigInteger::intValueExact);
    }
    return bytes <= Long.BYTES
        ? decimal(type, PrimitiveTypeName.INT64, BigInteger::longValueExact)
        : decimal(type, PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY, digits -> padded(digits, bytes));
  }

  private static ParquetType decimal(
      DecimalLogicalTypeAnnotation type,
      PrimitiveTypeName physical,
      Function<BigInteger, Object> stored) {
    return new ParquetType(physical, type, text -> digitsOf(text, type).map(stored).orElse(null));
  }

  /** Returns the fewest bytes that hold all values of a precision, with their sign. */
  private static int bytesOf(DecimalLogicalTypeAnnotation type) {
    return BigInteger.TEN.pow(type.getPrecision()).bitLength() / Byte.SIZE + 1;
  }

  /** Returns the big-endian two's complement in {@code length} bytes. */
  private static Binary padded(BigInteger digits, int length) {
    byte[] shortest = digits.toByteArray();
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) (digits.signum() < 0 ? -1 : 0));
    System.arraycopy(shortest, 0, bytes, length - shortest.length, shortest.length);
    return Binary.fromConstantByteArray(bytes);
  }

  private static Optional<BigInteger> digitsOf(String text, DecimalLogicalTypeAnnotation type) {
    if (!DECIMAL.matcher(text).matches()) {
      return Optional.empty();
    }
    BigDecimal value = new BigDecimal(text).setScale(type.getScale(), RoundingMode.UNNECESSARY);
    return value.precision() > type.getPrecision()
        ? Optional.empty()
        : Optional.of(value.unscaledValue());
  }

  private static Double parseDouble(String text) {
    if (!REAL.matcher(text).matches()) {
      return null;
    }
    double value = JavaDoubleParser.parseDouble(text);
    return Double.isFinite(value) || text.endsWith("Infinity") ? value : null;
  }

  private static Object parseFloat(String text) {
    Double exact = parseDouble(text);
    if (exact == null) {
      return null;
    }
    float value = Float.parseFloat(text);
    return exact.equals(parseDouble(String.valueOf(value))) ? value : null;
  }

  private static Object parseBoolean(String text) {
    return (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false"))
        ? Boolean.valueOf(text)
        : null;
  }
}
