package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.Scale;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Converts non-tabular data, such as images, to another schema. Features are rescaled, and classes
 * keep their indices among the new schema's classes. Stateless.
 */
public final class SchemaChange {
  private SchemaChange() {}

  /**
   * @throws DataException if the feature counts or targets are incompatible; the message gives both
   */
  public static DataSplit of(DataSplit data, DataSchema schema) {
    requireAlike(data.test(), schema);
    DataSet train = changed(data.train(), data.schema(), schema);
    return new DataSplit(
            train,
            data.validation() == data.train()
                ? train
                : changed(data.validation(), data.schema(), schema),
            changed(data.test(), data.schema(), schema),
            schema,
            data.notes())
        .withSourceRows(data.sourceRows());
  }

  private static void requireAlike(DataSet data, DataSchema schema) {
    int classes = schema.target().classes().size();
    if (data.features() != schema.features()) {
      throw new DataException(
          "%s has %d features, but the model expects %d"
              .formatted(data.name(), data.features(), schema.features()));
    }
    if (data.classes() > classes || (data.classes() == 0) != (classes == 0)) {
      throw new DataException(
          "%s has %s, but the model has %s"
              .formatted(data.name(), describeTarget(data.classes()), describeTarget(classes)));
    }
  }

  private static String describeTarget(int classes) {
    return classes == 0 ? "a regression target" : classes + " classes";
  }

  /** Converts samples from the scales of one schema to those of another. */
  public static DataSet changed(DataSet part, DataSchema from, DataSchema to) {
    float[] targets = new float[part.size()];
    for (int row = 0; row < targets.length; row++) {
      targets[row] = changed(part.target(row), from.target().scale(), to.target().scale());
    }
    int classes = to.target().classes().size();
    List<Scale> before = from.scales();
    List<Scale> after = to.scales();
    DataSet changed =
        part.isSparse() && keepsZeros(before, after)
            ? new DataSet(
                part.name(),
                classes,
                part.sparseRows().mapped((i, value) -> changed(value, before.get(i), after.get(i))),
                targets)
            : new DataSet(
                part.name(), part.features(), classes, features(part, before, after), targets);
    return changed.withWeights(part.weights());
  }

  private static boolean keepsZeros(List<Scale> from, List<Scale> to) {
    return IntStream.range(0, from.size()).allMatch(i -> changed(0, from.get(i), to.get(i)) == 0);
  }

  private static float[] features(DataSet part, List<Scale> from, List<Scale> to) {
    if (from.equals(to)) {
      return part.featureArray();
    }
    long count = (long) part.size() * part.features();
    if (count > Integer.MAX_VALUE - 8) {
      throw new DataException(
          "%s has %,d samples of %,d features; centring them, as the model requires, would exceed 2^31 values"
              .formatted(part.name(), part.size(), part.features()));
    }
    float[] features = new float[(int) count];
    for (int i = 0; i < features.length; i++) {
      int feature = i % part.features();
      features[i] =
          changed(part.feature(i / part.features(), feature), from.get(feature), to.get(feature));
    }
    return features;
  }

  private static float changed(float value, Scale from, Scale to) {
    return from.equals(to) ? value : to.apply(from.undo(value));
  }
}
