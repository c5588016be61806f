package dev.starling.data.parquet;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;

/**
 * Parquet's type TIME is meant for times of day, but fastparquet stores durations in it. Such a
 * column is read as durations if pandas' metadata or the model says so, or if the file's statistics
 * show a value outside 00:00 to 24:00. Stateless.
 */
final class TimeColumns {
  private TimeColumns() {}

  /** Returns the unit of a TIME as {@code DataSchema.UNITS} spells it; empty for other types. */
  static Optional<String> unitOf(PrimitiveType type) {
    return type.getLogicalTypeAnnotation() instanceof TimeLogicalTypeAnnotation time
        ? Optional.of(
            switch (time.getUnit()) {
              case MILLIS -> "ms";
              case MICROS -> "us";
              case NANOS -> "ns";
            })
        : Optional.empty();
  }

  /** Returns whether the values are of the type TIME, and some lie outside 00:00 to 24:00. */
  static boolean exceedDay(Statistics<?> values) {
    if (!(values.type().getLogicalTypeAnnotation() instanceof TimeLogicalTypeAnnotation time)
        || !values.hasNonNullValue()) {
      return false;
    }
    long day =
        Duration.ofDays(1).dividedBy(ChronoUnit.valueOf(time.getUnit().name()).getDuration());
    return ((Number) values.genericGetMin()).longValue() < 0
        || ((Number) values.genericGetMax()).longValue() > day;
  }

  /** Returns a TIME column as one of plain integers, and any other as it is. */
  static ColumnDescriptor asIntegers(ColumnDescriptor column) {
    PrimitiveType type = column.getPrimitiveType();
    return unitOf(type).isEmpty()
        ? column
        : new ColumnDescriptor(
            column.getPath(),
            new PrimitiveType(type.getRepetition(), type.getPrimitiveTypeName(), type.getName()),
            column.getMaxRepetitionLevel(),
            column.getMaxDefinitionLevel());
  }
}
