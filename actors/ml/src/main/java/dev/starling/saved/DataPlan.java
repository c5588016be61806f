package dev.starling.saved;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.Deflated;
import dev.starling.model.ColumnEmbedding;
import java.util.List;
import java.util.Optional;

/**
 * The schema, embeddings and split that a run takes as given, instead of fitting and drawing them.
 * They come from the directory of a stored run, or from a survey of node-local data, and travel to
 * the nodes with the run's description.
 *
 * @param columns the schema and the embeddings, as in {@code model.json}; absent to fit them
 * @param split the {@link DataSplit#setOfRow}, as in {@code split.bin}; absent to draw it
 * @param notes what was inferred about the data when the schema was fitted
 */
public record DataPlan(Deflated columns, Deflated split, List<String> notes) {
  /** The plan of a run in which each node derives everything itself. */
  public static final DataPlan NONE = new DataPlan(Deflated.NONE, Deflated.NONE, List.of());

  public DataPlan {
    notes = List.copyOf(notes);
  }

  /** Returns a plan without a split. */
  public static DataPlan of(
      DataSchema schema, List<ColumnEmbedding> embeddings, List<String> notes) {
    return new DataPlan(
        Deflated.ofTexts(ModelJson.writeSchema(schema), ModelJson.writeEmbeddings(embeddings)),
        Deflated.NONE,
        notes);
  }

  public DataPlan withSplit(Deflated newSplit) {
    return new DataPlan(columns, newSplit, notes);
  }

  public Optional<DataSchema> schema() {
    return Optional.of(columns)
        .filter(Deflated::isPresent)
        .map(present -> ModelJson.read(present.texts()[0]).data());
  }

  /** Requires a {@link #schema}. */
  public List<ColumnEmbedding> embeddings() {
    return ModelJson.readEmbeddings(columns.texts()[1], schema().orElseThrow());
  }

  /** Returns an empty array if the split is to be drawn. */
  public byte[] setOfRow() {
    return split.isPresent() ? split.inflated() : new byte[0];
  }
}
