package dev.starling.run.local;

import dev.starling.data.BinaryText;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.model.ColumnEmbedding;
import dev.starling.saved.ModelJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The schema and the embeddings of a run on node-local data. No node can derive them, because they
 * follow from the rows of all nodes.
 *
 * @param deflated both, in the formats of {@code schema.json} and {@code model.json}
 */
@SuppressWarnings("ArrayRecordComponent") // Compared by content.
public record LocalPlan(byte[] deflated) {
  /** The plan of a run in which each node derives the schema itself. */
  public static final LocalPlan NONE = new LocalPlan(new byte[0]);

  /** A plan travels in one control message, of at most 4 MiB. */
  private static final int MAX_BYTES = 3 << 20;

  /**
   * @throws DataException if the plan is too large for a control message
   */
  public static LocalPlan of(DataSchema schema, List<ColumnEmbedding> embeddings) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(bytes))) {
      BinaryText.write(out, SchemaJson.write(AgreedSchema.of(schema)));
      BinaryText.write(out, ModelJson.writeEmbeddings(embeddings));
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    if (bytes.size() > MAX_BYTES) {
      throw new DataException(
          "the nodes' tables have too many columns and categories (their compressed description exceeds 3 MiB); add a lower max-categories=N to the data source, or exclude columns with --without");
    }
    return new LocalPlan(bytes.toByteArray());
  }

  public boolean isPresent() {
    return deflated.length > 0;
  }

  public DataSchema schema() {
    try (DataInputStream in = inflated()) {
      return readSchema(in);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  public List<ColumnEmbedding> embeddings() {
    try (DataInputStream in = inflated()) {
      DataSchema schema = readSchema(in);
      return ModelJson.readEmbeddings(BinaryText.read(in), schema);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  private static DataSchema readSchema(DataInputStream in) throws IOException {
    return SchemaJson.read(BinaryText.read(in)).data();
  }

  private DataInputStream inflated() {
    return new DataInputStream(new InflaterInputStream(new ByteArrayInputStream(deflated)));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof LocalPlan plan && Arrays.equals(deflated, plan.deflated);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(deflated);
  }

  @Override
  public String toString() {
    return "LocalPlan[" + deflated.length + " bytes]";
  }
}
