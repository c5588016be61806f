package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.parquet.ParquetType;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Input rows for inference, each as preprocessed features together with its original cells. The
 * rows are streamed in a single pass and never held in memory together.
 */
public interface PredictionInput {
  /** Returns the column names, in order. */
  default List<String> columns() {
    return List.of();
  }

  /** Returns what was inferred about the input format, one line each. */
  default List<String> notes() {
    return List.of();
  }

  /**
   * Passes every row to {@code sink} once, in order and on the calling thread.
   *
   * @throws DataException if a cell is invalid for the model; the message names file, row and
   *     column
   */
  void forEachBlock(Consumer<Block> sink);

  /** Returns the type that the file declares for a column; empty for a text file. */
  default Optional<ParquetType> declaredType(int column) {
    return Optional.empty();
  }

  /**
   * Consecutive rows. A block stays valid, and several threads may read it at once.
   *
   * @param rows the features, which are not sparse; the targets are meaningless
   */
  record Block(DataSet rows, List<Cells> columns) {}

  /** A column of a block, in which row i holds {@code values.get(codes[i])}. Values may repeat. */
  record Cells(List<Cell> values, int[] codes) {}

  /**
   * Returns warnings about values that the model could not use in the rows read so far, one line
   * each.
   */
  default List<String> warnings() {
    return List.of();
  }

  /** Returns these rows without their original cells. */
  default PredictionInput withoutColumns() {
    PredictionInput whole = this;
    return new PredictionInput() {
      @Override
      public void forEachBlock(Consumer<Block> sink) {
        whole.forEachBlock(block -> sink.accept(new Block(block.rows(), List.of())));
      }

      @Override
      public List<String> notes() {
        return whole.notes();
      }

      @Override
      public List<String> warnings() {
        return whole.warnings();
      }
    };
  }

  /**
   * An input cell.
   *
   * @param text the original text, except that a number with a decimal comma or thousands
   *     separators is normalized
   * @param original the text before that normalization, and untrimmed if it is a Parquet string
   */
  record Cell(String text, boolean isNumber, String original) {
    public Cell(String text, boolean isNumber) {
      this(text, isNumber, text);
    }
  }
}
