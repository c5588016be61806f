package dev.starling.api;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.table.encoding.SampleEncoder;
import dev.starling.ops.predict.Predictor;
import dev.starling.ops.predict.Threshold;
import dev.starling.saved.ModelJson;
import dev.starling.saved.NpyFile;
import dev.starling.saved.SavedModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A trained model together with the preprocessing of its training data. Immutable and thread-safe.
 */
public final class TrainedModel {
  private final SavedModel saved;
  private final Set<String> names;
  private final SampleEncoder encoder;
  private final Optional<Threshold> threshold;
  private final PredictorPool predictors;

  TrainedModel(SavedModel saved) {
    this(saved, Optional.empty());
  }

  private TrainedModel(SavedModel saved, Optional<Threshold> threshold) {
    this.saved = saved;
    names = new LinkedHashSet<>(columns());
    encoder = new SampleEncoder(saved.description().data());
    this.threshold = threshold;
    predictors = new PredictorPool(saved);
  }

  /**
   * Loads a saved model.
   *
   * @param path a run directory, a {@code model.npy} with its {@code model.json} beside it, or a
   *     zip with both
   * @throws StarlingException if there is no readable model at {@code path}
   */
  public static TrainedModel open(Path path) {
    try {
      return new TrainedModel(SavedModel.open(path));
    } catch (DataException | UncheckedIOException fault) {
      throw StarlingException.of(fault);
    }
  }

  /** Returns the names of the input columns, in order. */
  public List<String> columns() {
    return saved.description().data().inputNames();
  }

  /** Returns the class labels; empty for regression. */
  public List<String> classes() {
    return saved.description().data().target().classes();
  }

  /**
   * Returns this binary classifier with another decision threshold, as {@code predict --threshold}
   * has. The probabilities stay the same, and {@link #saveIn} does not store the threshold.
   *
   * @param label the class to predict whenever its probability is at least {@code probability}
   * @param probability from 0 to 1
   * @throws IllegalArgumentException unless the model has two classes and {@code label} is one
   */
  public TrainedModel withThreshold(String label, double probability) {
    if (classes().size() != 2 || !classes().contains(label)) {
      throw new IllegalArgumentException(
          "a threshold needs one of two classes, but got '%s' for the classes %s"
              .formatted(label, classes()));
    }
    if (!(probability >= 0 && probability <= 1)) {
      throw new IllegalArgumentException("a threshold must be from 0 to 1, was " + probability);
    }
    return new TrainedModel(
        saved, Optional.of(new Threshold(classes().indexOf(label), probability)));
  }

  /** Returns a copy of the parameter vector θ. */
  public float[] parameters() {
    return saved.theta().clone();
  }

  /**
   * Predicts the target of a sample whose columns are all numeric.
   *
   * @param features one value for each of {@link #columns}, unscaled, in the units of the training
   *     data; NaN for a missing value
   */
  public Prediction predict(float... features) {
    List<String> columns = columns();
    if (features.length != columns.size()) {
      throw new IllegalArgumentException(
          "a sample must have " + columns.size() + " columns, but has " + features.length);
    }
    Map<String, Object> cells = new LinkedHashMap<>();
    for (int column = 0; column < features.length; column++) {
      cells.put(columns.get(column), features[column]);
    }
    return predict(cells);
  }

  /**
   * Predicts the target of a sample.
   *
   * @param cells values by column name: a {@link Number}, or text, which is read like a cell of a
   *     file. A column of dates also takes the types of {@code java.time}, or a number of seconds
   *     since 1970. In a categorical column, a number selects the category of equal value, such as
   *     7.0 or 007 for 7. An absent column is a missing value.
   * @throws IllegalArgumentException for an unknown column, or a value that does not fit its column
   */
  public Prediction predict(Map<String, ?> cells) {
    for (String name : cells.keySet()) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "no column " + name + ": the columns are " + String.join(", ", names));
      }
    }
    DataSet sample = encoder.row(cells);
    return predictors.apply(predictor -> predict(sample, predictor));
  }

  private Prediction predict(DataSet sample, Predictor predictor) {
    predictor.decideBy(threshold);
    predictor.take(sample);
    if (!predictor.classifies()) {
      return new Prediction("", Map.of(), predictor.number(0));
    }
    Map<String, Double> probabilities = new LinkedHashMap<>();
    IntStream.range(0, predictor.classes().size())
        .boxed()
        .sorted(Comparator.comparingDouble(which -> -predictor.probability(0, which)))
        .forEach(which ->
            probabilities.put(
                predictor.classes().get(which), (double) predictor.probability(0, which)));
    return new Prediction(predictor.label(0), probabilities, Double.NaN);
  }

  /**
   * Writes {@code model.npy} and {@code model.json}, which {@code starling predict} and {@link
   * #open} read.
   *
   * @param folder created if absent; existing model files in it are overwritten
   * @throws StarlingException if the files cannot be written
   */
  public void saveIn(Path folder) {
    try {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve("model.json"), ModelJson.write(saved.description()));
      NpyFile.write(folder.resolve("model.npy"), saved.theta());
    } catch (IOException | UncheckedIOException fault) {
      throw new StarlingException(folder + " cannot store the model: " + fault.getMessage(), fault);
    }
  }
}
