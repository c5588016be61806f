package dev.starling.run;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.HeapFullException;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceSpec;
import dev.starling.data.partition.Partitioner;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.partition.Partitions;
import dev.starling.data.preprocessing.RobustScaling;
import dev.starling.data.sample.Screening;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.HeldOutData;
import dev.starling.data.source.OwnData;
import dev.starling.data.source.ShardedTable;
import dev.starling.model.ColumnEmbedding;
import dev.starling.model.EmbeddingFit;
import dev.starling.model.KnotExtension;
import dev.starling.model.ModelTraits;
import dev.starling.model.Models;
import dev.starling.run.shard.LearnerRows;
import dev.starling.run.shard.TablePlan;
import dev.starling.run.shard.TableWorkers;
import dev.starling.saved.SavedModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The training and evaluation data of a run on one node. With shared placement these are all the
 * data. With local placement they are the node's own training set and the run's held-out data.
 *
 * @param partitions the partitions of the learners that this node can host
 * @param meanSamples mean partition size over the whole run; 0 if unknown on this node
 * @param shards the training rows of a sharded table, of which {@code data} is only a sample
 * @param embeddings the constants of the model's embeddings; empty if it has none
 */
record NodeShare(
    DataSplit data,
    Partitions partitions,
    double meanSamples,
    TablePlan plan,
    Optional<LearnerRows> shards,
    List<ColumnEmbedding> embeddings) {
  NodeShare(DataSplit data, Partitions partitions, double meanSamples) {
    this(data, partitions, meanSamples, List.of());
  }

  NodeShare(
      DataSplit data, Partitions partitions, double meanSamples, List<ColumnEmbedding> embeddings) {
    this(data, partitions, meanSamples, TablePlan.NONE, Optional.empty(), embeddings);
  }

  /**
   * Returns a copy with the embeddings of the run's plan, or else with ones fitted on these data. A
   * starting model keeps its own, and gains the knots that it lacks.
   */
  NodeShare withEmbeddings(RunDescription run, Optional<SavedModel> from) {
    if (!ModelTraits.of(run.model()).embedsColumns()) {
      return this;
    }
    return new NodeShare(
        data,
        partitions,
        meanSamples,
        plan,
        shards,
        RunInput.MODEL.open(run, () -> embeddingsOf(run, from)));
  }

  private List<ColumnEmbedding> embeddingsOf(RunDescription run, Optional<SavedModel> from) {
    if (run.data().dataPlan().columns().isPresent()) {
      return run.data().dataPlan().embeddings();
    }
    if (from.isEmpty()) {
      return fitEmbeddings(run);
    }
    List<ColumnEmbedding> saved = from.get().description().embeddings();
    // Of a sharded table, a sample gives the knots, and the saved model has the categories.
    DataSet rows = run.data().placement().isLocal() ? data.validation() : data.train();
    return run.data().extendsKnots()
        ? KnotExtension.extend(saved, EmbeddingFit.of(data.schema(), rows, true))
        : saved;
  }

  NodeShare withNotes(List<String> notes) {
    return new NodeShare(data.withNotes(notes), partitions, meanSamples, plan, shards, embeddings);
  }

  /** Returns the same result on all nodes. A site screens its rows when it draws them. */
  Screening screening(RunDescription run) {
    if (!run.screensHeldOutRows() || run.data().isAtSites() || data.train().dataset() != null) {
      return Screening.none(data);
    }
    SourceSpec source = run.data().source();
    return run.data().placement().isLocal()
        ? Screening.ofHeldOut(data)
        : Screening.of(data, source.namesFile("validation"), source.namesFile("test"));
  }

  private List<ColumnEmbedding> fitEmbeddings(RunDescription run) {
    if (run.data().placement().isLocal()) {
      // Without a survey, the held-out rows are the only ones that all nodes share.
      return EmbeddingFit.of(data.schema(), data.validation(), run.data().splitsWideBins());
    }
    return shards.isPresent()
        ? EmbeddingFit.of(
            data.schema(),
            data.train(),
            plan.rowsOfFeatures(),
            plan.trainingRows(),
            run.data().splitsWideBins())
        : EmbeddingFit.of(data.schema(), data.train(), run.data().splitsWideBins());
  }

  /**
   * Reads and partitions the data that {@code node} needs.
   *
   * @param known the schema with which to preprocess the data; empty to infer one
   */
  static NodeShare of(RunDescription run, NodeData node, Optional<DataSchema> known) {
    if (run.data().isSharded()) {
      return RunInput.DATA.open(run, () -> ofSharded(run, node, known.orElse(null)));
    }
    if (run.data().placement().isLocal()) {
      return ofLocal(run, node, known);
    }
    try {
      return ofShared(run, node, known);
    } catch (HeapFullException full) {
      throw full.withHint(
          "every machine holds all rows, unless a table with the split iid is sharded over a cluster (data.sharded)");
    }
  }

  private static NodeShare ofSharded(RunDescription run, NodeData node, DataSchema known) {
    TablePlan plan = run.data().plan();
    ShardedTable table;
    DataSplit sample;
    if (plan.equals(TablePlan.NONE)) {
      DataSource source = run.data().here();
      table = ShardedTable.open(source, run.dataSeed(), known);
      ShardedTable.Summary summary = TableWorkers.NONE.survey(source, run.dataSeed(), known);
      plan = TablePlan.of(table, summary);
      sample = summary.sample();
    } else {
      table = plan.open(source(run, node), run.dataSeed());
      sample = table.readSample(plan.points(), plan.schema());
    }
    return new NodeShare(
        sample,
        Partitions.none(sample.train()),
        (double) plan.trainingRows() / run.learners(),
        plan,
        Optional.of(new LearnerRows(table.scan(plan.points()), plan, run.learners())),
        List.of());
  }

  /** Reads the data with the scaling that the run's model brings, or else with their own. */
  static NodeShare scaledForModel(RunDescription run, NodeData node) {
    NodeShare plain = of(run, node, Optional.empty());
    Optional<DataSchema> schema =
        RunInput.MODEL.open(
            run,
            () ->
                Models.parse(run.model())
                    .scaling()
                    .map(scaling -> scaling.apply(plain.data.schema())));
    if (schema.isEmpty()) {
      return plain;
    }
    List<String> notes = new ArrayList<>(plain.data.notes());
    notes.removeAll(RobustScaling.notes(plain.data.schema()));
    notes.add("the data are scaled by the normalizer that was saved with the network");
    // Converting the first reading would lose the columns that are constant in the training set.
    NodeShare scaled = of(run, node, schema);
    return new NodeShare(scaled.data.withNotes(notes), scaled.partitions, scaled.meanSamples);
  }

  private static NodeShare ofShared(RunDescription run, NodeData node, Optional<DataSchema> known) {

    DataSplit data =
        RunInput.DATA.open(
            run,
            () ->
                DataSources.open(
                    source(run, node), run.dataSeed(), known.orElse(null), setOfRow(run)));
    Partitions partitions =
        RunInput.SPLIT.open(
            run, () -> partitioner(run).partition(data, run.learners(), run.dataSeed()));
    return new NodeShare(data, partitions, partitions.meanSize());
  }

  private static NodeShare ofLocal(RunDescription run, NodeData node, Optional<DataSchema> known) {
    HeldOutData heldOut = heldOut(run, node, known);
    Optional<DataPlacement.Share> share = run.data().placement().of(node.node());
    if (share.isEmpty()) {
      // No learner on this node trains on the placeholder.
      return new NodeShare(heldOut.sets(), Partitions.none(heldOut.sets().train()), 0);
    }
    DataSet own = own(run, node, heldOut);
    Partitions partitions =
        RunInput.SPLIT.open(
            run,
            () ->
                partitioner(run)
                    .partition(own, share.get().first(), share.get().learners(), run.dataSeed()));
    return new NodeShare(
        heldOut.sets().withTrain(own), partitions, run.data().placement().meanSamples());
  }

  /**
   * Reads a node's own data, validates them against the run's schema, and counts the samples.
   *
   * @throws RuntimeException with a one-line message that names the node, if the data are missing
   *     or do not match
   */
  static int countOwn(RunDescription run, NodeData node, Optional<DataSchema> known) {
    return own(run, node, heldOut(run, node, known)).size();
  }

  private static HeldOutData heldOut(
      RunDescription run, NodeData node, Optional<DataSchema> known) {

    return RunInput.DATA.open(
        run,
        () ->
            HeldOutData.open(source(run, node), run.dataSeed(), known.orElse(null), setOfRow(run)));
  }

  private static DataSet own(RunDescription run, NodeData node, HeldOutData heldOut) {
    Path folder =
        node.folder()
            .orElseThrow(() ->
                ShareableText.attach(
                    new DataException(
                        "node "
                            + node.node()
                            + " has no data of its own, which data.placement = local asks for:"
                            + " start it with --data DIR"),
                    "it has no data of its own, which data.placement = local asks for: start it with --data DIR"));
    try {
      return RunInput.OWN_DATA.open(run, () -> OwnData.read(folder, heldOut));
    } catch (DataException fault) {
      throw new DataException("node " + node.node() + ": " + fault.getMessage(), fault);
    }
  }

  private static byte[] setOfRow(RunDescription run) {
    return run.data().dataPlan().setOfRow();
  }

  private static DataSource source(RunDescription run, NodeData node) {
    return DataSource.in(node.folder().orElse(null), run.data().source());
  }

  private static Partitioner partitioner(RunDescription run) {
    return Partitioners.parse(run.data().split());
  }
}
