package dev.starling.run.local;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.schema.PackedSchema;
import dev.starling.model.ColumnEmbedding;
import dev.starling.saved.ModelJson;
import java.util.List;

/**
 * The schema and the embeddings of a run on node-local data. No node can derive them, because they
 * follow from the rows of all nodes.
 *
 * @param packed has the embeddings, in the format of {@code model.json}, as its appendix
 */
public record LocalPlan(PackedSchema packed) {
  /** The plan of a run in which each node derives the schema itself. */
  public static final LocalPlan NONE = new LocalPlan(PackedSchema.NONE);

  /**
   * @throws DataException if the plan is too large for a control message
   */
  public static LocalPlan of(DataSchema schema, List<ColumnEmbedding> embeddings) {
    return new LocalPlan(
        PackedSchema.of(
            schema,
            ModelJson.writeEmbeddings(embeddings),
            "the nodes' tables have too many columns and categories (their compressed description exceeds 3 MiB); add a lower max-categories=N to the data source, or exclude columns with --without"));
  }

  public boolean isPresent() {
    return !equals(NONE);
  }

  public DataSchema schema() {
    return packed.schema();
  }

  public List<ColumnEmbedding> embeddings() {
    return ModelJson.readEmbeddings(packed.appendix(), schema());
  }
}
