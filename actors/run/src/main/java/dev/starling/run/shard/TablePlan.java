package dev.starling.run.shard;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.TableScan;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The facts about a sharded table that a node needs to read its rows.
 *
 * @param digest see {@link ShardedTable#digest}
 * @param schemaJson the fitted schema, in the format of {@code schema.json}
 * @param rowsOfSets the samples of the training, validation and test set
 * @param rowsOfClasses the samples of each class; empty for regression
 */
public record TablePlan(
    String digest, String schemaJson, List<Long> rowsOfSets, List<Long> rowsOfClasses) {
  /** The plan of data that are not sharded, or not surveyed yet. */
  public static final TablePlan NONE = new TablePlan("", "", List.of(), List.of());

  /** A plan travels in one control message, of at most 4 MiB. */
  private static final int MAX_SCHEMA_BYTES = 3 << 20;

  public TablePlan {
    rowsOfSets = List.copyOf(rowsOfSets);
    rowsOfClasses = List.copyOf(rowsOfClasses);
  }

  public static TablePlan of(ShardedTable table, TableScan.Summary summary) {
    String json = SchemaJson.write(AgreedSchema.of(summary.sample().schema()));
    if (json.getBytes(StandardCharsets.UTF_8).length > MAX_SCHEMA_BYTES) {
      throw new DataException(
          table.scan().name()
              + " has too many columns and categories to be sharded (their schema exceeds 3 MiB); use --set data.sharded=off");
    }
    return new TablePlan(table.digest(), json, summary.rowsOfSets(), summary.rowsOfClasses());
  }

  public DataSchema schema() {
    return SchemaJson.read(schemaJson).data();
  }

  public long trainingRows() {
    return rowsOfSets.get(StratifiedHoldOut.TRAIN);
  }

  public long testRows() {
    return rowsOfSets.get(StratifiedHoldOut.TEST);
  }
}
