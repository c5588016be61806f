package dev.starling.data.sample;

import dev.starling.data.DataException;
import java.util.List;

/**
 * Rows for which a model is to predict: each as features at the scales of the model's data, beside
 * its cells as they stand. They are gone through once, one after the other, and never held
 * together.
 */
public interface PredictionInput {
  /** What the cells of a row are called, in their order. */
  List<String> columns();

  /** What was guessed of how the rows are written, a line each. */
  List<String> notes();

  /**
   * Hands out every row, once.
   *
   * @throws DataException when a cell is not what the model needs; it names file, row and column
   */
  void forEach(Sink sink);

  /** What the model could make nothing of in the rows that were handed out, a line each. */
  default List<String> warnings() {
    return List.of();
  }

  /** Takes rows one by one. */
  interface Sink {
    /**
     * @param cells one for each column
     * @param features valid only in this call
     */
    void accept(List<Cell> cells, float[] features);
  }

  /**
   * A cell.
   *
   * @param text as it stands; a number with a decimal comma or parted thousands is written plainly
   */
  record Cell(String text, boolean isNumber) {}
}
