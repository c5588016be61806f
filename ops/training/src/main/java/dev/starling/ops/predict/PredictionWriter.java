package dev.starling.ops.predict;

import dev.starling.data.sample.PredictionInput.Cell;
import java.io.IOException;
import java.util.List;

/** Streams input rows together with their predictions. Not thread-safe. */
interface PredictionWriter {
  /** Name of the prediction column. */
  String PREDICTION = "prediction";

  /** Writes the header, if the format has one. */
  void begin(Predictor answers) throws IOException;

  /**
   * Writes one row.
   *
   * @param cells the input cells, unchanged
   * @param row the row's index in the current batch of {@code answers}
   */
  void write(List<Cell> cells, Predictor answers, int row) throws IOException;
}
