package dev.starling.run.shard;

import dev.starling.data.DataSchema;
import dev.starling.data.Deflated;
import dev.starling.data.sample.SplitPoints;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.table.ScanSurvey;
import dev.starling.saved.ModelJson;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The facts about a sharded table that a node needs to read its rows.
 *
 * @param digest see {@link ShardedTable#digest}
 * @param packed the {@link #schema}, as in {@code schema.json}, and the {@link #rowsOfFeatures}
 * @param rowsOfSets the samples of the training, validation and test set
 * @param rowsOfClasses the samples of each class; empty for regression
 * @param isSchemaKnown whether the schema is that of a model that the run continues
 * @param meanWeight the mean sample weight of the training set; 0 without weights
 */
public record TablePlan(
    String digest,
    Deflated packed,
    List<Long> rowsOfSets,
    List<Long> rowsOfClasses,
    boolean isSchemaKnown,
    SplitPoints points,
    double meanWeight) {
  /** The plan of data that are not sharded, or not surveyed yet. */
  public static final TablePlan NONE =
      new TablePlan(
          "",
          Deflated.NONE,
          List.of(),
          List.of(),
          false,
          SplitPoints.allIn(StratifiedHoldOut.TRAIN),
          0);

  /**
   * The part of a plan that a run directory stores beside the schema. The digest is left out,
   * because nodes hand sampled rows to anyone who knows it.
   */
  public record Counts(
      SplitPoints points, List<Long> rowsOfSets, List<Long> rowsOfClasses, double meanWeight) {}

  public TablePlan {
    rowsOfSets = List.copyOf(rowsOfSets);
    rowsOfClasses = List.copyOf(rowsOfClasses);
  }

  /** Returns the facts that a survey needs, which include no counts. */
  static TablePlan beforeSurvey(ShardedTable table) {
    return new TablePlan(
        table.digest(),
        table.known().map(schema -> pack(table, schema, new int[0])).orElse(Deflated.NONE),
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
        pack(table, survey.schema(), survey.rowsOfFeatures()),
        summary.rowsOfSets(),
        survey.rowsOfClasses(),
        table.known().isPresent(),
        table.points(),
        survey.meanWeight());
  }

  /** Returns the plan of a stored run, which has its embeddings and so needs no feature counts. */
  public static TablePlan restore(
      DataSource source, long seed, DataSchema schema, boolean isSchemaKnown, Counts counts) {
    ShardedTable table = ShardedTable.open(source, seed, isSchemaKnown ? schema : null);
    return new TablePlan(
        table.digest(),
        pack(table, schema, new int[0]),
        counts.rowsOfSets(),
        counts.rowsOfClasses(),
        isSchemaKnown,
        counts.points(),
        counts.meanWeight());
  }

  public Counts counts() {
    return new Counts(points, rowsOfSets, rowsOfClasses, meanWeight);
  }

  /**
   * Opens the files on this machine, which must be the submitter's; see {@link ShardedTable#open}.
   */
  public ShardedTable open(DataSource source, long seed) {
    return ShardedTable.open(source, seed, isSchemaKnown ? schema() : null).requireDigest(digest);
  }

  private static Deflated pack(ShardedTable table, DataSchema schema, int[] rowsOfFeatures) {
    return Deflated.ofTexts(
            ModelJson.writeSchema(schema),
            Arrays.stream(rowsOfFeatures)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining("\n")))
        .requireSendable(
            table.name()
                + " has too many columns and categories to be sharded (their compressed schema exceeds 3 MiB); add a lower max-categories=N to the data source, or use --set data.sharded=off");
  }

  public DataSchema schema() {
    return ModelJson.read(packed.texts()[0]).data();
  }

  /**
   * Returns for each one-hot feature the training rows in which it is 1, and 0 for other features.
   */
  public int[] rowsOfFeatures() {
    return packed.texts()[1].lines().mapToInt(Integer::parseInt).toArray();
  }

  public long trainingRows() {
    return rowsOfSets.get(StratifiedHoldOut.TRAIN);
  }

  public long testRows() {
    return rowsOfSets.get(StratifiedHoldOut.TEST);
  }

  @Override
  public String toString() {
    return "TablePlan" + rowsOfSets;
  }
}
