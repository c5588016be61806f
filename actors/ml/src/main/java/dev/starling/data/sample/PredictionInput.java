package dev.starling.data.sample;

import dev.starling.data.DataException;
import java.util.List;

/**
 * Input rows for inference, each as preprocessed features together with its original cells. The
 * rows are streamed in a single pass and never held in memory together.
 */
public interface PredictionInput {
  /** Returns the column names, in order. */
  List<String> columns();

  /** Returns what was inferred about the input format, one line each. */
  List<String> notes();

  /**
   * Passes every row to {@code sink} once.
   *
   * @throws DataException if a cell is invalid for the model; the message names file, row and
   *     column
   */
  void forEach(Sink sink);

  /**
   * Returns warnings about values that the model could not use in the rows read so far, one line
   * each.
   */
  default List<String> warnings() {
    return List.of();
  }

  /** Receives rows one at a time. */
  interface Sink {
    /**
     * @param cells one per column
     * @param features valid only during this call
     */
    void accept(List<Cell> cells, float[] features);
  }

  /**
   * An input cell.
   *
   * @param text the original text, except that a number with a decimal comma or thousands
   *     separators is normalized
   */
  record Cell(String text, boolean isNumber) {}
}
