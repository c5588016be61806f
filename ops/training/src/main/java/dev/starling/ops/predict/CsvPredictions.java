package dev.starling.ops.predict;

import com.fasterxml.jackson.core.io.NumberOutput;
import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.data.text.CsvText;
import dev.starling.saved.UniqueNames;
import java.io.IOException;
import java.util.List;

/**
 * Writes predictions as CSV with a header: the input columns, then {@code prediction} and, for
 * classification, the probability of each class.
 */
final class CsvPredictions implements PredictionWriter {
  private final Appendable out;
  private final List<String> columns;
  private final DecimalMark decimal;

  CsvPredictions(Appendable out, List<String> columns, DecimalMark decimal) {
    this.out = out;
    this.columns = columns;
    this.decimal = decimal;
  }

  @Override
  public void begin(Predictor answers) throws IOException {
    UniqueNames names = new UniqueNames();
    for (String column : columns) {
      text(names.of(column)).append(decimal.separator());
    }
    text(names.of(PREDICTION));
    for (String each : answers.classes()) {
      out.append(decimal.separator());
      text(names.of("probability " + each));
    }
    out.append('\n');
  }

  @Override
  public void write(List<Cell> cells, Predictor answers, int row) throws IOException {
    for (Cell cell : cells) {
      value(cell.text(), cell.isNumber()).append(decimal.separator());
    }
    value(answers.prediction(row), !answers.classifies());
    for (int i = 0; i < answers.classes().size(); i++) {
      String probability = NumberOutput.toString(answers.probability(row, i), true);
      out.append(decimal.separator()).append(decimal.number(probability));
    }
    out.append('\n');
  }

  private Appendable value(String plain, boolean isNumber) throws IOException {
    return text(isNumber ? decimal.number(plain) : plain);
  }

  private Appendable text(String text) throws IOException {
    return out.append(CsvText.of(text, decimal.separator()));
  }
}
