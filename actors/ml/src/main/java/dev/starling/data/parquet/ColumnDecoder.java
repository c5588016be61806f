package dev.starling.data.parquet;

import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBuilder;
import dev.starling.data.table.block.ValueType;
import dev.starling.data.text.NumberText;
import java.util.function.Function;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.Dictionary;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.column.page.PageReader;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DateLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimestampLogicalTypeAnnotation;
import org.apache.parquet.schema.PrimitiveType;

/**
 * Decodes one column of a row group. A value of the file's dictionary is converted once per block.
 * Used by one thread at a time.
 */
final class ColumnDecoder {
  private final ColumnReader reader;
  private final ValueType type;
  private final Function<ColumnReader, String> text;
  private final DictionaryIds ids = new DictionaryIds();

  ColumnDecoder(ColumnDescriptor column, PageReader pages) {
    reader = new ColumnReaderImpl(column, pages, ids, null);
    type = typeOf(column.getPrimitiveType());
    text = CellText.of(column.getPrimitiveType());
  }

  /** Returns {@link ValueType#DECIMAL} for the types that are read as {@link CellText}. */
  private static ValueType typeOf(PrimitiveType stored) {
    LogicalTypeAnnotation logical = stored.getLogicalTypeAnnotation();
    if (logical instanceof DateLogicalTypeAnnotation) {
      return ValueType.DAYS;
    }
    if (logical instanceof TimestampLogicalTypeAnnotation time) {
      return ValueType.valueOf(time.getUnit().name());
    }
    boolean isSigned =
        logical == null
            || (logical instanceof LogicalTypeAnnotation.IntLogicalTypeAnnotation integer
                && integer.isSigned());
    return switch (stored.getPrimitiveTypeName()) {
      case DOUBLE -> ValueType.DOUBLE;
      case FLOAT -> ValueType.FLOAT;
      case INT32, INT64 -> isSigned ? ValueType.INTEGER : ValueType.DECIMAL;
      default -> ValueType.DECIMAL;
    };
  }

  /** Consumes the next {@code isWanted.length} rows, and returns the wanted ones. */
  Column next(boolean[] isWanted, NumberText numbers) {
    ColumnBuilder column = new ColumnBuilder(type, numbers);
    char[] entryOfId = new char[ids.count];
    int present = reader.getDescriptor().getMaxDefinitionLevel();
    for (boolean wanted : isWanted) {
      boolean isNull = reader.getCurrentDefinitionLevel() < present;
      if (wanted) {
        column.add(isNull ? Column.EMPTY : entry(column, entryOfId));
      } else if (!isNull) {
        reader.skip();
      }
      reader.consume();
    }
    return column.build();
  }

  private int entry(ColumnBuilder column, char[] entryOfId) {
    ids.current = -1;
    reader.writeCurrentValueToConverter();
    if (ids.current < 0) {
      return convert(column);
    }
    if (entryOfId[ids.current] == Column.EMPTY) {
      entryOfId[ids.current] = (char) convert(column);
    }
    return entryOfId[ids.current];
  }

  private int convert(ColumnBuilder column) {
    if (type == ValueType.DOUBLE && Double.isFinite(reader.getDouble())) {
      return column.entryOf(Double.doubleToRawLongBits(reader.getDouble()));
    }
    if (type == ValueType.FLOAT && Float.isFinite(reader.getFloat())) {
      return column.entryOf(ValueType.bitsOf(reader.getFloat()));
    }
    return switch (type) {
      case DECIMAL, DOUBLE, FLOAT -> column.entryOf(text.apply(reader));
      default ->
          column.entryOf(
              reader.getDescriptor().getPrimitiveType().getPrimitiveTypeName()
                      == PrimitiveType.PrimitiveTypeName.INT32
                  ? reader.getInteger()
                  : reader.getLong());
    };
  }

  /**
   * Learns whether the current value comes from the dictionary, which may change from page to page.
   */
  private static final class DictionaryIds extends PrimitiveConverter {
    private int count;
    private int current;

    @Override
    public boolean hasDictionarySupport() {
      return true;
    }

    @Override
    public void setDictionary(Dictionary dictionary) {
      count = dictionary.getMaxId() + 1;
    }

    @Override
    public void addValueFromDictionary(int id) {
      current = id;
    }

    @Override
    public void addBinary(Binary value) {}

    @Override
    public void addBoolean(boolean value) {}

    @Override
    public void addDouble(double value) {}

    @Override
    public void addFloat(float value) {}

    @Override
    public void addInt(int value) {}

    @Override
    public void addLong(long value) {}
  }
}
