package dev.starling.data;

import java.util.List;
import java.util.Objects;

/**
 * The training, validation and test sets. Learners train on the first, model selection uses the
 * second, and the third is used only for reporting.
 *
 * @param schema the meaning of the features and targets
 * @param notes what was inferred about the data and how they were preprocessed, one line each
 * @param clients the client of each training and test sample; without names if the data have no
 *     clients
 * @param setOfRow the set of each sample of a table or LIBSVM file, in the file's order: 0 for
 *     training, 1 for validation and 2 for test; empty for other data. Must not be modified.
 * @param sourceRows the rows of the source that the training set consists of
 */
@SuppressWarnings("ArrayRecordComponent") // Splits are never compared.
public record DataSplit(
    DataSet train,
    DataSet validation,
    DataSet test,
    DataSchema schema,
    List<String> notes,
    Clients clients,
    byte[] setOfRow,
    SourceRows sourceRows) {
  public DataSplit {
    notes = List.copyOf(notes);
    Objects.requireNonNull(schema, "schema");
    requireAlike(train, validation);
    requireAlike(train, test);
    if (schema.features() != train.features()
        || schema.target().classes().size() != train.classes()) {
      throw new DataException(train + " does not match its schema");
    }
  }

  /** Creates a split without clients. */
  public DataSplit(
      DataSet train, DataSet validation, DataSet test, DataSchema schema, List<String> notes) {
    this(
        train,
        validation,
        test,
        schema,
        notes,
        Clients.NONE,
        new byte[0],
        SourceRows.of(new byte[train.size()]));
  }

  /** Creates a split without notes. */
  public DataSplit(DataSet train, DataSet validation, DataSet test, DataSchema schema) {
    this(train, validation, test, schema, List.of());
  }

  /** Creates a split of unnamed, unscaled numeric features. */
  public DataSplit(DataSet train, DataSet validation, DataSet test) {
    this(
        train,
        validation,
        test,
        DataSchema.ofNumbers(
            "feature", train.features(), Scale.NONE, Target.unnamed(train.classes())));
  }

  public DataSplit withNotes(List<String> newNotes) {
    return new DataSplit(train, validation, test, schema, newNotes, clients, setOfRow, sourceRows);
  }

  public DataSplit withTrain(DataSet newTrain) {
    return new DataSplit(newTrain, validation, test, schema, notes, clients, setOfRow, sourceRows);
  }

  public DataSplit withHeldOut(DataSet newValidation, DataSet newTest) {
    return new DataSplit(
        train, newValidation, newTest, schema, notes, clients, setOfRow, sourceRows);
  }

  public DataSplit withSourceRows(SourceRows rows) {
    return new DataSplit(train, validation, test, schema, notes, clients, setOfRow, rows);
  }

  private static void requireAlike(DataSet train, DataSet part) {
    if (part.features() != train.features() || part.classes() != train.classes()) {
      throw new DataException(
          part + " does not fit " + train + "; features and classes must be the same");
    }
  }
}
