package dev.starling.api;

import dev.starling.check.Check;
import dev.starling.data.SourceSpec;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A data set to train on: in-memory arrays, or a data source as {@code starling train --data}
 * accepts it. Some samples are held out for evaluation. Features are scaled. Missing values (NaN)
 * are silently imputed with the feature's median; {@code set("data.missing", "refuse")} on the plan
 * rejects them instead, and {@code "drop"} drops their samples. Immutable, except that arrays are
 * not copied and must not change until training has started.
 */
public abstract sealed class TrainingData {
  private static final String COLUMN = "x";
  private static final String TARGET = "target";

  private TrainingData() {}

  /**
   * Refers to a file, a folder or a built-in data set, such as {@code plants.csv?target=species}.
   *
   * @param name the data source; every node that trains reads it
   */
  public static TrainingData read(String name) {
    return new Named(Objects.requireNonNull(name, "name"));
  }

  /**
   * Creates an in-memory classification data set. Only nodes on this machine can train on it.
   *
   * @param features one row per sample, all of equal length
   * @param classes the label of each sample, with at least two distinct labels; missing-value
   *     markers such as NA are rejected
   * @throws IllegalArgumentException naming the first invalid sample, counted from 0
   */
  public static TrainingData ofClasses(float[][] features, List<String> classes) {
    requireRows(features, classes.size());
    ClassNames.requirePlain(classes);
    if (classes.stream().distinct().count() == 1) {
      throw new IllegalArgumentException(
          "all samples are of class '"
              + classes.get(0)
              + "': classification needs at least two classes");
    }
    return new InMemory(features, List.copyOf(classes), "classification");
  }

  /**
   * Creates an in-memory regression data set. Only nodes on this machine can train on it.
   *
   * @param features one row per sample, all of equal length
   * @param targets the target value of each sample, in any unit
   * @throws IllegalArgumentException as for {@link #ofClasses}
   */
  public static TrainingData ofNumbers(float[][] features, double[] targets) {
    requireRows(features, targets.length);
    for (int row = 0; row < targets.length; row++) {
      if (!Double.isFinite(targets[row])) {
        throw new IllegalArgumentException("the target of sample " + row + " is " + targets[row]);
      }
    }
    List<String> words = Arrays.stream(targets).mapToObj(Double::toString).toList();
    return new InMemory(features, words, "regression");
  }

  private static void requireRows(float[][] features, int targets) {
    if (features.length != targets) {
      throw new IllegalArgumentException(
          "there are " + features.length + " rows of features and " + targets + " targets");
    }
    Check.argument(features.length != 0, "there are no samples");
    for (int sample = 0; sample < features.length; sample++) {
      requireRow(sample, features[sample], features[0].length);
    }
    for (int column = 0; column < features[0].length; column++) {
      int at = column;
      if (Arrays.stream(features).allMatch(row -> Float.isNaN(row[at]))) {
        throw new IllegalArgumentException(
            "feature " + column + " is missing (NaN) in all samples");
      }
    }
  }

  private static void requireRow(int sample, float[] features, int width) {
    if (features.length != width || width == 0) {
      throw new IllegalArgumentException(
          ("sample %d has %d features, and sample 0 has %d: all samples need the same"
                  + " number, at least one")
              .formatted(sample, features.length, width));
    }
    for (int feature = 0; feature < width; feature++) {
      if (Float.isInfinite(features[feature])) {
        throw new IllegalArgumentException(
            ("feature %d of sample %d is infinite: use a finite number, or NaN for a"
                    + " missing value")
                .formatted(feature, sample));
      }
    }
  }

  /**
   * Returns the data source name from which nodes read the samples.
   *
   * @param folder directory to which in-memory samples are written
   */
  abstract String nameIn(Path folder);

  /**
   * Rejects in-memory samples with missing values. Other sources are checked when they are read.
   *
   * @throws IllegalArgumentException naming the first missing value
   */
  void requireNoMissingValues() {}

  private static final class Named extends TrainingData {
    private final String name;

    Named(String name) {
      this.name = name;
    }

    @Override
    String nameIn(Path folder) {
      return SourceSpec.parse(name).absolute();
    }
  }

  private static final class InMemory extends TrainingData {
    private final float[][] features;
    private final List<String> targets;
    private final String task;

    InMemory(float[][] features, List<String> targets, String task) {
      this.features = features;
      this.targets = targets;
      this.task = task;
    }

    @Override
    String nameIn(Path folder) {
      Path file = folder.resolve("samples.csv");
      try (BufferedWriter out = Files.newBufferedWriter(file)) {
        for (int column = 1; column <= features[0].length; column++) {
          out.append(COLUMN).append(Integer.toString(column)).append(',');
        }
        out.append(TARGET).append('\n');
        for (int row = 0; row < features.length; row++) {
          writeRow(out, features[row], targets.get(row));
        }
      } catch (IOException fault) {
        throw new UncheckedIOException(file + " cannot be written: " + fault.getMessage(), fault);
      }
      return "csv:" + file + "?target=" + TARGET + "&task=" + task + "&header=yes&encoding=UTF-8";
    }

    @Override
    void requireNoMissingValues() {
      for (int sample = 0; sample < features.length; sample++) {
        for (int feature = 0; feature < features[sample].length; feature++) {
          if (Float.isNaN(features[sample][feature])) {
            throw new IllegalArgumentException(
                ("feature %d of sample %d is missing (NaN), which data.missing = refuse"
                        + " does not allow")
                    .formatted(feature, sample));
          }
        }
      }
    }

    private static void writeRow(BufferedWriter out, float[] row, String target)
        throws IOException {
      for (float feature : row) {
        out.append(Float.isNaN(feature) ? "" : Float.toString(feature)).append(',');
      }
      out.append('"').append(target.replace("\"", "\"\"")).append("\"\n");
    }
  }
}
