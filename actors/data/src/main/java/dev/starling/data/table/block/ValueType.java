package dev.starling.data.table.block;

import ch.randelshofer.fastdoubleparser.JavaDoubleParser;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.stream.DoubleStream;

/**
 * The meaning of the 64 bits in which a {@link Column} holds a value. Each value has the text that
 * a CSV file would hold, and the number or time that this text would give.
 */
public enum ValueType {
  /** Signed digits, followed by four bits for the number of decimals: −1.50 is −150 and 2. */
  DECIMAL,
  /** A decimal that the file declares as such, with the same layout. */
  FIXED_POINT,
  INTEGER,
  DOUBLE,
  /** The double that is nearest to a float's shortest decimal. */
  FLOAT,
  /** A date, counted from 1970-01-01 like the timestamps below. */
  DAYS,
  MILLIS,
  MICROS,
  NANOS;

  public static final long NO_DECIMAL = Long.MIN_VALUE;

  /** A double holds 15 digits exactly. */
  private static final int MAX_DIGITS = 15;

  /** All that a double holds exactly. */
  private static final double[] POWERS_OF_TEN =
      DoubleStream.iterate(1, power -> 10 * power).limit(23).toArray();

  private static final Instant YEAR_0 = Instant.ofEpochSecond(-62_167_219_200L);
  private static final Instant YEAR_10000 = Instant.ofEpochSecond(253_402_300_800L);

  /**
   * Returns a cell as a {@link #DECIMAL}, or {@link #NO_DECIMAL} if that would not give back its
   * text.
   */
  static long decimalOf(char[] text, int from, int to, boolean hasDecimalComma) {
    int first = text[from] == '-' ? from + 1 : from;
    if (first == to
        || to - first > MAX_DIGITS
        || (text[first] == '0' && to - first > 1 && text[first + 1] != '.')) {
      return NO_DECIMAL;
    }
    long digits = 0;
    int decimals = 0;
    for (int i = first; i < to; i++) {
      if (text[i] >= '0' && text[i] <= '9') {
        digits = 10 * digits + (text[i] - '0');
      } else if (text[i] == '.' && decimals == 0 && i > first && i < to - 1 && !hasDecimalComma) {
        decimals = to - 1 - i;
      } else {
        return NO_DECIMAL;
      }
    }
    return first > from && digits == 0
        ? NO_DECIMAL
        : ((first > from ? -digits : digits) << 4) | decimals;
  }

  /** Returns a {@link #FIXED_POINT}, or {@link #NO_DECIMAL} if there are too many digits. */
  public static long bitsOf(BigInteger digits, int decimals) {
    return digits.bitLength() <= 53 && decimals >= 0 && decimals <= MAX_DIGITS
        ? (digits.longValue() << 4) | decimals
        : NO_DECIMAL;
  }

  /**
   * Returns a {@link #FLOAT}. As in Schubfach (Giulietti, 2020), the shortest decimal is a multiple
   * of the power of ten just above the float's ulp, or else of the one below. The range is the one
   * in which rounding errors change no result.
   */
  public static long bitsOf(float finite) {
    int exponent = Math.getExponent(finite);
    if (finite == 0) {
      return Double.doubleToRawLongBits(finite);
    }
    if (Math.abs(exponent) <= 40) {
      int most = -(((exponent - 23) * 1233) >> 12); // 1233 / 4096 is log10(2).
      for (int decimals = most - 1; decimals <= most; decimals++) {
        double power = POWERS_OF_TEN[Math.abs(decimals)];
        double rounded =
            decimals < 0 ? Math.rint(finite / power) * power : Math.rint(finite * power) / power;
        if ((float) rounded == finite) {
          return Double.doubleToRawLongBits(rounded);
        }
      }
    }
    return Double.doubleToRawLongBits(JavaDoubleParser.parseDouble(String.valueOf(finite)));
  }

  boolean isTime() {
    return compareTo(DAYS) >= 0;
  }

  double number(long bits) {
    return switch (this) {
      // Both operands are exact, so the quotient is the correctly rounded value (Clinger, 1990).
      case DECIMAL, FIXED_POINT -> (bits >> 4) / POWERS_OF_TEN[(int) (bits & 15)];
      case INTEGER -> (double) bits;
      case DOUBLE, FLOAT -> Double.longBitsToDouble(bits) + 0.0; // turns −0 into 0
      default -> Double.NaN;
    };
  }

  /** Returns NaN for a year that does not have four digits. */
  double epochSeconds(long bits) {
    Instant time = instant(bits);
    return time.isBefore(YEAR_0) || !time.isBefore(YEAR_10000)
        ? Double.NaN
        : time.getEpochSecond() + time.getNano() / 1e9;
  }

  private Instant instant(long bits) {
    return Instant.EPOCH.plus(bits, ChronoUnit.valueOf(name()));
  }

  String text(long bits) {
    return switch (this) {
      case DECIMAL, FIXED_POINT -> BigDecimal.valueOf(bits >> 4, (int) (bits & 15)).toPlainString();
      case INTEGER -> Long.toString(bits);
      case DOUBLE -> Double.toString(Double.longBitsToDouble(bits));
      case FLOAT -> Float.toString((float) Double.longBitsToDouble(bits));
      case DAYS -> LocalDate.ofEpochDay(bits).toString();
      default -> instant(bits).toString();
    };
  }
}
