package dev.starling.data.parquet;

import dev.starling.data.table.block.ValueType;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.column.impl.ColumnReaderImpl;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.io.api.PrimitiveConverter;
import org.apache.parquet.schema.GroupType;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.Float16LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.ListLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;

/**
 * Decodes a list of numbers, or a dense or sparse vector of Spark, in one row group. Used by one
 * thread.
 */
final class VectorDecoder {
  /** The values, and for Spark then the indices, the size, and the type, which is 0 if sparse. */
  private final List<Leaf> leaves;

  VectorDecoder(List<ColumnDescriptor> columns, PageReadStore pages) {
    leaves = columns.stream().map(column -> new Leaf(column, pages)).toList();
  }

  /** Returns the columns that a decoder needs, by the name of each vector. */
  static Map<String, List<ColumnDescriptor>> find(MessageType schema) {
    Map<String, ColumnDescriptor> numbers = new LinkedHashMap<>();
    for (ColumnDescriptor column : schema.getColumns()) {
      if (column.getMaxRepetitionLevel() <= 1 && isNumber(column.getPrimitiveType())) {
        nameOf(column, schema).ifPresent(name -> numbers.put(name, column));
      }
    }
    Map<String, List<ColumnDescriptor>> vectors = new LinkedHashMap<>();
    numbers.forEach((name, column) -> {
      String struct = name.substring(0, Math.max(0, name.lastIndexOf('.')));
      List<ColumnDescriptor> ofSpark =
          Stream.of(".values", ".indices", ".size", ".type")
              .map(field -> numbers.get(struct + field))
              .toList();
      boolean isSpark = ofSpark.stream().allMatch(Objects::nonNull);
      if (column.getMaxRepetitionLevel() == 1) {
        vectors.put(isSpark ? struct : name, isSpark ? ofSpark : List.of(column));
      }
    });
    return vectors;
  }

  /**
   * Returns the path without the inner levels of a list; empty within a map or a list of structs.
   */
  private static Optional<String> nameOf(ColumnDescriptor column, MessageType schema) {
    String[] path = column.getPath();
    for (int depth = Math.max(1, path.length - 2); depth < path.length; depth++) {
      String[] outer = Arrays.copyOf(path, depth);
      GroupType group = schema.getType(outer).asGroupType();
      if (group.getLogicalTypeAnnotation() instanceof ListLogicalTypeAnnotation
          && !(group.getType(0) instanceof GroupType element && element.getFieldCount() > 1)) {
        return Optional.of(String.join(".", outer));
      }
    }
    return column.getMaxRepetitionLevel() == 0
            || column.getPrimitiveType().isRepetition(Type.Repetition.REPEATED)
        ? Optional.of(String.join(".", path))
        : Optional.empty();
  }

  private static boolean isNumber(PrimitiveType type) {
    LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
    return logical == null
        ? type.getPrimitiveTypeName().javaType.isPrimitive()
        : logical instanceof IntLogicalTypeAnnotation
            || logical instanceof Float16LogicalTypeAnnotation;
  }

  /** Returns the type of the elements. */
  static ValueType typeOf(List<ColumnDescriptor> columns) {
    ValueType type = CellReader.of(columns.get(0).getPrimitiveType(), false).type();
    return type == ValueType.DECIMAL ? ValueType.INTEGER : type;
  }

  /** Consumes a row, and returns its length; 0 for null. */
  int next() {
    leaves.forEach(Leaf::next);
    return isSparse() ? (int) leaves.get(2).values[0] : leaves.get(0).count;
  }

  /**
   * Also copies a row that is null or has the right length to {@code elements[…][row]}, which are
   * 0.
   */
  int next(double[][] elements, int row) {
    int length = next();
    Leaf stored = leaves.get(0);
    boolean isSparse = isSparse();
    for (int i = 0; length == elements.length && i < stored.count; i++) {
      elements[isSparse ? (int) leaves.get(1).values[i] : i][row] = stored.values[i];
    }
    for (int i = 0; length == 0 && i < elements.length; i++) {
      elements[i][row] = Double.NaN;
    }
    return length;
  }

  private boolean isSparse() {
    return leaves.size() > 1 && leaves.get(3).count == 1 && leaves.get(3).values[0] == 0;
  }

  /** The values that one column has in the current row, with NaN for a null element. */
  private static final class Leaf {
    private final ColumnReader reader;
    private final PrimitiveTypeName physical;
    private final boolean isUnsigned;
    private final int levelOfValue;
    private final int levelOfElement;
    private long left;
    private double[] values = new double[1];
    private int count;

    Leaf(ColumnDescriptor column, PageReadStore pages) {
      PrimitiveType type = column.getPrimitiveType();
      physical = type.getPrimitiveTypeName();
      isUnsigned =
          type.getLogicalTypeAnnotation() instanceof IntLogicalTypeAnnotation whole
              && !whole.isSigned();
      levelOfValue = column.getMaxDefinitionLevel();
      levelOfElement = levelOfValue - (type.isRepetition(Type.Repetition.OPTIONAL) ? 1 : 0);
      left = pages.getPageReader(column).getTotalValueCount();
      reader =
          new ColumnReaderImpl(
              column, pages.getPageReader(column), new PrimitiveConverter() {}, null);
    }

    void next() {
      Objects.checkIndex(0, left);
      count = 0;
      do {
        int level = reader.getCurrentDefinitionLevel();
        if (level >= levelOfElement) {
          values = count == values.length ? Arrays.copyOf(values, 2 * count) : values;
          values[count++] = level == levelOfValue ? value() : Double.NaN;
        }
        reader.consume();
      } while (--left > 0 && reader.getCurrentRepetitionLevel() > 0);
    }

    private double value() {
      return switch (physical) {
        case BOOLEAN -> reader.getBoolean() ? 1 : 0;
        case INT32 -> reader.getInteger() + (isUnsigned && reader.getInteger() < 0 ? 0x1p32 : 0);
        case INT64 -> (double) reader.getLong() + (isUnsigned && reader.getLong() < 0 ? 0x1p64 : 0);
        case FLOAT -> reader.getFloat();
        case DOUBLE -> reader.getDouble();
        default -> CellReader.half(reader.getBinary());
      };
    }
  }
}
