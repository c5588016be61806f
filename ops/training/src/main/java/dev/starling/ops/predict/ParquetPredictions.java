package dev.starling.ops.predict;

import dev.starling.data.parquet.OutputColumn;
import dev.starling.data.parquet.ParquetOutput;
import dev.starling.data.parquet.ParquetType;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.data.sample.PredictionInput.Cells;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Writes predictions as Parquet, with the columns of the CSV output. Probabilities are floats, a
 * predicted number is a double, and a predicted class has the type that all class names have.
 *
 * <p>Unlike in CSV, text that looks like a formula gets no leading apostrophe. Strings from Parquet
 * keep their spaces, and other cells are trimmed. A vector that the model reads becomes a column
 * per element, and other lists are left out. Durations stay in the input's unit, or take the
 * model's if the parts differ.
 */
final class ParquetPredictions implements PredictionWriter {
  private final int inputColumns;
  private final List<OutputColumn> columns = new ArrayList<>();

  /** The columns that the input declares as strings, in which 5% must not become 5. */
  private final BitSet declaredText = new BitSet();

  private final ParquetOutput table;
  private final OutputStream out;

  ParquetPredictions(PredictionInput input, List<String> classes, OutputStream out)
      throws IOException {
    this.out = out;
    inputColumns = input.columns().size();
    List<String> names = PredictionWriter.names(input.columns(), classes);
    for (int column = 0; column < inputColumns; column++) {
      columns.add(new OutputColumn(names.get(column), input.declaredType(column)));
      declaredText.set(column, input.declaredType(column).equals(Optional.of(ParquetType.TEXT)));
    }
    ParquetType predicted = classes.isEmpty() ? ParquetType.DOUBLE : ParquetType.holding(classes);
    columns.add(new OutputColumn(names.get(inputColumns), Optional.of(predicted)));
    for (String name : names.subList(inputColumns + 1, names.size())) {
      columns.add(new OutputColumn(name, Optional.of(ParquetType.FLOAT)));
    }
    table = new ParquetOutput(columns);
  }

  @Override
  public Encoded encode(RowChunk rows, Predictor answers) {
    List<byte[]> segments =
        IntStream.range(0, columns.size()).mapToObj(column -> pack(column, rows, answers)).toList();
    return () -> table.append(segments);
  }

  private byte[] pack(int column, RowChunk rows, Predictor answers) {
    int label = column - inputColumns - 1;
    if (column < inputColumns || (column == inputColumns && answers.classifies())) {
      Cells cells = column < inputColumns ? rows.column(column) : answers.predictions();
      return columns
          .get(column)
          .pack(
              cells.values().stream()
                  .map(declaredText.get(column) ? Cell::original : Cell::text)
                  .toList(),
              cells.codes());
    }
    double[] numbers = new double[rows.rows()];
    Arrays.setAll(
        numbers, row -> label < 0 ? answers.number(row) : answers.probability(row, label));
    return columns.get(column).pack(numbers);
  }

  @Override
  public void finish() throws IOException {
    table.writeTo(out);
  }

  @Override
  public void close() throws IOException {
    table.close();
  }
}
