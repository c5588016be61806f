package dev.starling.ops.predict;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.saved.UniqueNames;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Writes predictions as JSON Lines. Each object has the input cells by column name, {@code
 * prediction} and, for classification, {@code probabilities}. Empty cells are null.
 */
final class JsonPredictions implements PredictionWriter {
  private static final JsonFactory JSON =
      JsonFactory.builder()
          // Writes the shortest decimal that round-trips, on every JDK.
          .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
          // The underlying stream is flushed per batch, not per row.
          .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
          .build();

  /** The JSON number syntax. Other digit strings, such as 007, are identifiers and stay strings. */
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");

  private final JsonGenerator out;
  private final List<String> columns;
  private final String prediction;
  private final String probabilities;

  JsonPredictions(Writer out, List<String> columns) throws IOException {
    this.out = JSON.createGenerator(out).setPrettyPrinter(new MinimalPrettyPrinter(""));
    UniqueNames names = new UniqueNames();
    this.columns = columns.stream().map(names::of).toList();
    prediction = names.of(PREDICTION);
    probabilities = names.of("probabilities");
  }

  @Override
  public void begin(Predictor answers) {}

  @Override
  public void write(List<Cell> cells, Predictor answers, int row) throws IOException {
    out.writeStartObject();
    for (int i = 0; i < cells.size(); i++) {
      out.writeFieldName(columns.get(i));
      writeValue(cells.get(i).text(), cells.get(i).isNumber());
    }
    out.writeFieldName(prediction);
    writeValue(answers.prediction(row), !answers.classifies());
    if (answers.classifies()) {
      writeProbabilities(answers, row);
    }
    out.writeEndObject();
    out.writeRaw('\n');
    out.flush();
  }

  private void writeProbabilities(Predictor answers, int row) throws IOException {
    out.writeObjectFieldStart(probabilities);
    for (int i = 0; i < answers.classes().size(); i++) {
      out.writeFieldName(answers.classes().get(i));
      out.writeNumber(answers.probability(row, i));
    }
    out.writeEndObject();
  }

  private void writeValue(String text, boolean isNumber) throws IOException {
    if (text.isEmpty()) {
      out.writeNull();
    } else if (isNumber && NUMBER.matcher(text).matches()) {
      out.writeNumber(text);
    } else {
      out.writeString(text);
    }
  }
}
