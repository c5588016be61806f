package dev.starling.data.table;

import dev.starling.data.DataSchema;
import dev.starling.data.preprocessing.RowScaler;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/** Inference input from a LIBSVM file. The format requires a label on every line. */
public final class LibsvmRows implements PredictionInput {
  private final TextFile file;
  private final RowScaler scaler;
  private final NumberText numbers = new NumberText(false);
  private final double[] features;
  private final int first;
  private final boolean takesWeights;

  public LibsvmRows(TextFile file, DataSchema schema) {
    this.file = file;
    first = LibsvmSamples.firstIndex(file, schema);
    takesWeights = LibsvmSamples.takesWeights(schema);
    scaler = new RowScaler(file.name(), schema);
    features = new double[schema.features()];
  }

  @Override
  public List<String> columns() {
    return List.of("label");
  }

  @Override
  public List<String> notes() {
    return file.warning().stream().toList();
  }

  @Override
  public void forEach(Sink sink) {
    LibsvmLine line = new LibsvmLine(file.name(), takesWeights);
    long number = 0;
    try (BufferedReader lines = file.open()) {
      for (String text = lines.readLine(); text != null; text = lines.readLine()) {
        number++;
        if (line.read(text, number)) {
          sink.accept(List.of(label(line)), scaler.scaled(features(line), number));
        }
      }
    } catch (IOException error) {
      throw file.unreadable(error);
    }
  }

  private Cell label(LibsvmLine line) {
    return new Cell(line.label(), !Double.isNaN(numbers.of(line.label())));
  }

  /**
   * Returns the dense features. Indices unknown to the model are ignored, and absent features are
   * 0.
   */
  private double[] features(LibsvmLine line) {
    Arrays.fill(features, 0);
    for (int i = 0; i < line.size(); i++) {
      int at = line.index(i) - first;
      if (at >= 0 && at < features.length) {
        features[at] = line.value(i);
      }
    }
    return features;
  }
}
