package dev.starling.data;

import java.util.List;
import java.util.Objects;

/**
 * The three parts of the data, kept apart: learners train on the first, choices are made on the
 * second, and the third is only reported.
 *
 * @param schema what their features and targets mean
 * @param notes what was guessed of them and done to them, a line each
 */
public record DataSplit(
    DataSet train, DataSet validation, DataSet test, DataSchema schema, List<String> notes) {
  public DataSplit {
    notes = List.copyOf(notes);
    Objects.requireNonNull(schema, "schema");
    requireAlike(train, validation);
    requireAlike(train, test);
    if (schema.features() != train.features()
        || schema.target().classes().size() != train.classes()) {
      throw new DataException(train + " does not fit its schema");
    }
  }

  /** Of data of which nothing was guessed. */
  public DataSplit(DataSet train, DataSet validation, DataSet test, DataSchema schema) {
    this(train, validation, test, schema, List.of());
  }

  /** Of data whose features are numbers without a name, taken as they are. */
  public DataSplit(DataSet train, DataSet validation, DataSet test) {
    this(
        train,
        validation,
        test,
        DataSchema.ofNumbers(
            "feature", train.features(), Scale.NONE, Target.unnamed(train.classes())));
  }

  private static void requireAlike(DataSet train, DataSet part) {
    if (part.features() != train.features() || part.classes() != train.classes()) {
      throw new DataException(
          part + " does not fit " + train + "; features and classes must be the same");
    }
  }
}
