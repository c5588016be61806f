package dev.starling.run.shard;

import dev.starling.data.BinaryText;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.TableScan;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The facts about a sharded table that a node needs to read its rows.
 *
 * @param digest see {@link ShardedTable#digest}
 * @param deflated the {@link #schema} in the format of {@code schema.json}, and the {@link
 *     #rowsOfFeatures}
 * @param rowsOfSets the samples of the training, validation and test set
 * @param rowsOfClasses the samples of each class; empty for regression
 */
public record TablePlan(
    String digest, byte[] deflated, List<Long> rowsOfSets, List<Long> rowsOfClasses) {
  /** The plan of data that are not sharded, or not surveyed yet. */
  public static final TablePlan NONE = ofDigest("");

  /** A plan travels in one control message, of at most 4 MiB. */
  private static final int MAX_SCHEMA_BYTES = 3 << 20;

  public TablePlan {
    rowsOfSets = List.copyOf(rowsOfSets);
    rowsOfClasses = List.copyOf(rowsOfClasses);
  }

  static TablePlan ofDigest(String digest) {
    return new TablePlan(digest, new byte[0], List.of(), List.of());
  }

  public static TablePlan of(ShardedTable table, TableScan.Summary summary) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
      BinaryText.write(out, SchemaJson.write(AgreedSchema.of(summary.sample().schema())));
      for (int rows : summary.rowsOfFeatures()) {
        out.writeInt(rows);
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    if (bytes.size() > MAX_SCHEMA_BYTES) {
      throw new DataException(
          table.scan().name()
              + " has too many columns and categories to be sharded (their compressed schema exceeds 3 MiB); add a lower max-categories=N to the data source, or use --set data.sharded=off");
    }
    return new TablePlan(
        table.digest(), bytes.toByteArray(), summary.rowsOfSets(), summary.rowsOfClasses());
  }

  public DataSchema schema() {
    try (DataInputStream in = inflated()) {
      return SchemaJson.read(BinaryText.read(in)).data();
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /**
   * Returns for each one-hot feature the training rows in which it is 1, and 0 for other features.
   */
  public int[] rowsOfFeatures() {
    try (DataInputStream in = inflated()) {
      BinaryText.read(in);
      ByteBuffer counts = ByteBuffer.wrap(in.readAllBytes());
      int[] rows = new int[counts.remaining() / Integer.BYTES];
      counts.asIntBuffer().get(rows);
      return rows;
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  private DataInputStream inflated() {
    return new DataInputStream(new InflaterInputStream(new ByteArrayInputStream(deflated)));
  }

  public long trainingRows() {
    return rowsOfSets.get(StratifiedHoldOut.TRAIN);
  }

  public long testRows() {
    return rowsOfSets.get(StratifiedHoldOut.TEST);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TablePlan plan
        && digest.equals(plan.digest)
        && Arrays.equals(deflated, plan.deflated)
        && rowsOfSets.equals(plan.rowsOfSets)
        && rowsOfClasses.equals(plan.rowsOfClasses);
  }

  @Override
  public int hashCode() {
    return digest.hashCode();
  }

  @Override
  public String toString() {
    return "TablePlan" + rowsOfSets;
  }
}
