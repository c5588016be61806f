package dev.starling.ops.predict;

import dev.starling.data.sample.PredictionInput.Cell;
import java.util.List;

/**
 * A text format with one line per row. The fields of a line are the input cells, the prediction and
 * the probability of each class. Immutable.
 */
interface LineSyntax {
  /** Returns the text before the first row. */
  String header();

  /** Returns the text before each field, and lastly the end of the line. */
  List<String> delimiters();

  String cell(Cell cell);

  /** Returns the shortest decimal that round-trips, in ASCII. */
  String probability(float value);
}
