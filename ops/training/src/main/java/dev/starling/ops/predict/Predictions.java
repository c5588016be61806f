package dev.starling.ops.predict;

import dev.starling.data.sample.PredictionInput;
import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.saved.SavedModel;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Streaming batch inference: writes each input row with its prediction, buffering at most {@value
 * Predictor#MAX_ROWS} rows. Not thread-safe.
 */
public final class Predictions {
  /** The output format. */
  public enum Format {
    CSV,
    JSON
  }

  /**
   * Carries a write error through the input reader, which would mistake an {@link IOException} for
   * a read error.
   */
  private static final class UnwrittenException extends RuntimeException {
    private static final long serialVersionUID = 1;
    private final IOException reason;

    UnwrittenException(IOException reason) {
      super(reason);
      this.reason = reason;
    }
  }

  private final Predictor predictor;
  private final PredictionWriter writer;
  private final Writer out;
  private final List<List<Cell>> rows = new ArrayList<>();
  private final float[] features;
  private final int width;

  private Predictions(Predictor predictor, PredictionWriter writer, Writer out, int width) {
    this.predictor = predictor;
    this.writer = writer;
    this.out = out;
    this.width = width;
    features = new float[predictor.maxRows() * width];
  }

  /**
   * Predicts and writes all rows, deciding between two classes by {@code threshold} if given.
   *
   * @param decimal the decimal separator for CSV; JSON always uses a point
   * @param out flushed after each batch, and left open
   * @throws IOException if writing to {@code out} fails
   */
  public static void write(
      SavedModel model,
      PredictionInput input,
      Format format,
      DecimalMark decimal,
      Optional<Threshold> threshold,
      Writer out)
      throws IOException {
    PredictionWriter writer =
        format == Format.CSV
            ? new CsvPredictions(out, input.columns(), decimal)
            : new JsonPredictions(out, input.columns());
    try (Predictor predictor = new Predictor(model.description(), model.theta())) {
      int width = model.description().data().features();
      Predictions predictions = new Predictions(predictor, writer, out, width);
      predictor.decideBy(threshold);
      writer.begin(predictor);
      input.forEach(predictions::add);
      predictions.answer();
    } catch (UnwrittenException fault) {
      throw fault.reason;
    }
  }

  private void add(List<Cell> cells, float[] ofRow) {
    System.arraycopy(ofRow, 0, features, rows.size() * width, width);
    rows.add(cells);
    if (rows.size() == predictor.maxRows()) {
      try {
        answer();
      } catch (IOException fault) {
        throw new UnwrittenException(fault);
      }
    }
  }

  private void answer() throws IOException {
    predictor.take(features, rows.size());
    for (int row = 0; row < rows.size(); row++) {
      writer.write(rows.get(row), predictor, row);
    }
    rows.clear();
    out.flush();
  }
}
