package dev.starling.run.shard;

import dev.starling.data.BinaryText;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.sample.SplitPoints;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.ScanSurvey;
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
 * @param isSchemaKnown whether the schema is that of a model that the run continues
 * @param meanWeight the mean sample weight of the training set; 0 without weights
 */
public record TablePlan(
    String digest,
    byte[] deflated,
    List<Long> rowsOfSets,
    List<Long> rowsOfClasses,
    boolean isSchemaKnown,
    SplitPoints points,
    double meanWeight) {
  /** The plan of data that are not sharded, or not surveyed yet. */
  public static final TablePlan NONE =
      new TablePlan(
          "",
          new byte[0],
          List.of(),
          List.of(),
          false,
          SplitPoints.allIn(StratifiedHoldOut.TRAIN),
          0);

  /** A plan travels in one control message, of at most 4 MiB. */
  private static final int MAX_SCHEMA_BYTES = 3 << 20;

  public TablePlan {
    rowsOfSets = List.copyOf(rowsOfSets);
    rowsOfClasses = List.copyOf(rowsOfClasses);
  }

  /** Returns the facts that a survey needs, which include no counts. */
  static TablePlan beforeSurvey(ShardedTable table) {
    return new TablePlan(
        table.digest(),
        table.known().map(schema -> deflate(table, schema, new int[0])).orElse(new byte[0]),
        List.of(),
        List.of(),
        table.known().isPresent(),
        table.points(),
        0);
  }

  public static TablePlan of(ShardedTable table, ShardedTable.Summary summary) {
    ScanSurvey.Result survey = summary.table();
    return new TablePlan(
        table.digest(),
        deflate(table, survey.schema(), survey.rowsOfFeatures()),
        summary.rowsOfSets(),
        survey.rowsOfClasses(),
        table.known().isPresent(),
        table.points(),
        survey.meanWeight());
  }

  /**
   * Opens the files on this machine, which must be the submitter's; see {@link ShardedTable#open}.
   */
  public ShardedTable open(DataSource source, long seed) {
    return ShardedTable.open(source, seed, isSchemaKnown ? schema() : null).requireDigest(digest);
  }

  private static byte[] deflate(ShardedTable table, DataSchema schema, int[] rowsOfFeatures) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
      BinaryText.write(out, SchemaJson.write(AgreedSchema.of(schema)));
      for (int rows : rowsOfFeatures) {
        out.writeInt(rows);
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    if (bytes.size() > MAX_SCHEMA_BYTES) {
      throw new DataException(
          table.name()
              + " has too many columns and categories to be sharded (their compressed schema exceeds 3 MiB); add a lower max-categories=N to the data source, or use --set data.sharded=off");
    }
    return bytes.toByteArray();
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
        && rowsOfClasses.equals(plan.rowsOfClasses)
        && isSchemaKnown == plan.isSchemaKnown
        && points.equals(plan.points)
        && Double.compare(meanWeight, plan.meanWeight) == 0;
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
