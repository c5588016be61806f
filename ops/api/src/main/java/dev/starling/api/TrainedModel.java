package dev.starling.api;

import dev.starling.data.DataException;
import dev.starling.data.FeatureColumn;
import dev.starling.ops.predict.Predictor;
import dev.starling.saved.ModelJson;
import dev.starling.saved.NpyFile;
import dev.starling.saved.SavedModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * A model that was trained, with all that it needs to read samples as its own were read. Immutable;
 * any thread may ask it, and one is answered at a time.
 */
public final class TrainedModel {
  private final SavedModel saved;

  TrainedModel(SavedModel saved) {
    this.saved = saved;
  }

  /**
   * Opens a model.
   *
   * @param path a run directory, a {@code model.npy} with its {@code model.json} beside it, or a
   *     zip with both
   * @throws StarlingException when there is none that can be read
   */
  public static TrainedModel open(Path path) {
    try {
      return new TrainedModel(SavedModel.open(path));
    } catch (DataException | UncheckedIOException fault) {
      throw StarlingException.of(fault);
    }
  }

  /** The columns that a sample has, in their order. */
  public List<String> columns() {
    return saved.description().data().columns().stream().map(FeatureColumn::name).toList();
  }

  /** What it tells apart; empty for numbers. */
  public List<String> classes() {
    return saved.description().data().target().classes();
  }

  /** θ: a copy. */
  public float[] parameters() {
    return saved.theta().clone();
  }

  /**
   * What it says of a sample whose columns are all numbers.
   *
   * @param features one for each of {@link #columns}, in the unit of the training data; NaN for a
   *     gap
   */
  public Prediction predict(float... features) {
    List<FeatureColumn> columns = saved.description().data().columns();
    if (features.length != columns.size()) {
      throw new IllegalArgumentException(
          "a sample has " + columns.size() + " columns, was given " + features.length);
    }
    Map<String, Object> cells = new LinkedHashMap<>();
    for (int column = 0; column < features.length; column++) {
      cells.put(columns.get(column).name(), features[column]);
    }
    return predict(cells);
  }

  /**
   * What it says of a sample.
   *
   * @param cells by column: a {@link Number}, or text for a column of words; what is missing is a
   *     gap
   * @throws IllegalArgumentException for a column that there is not, or text for a number
   */
  public Prediction predict(Map<String, ?> cells) {
    float[] features = SampleFeatures.of(saved.description().data(), cells);
    try (Predictor predictor = new Predictor(saved.description(), saved.theta())) {
      predictor.take(features, 1);
      if (!predictor.classifies()) {
        return new Prediction("", Map.of(), predictor.number(0));
      }
      Map<String, Double> probabilities = new LinkedHashMap<>();
      IntStream.range(0, predictor.classes().size())
          .boxed()
          .sorted(Comparator.comparingDouble(which -> -predictor.probability(0, which)))
          .forEach(
              which ->
                  probabilities.put(
                      predictor.classes().get(which), (double) predictor.probability(0, which)));
      return new Prediction(predictor.label(0), probabilities, Double.NaN);
    }
  }

  /**
   * Writes {@code model.npy} and {@code model.json}, which {@code starling predict} and {@link
   * #open} read.
   *
   * @param folder made where there is none; what is there of a model is replaced
   * @throws StarlingException when it cannot be written
   */
  public void saveIn(Path folder) {
    try {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve("model.json"), ModelJson.write(saved.description()));
      NpyFile.write(folder.resolve("model.npy"), saved.theta());
    } catch (IOException | UncheckedIOException fault) {
      throw new StarlingException(folder + " takes no model: " + fault.getMessage(), fault);
    }
  }
}
