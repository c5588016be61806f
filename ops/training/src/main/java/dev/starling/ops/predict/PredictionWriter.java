package dev.starling.ops.predict;

import dev.starling.data.sample.PredictionInput.Cell;
import java.io.IOException;
import java.util.List;

/** Writes rows with what a model says of them, one after the other. Used by one thread. */
interface PredictionWriter {
  /** What the answer is called beside the columns of the rows. */
  String PREDICTION = "prediction";

  /** Writes what comes before the first row. */
  void begin(Predictor answers) throws IOException;

  /**
   * Writes a row.
   *
   * @param cells as they came
   * @param row its number among those that {@code answers} has taken in
   */
  void write(List<Cell> cells, Predictor answers, int row) throws IOException;
}
