package dev.starling.run;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.ShareableText;
import dev.starling.data.partition.Partitioner;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.partition.Partitions;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.HeldOutData;
import dev.starling.data.source.OwnData;
import dev.starling.model.Models;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The data of a run as one place has them: what the learners there train on, and what all are
 * judged by. Where data are shared that is everything; where each node has its own, it is the own
 * data of this node and the held-out data of the run.
 *
 * @param partitions of the learners that can be built here
 * @param meanSamples per learner of the whole run; 0 when that is not known here
 */
record NodeShare(DataSplit data, Partitions partitions, double meanSamples) {

  /**
   * Reads what {@code node} needs of the data of {@code run}, and divides it.
   *
   * @param known of other data, as which these are read; empty when they speak for themselves
   */
  static NodeShare of(RunDescription run, NodeData node, Optional<DataSchema> known) {
    return run.data().placement().isLocal()
        ? ofLocal(run, node, known)
        : ofShared(run, node, known);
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
    notes.add("the data are scaled by the normalizer that was saved with the network");
    // Converting the first reading would lose the columns that are constant in the training set.
    NodeShare scaled = of(run, node, schema);
    DataSplit data = scaled.data;
    return new NodeShare(
        new DataSplit(data.train(), data.validation(), data.test(), data.schema(), notes),
        scaled.partitions,
        scaled.meanSamples);
  }

  private static NodeShare ofShared(RunDescription run, NodeData node, Optional<DataSchema> known) {
    String source = run.data().source();
    Path folder = node.folder().orElse(null);
    DataSplit data =
        RunInput.DATA.open(
            run,
            () ->
                known.isPresent()
                    ? DataSources.like(source, run.seed(), folder, known.get())
                    : DataSources.open(source, run.seed(), folder));
    Partitions partitions =
        RunInput.SPLIT.open(
            run, () -> partitioner(run).partition(data.train(), run.learners(), run.seed()));
    return new NodeShare(data, partitions, partitions.meanSize());
  }

  private static NodeShare ofLocal(RunDescription run, NodeData node, Optional<DataSchema> known) {
    HeldOutData heldOut = heldOut(run, node, known);
    Optional<DataPlacement.Share> share = run.data().placement().of(node.node());
    if (share.isEmpty()) {
      // Of the right shape; no learner here has a row of it.
      DataSet like = heldOut.validation();
      DataSplit judging =
          new DataSplit(
              like, heldOut.validation(), heldOut.test(), heldOut.schema(), heldOut.notes());
      return new NodeShare(judging, Partitions.none(like), 0);
    }
    DataSet own = own(run, node, heldOut);
    Partitions partitions =
        RunInput.SPLIT.open(
            run,
            () ->
                partitioner(run)
                    .partition(own, share.get().first(), share.get().learners(), run.seed()));
    return new NodeShare(
        new DataSplit(own, heldOut.validation(), heldOut.test(), heldOut.schema(), heldOut.notes()),
        partitions,
        run.data().placement().meanSamples());
  }

  /**
   * Samples of a node's own data, which are read and held against the run's for it.
   *
   * @throws RuntimeException with one line that names the node, when it has none or they do not fit
   */
  static int countOwn(RunDescription run, NodeData node, Optional<DataSchema> known) {
    return own(run, node, heldOut(run, node, known)).size();
  }

  private static HeldOutData heldOut(
      RunDescription run, NodeData node, Optional<DataSchema> known) {
    String source = run.data().source();
    Path folder = node.folder().orElse(null);
    return RunInput.DATA.open(
        run,
        () ->
            known.isPresent()
                ? HeldOutData.like(source, run.seed(), folder, known.get())
                : HeldOutData.open(source, run.seed(), folder));
  }

  private static DataSet own(RunDescription run, NodeData node, HeldOutData heldOut) {
    Path folder =
        node.folder()
            .orElseThrow(
                () ->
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

  private static Partitioner partitioner(RunDescription run) {
    return Partitioners.parse(run.data().split());
  }
}
