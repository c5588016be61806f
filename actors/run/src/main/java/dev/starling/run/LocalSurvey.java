package dev.starling.run;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.table.encoding.FrequentCategories;
import dev.starling.data.table.format.TableOptions;
import dev.starling.model.ColumnEmbedding;
import dev.starling.model.EmbeddingFit;
import dev.starling.model.KnotExtension;
import dev.starling.model.ModelTraits;
import dev.starling.run.local.OwnSummary;
import dev.starling.run.shard.TablePlan;
import dev.starling.run.shard.TableTask;
import dev.starling.run.shard.TableWorkers;
import dev.starling.saved.DataPlan;
import java.nio.LongBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The submitter's survey of the tables that stay on their nodes, before a run starts. A new model
 * with embeddings gets the categories and the knots of all nodes' rows, and a continued one the
 * knots that it lacks. Any other model keeps its schema, and the survey names the columns in which
 * a node has other categories. Used by one thread.
 */
public final class LocalSurvey {
  private final RunAssembly heldOut;
  private final RunDescription run;
  private final Map<String, TableWorkers.Node> nodes;
  private final Consumer<String> warnings;
  private final Set<String> silentNodes = new TreeSet<>();

  private LocalSurvey(
      RunAssembly heldOut, Map<String, TableWorkers.Node> nodes, Consumer<String> warnings) {
    this.heldOut = heldOut;
    run = heldOut.description();
    this.nodes = nodes;
    this.warnings = warnings;
  }

  /** Returns whether a run takes its schema and embeddings from a survey. */
  public static boolean plans(RunDescription run) {
    return run.data().placement().isLocal()
        && ModelTraits.of(run.model()).embedsColumns()
        && (run.from().isEmpty() || run.data().extendsKnots());
  }

  /**
   * Surveys the nodes, and returns the run to submit; blocks.
   *
   * @param opened a new run, as the submitter has opened it
   * @param nodes the nodes by name; called only if the run needs a survey
   */
  public static RunAssembly apply(
      RunAssembly opened,
      Supplier<Map<String, TableWorkers.Node>> nodes,
      Consumer<String> warnings) {
    RunDescription run = opened.description();

    if (!run.data().placement().isLocal()
        || (!plans(run) && opened.data().schema().categoricalColumns().isEmpty())) {
      return opened;
    }
    return new LocalSurvey(opened, nodes.get(), warnings).survey();
  }

  private RunAssembly survey() {
    DataSchema schema = heldOut.data().schema();
    List<String> notes = new ArrayList<>(heldOut.data().notes());
    if (plans(run) && run.from().isEmpty() && !run.data().source().has("schema")) {
      schema = withCategoriesOfNodes(withoutConstantScales(schema), notes);
    } else {
      warnOfUnknownCategories(schema);
    }
    RunAssembly surveyed =
        plans(run)
            ? heldOut.withPlan(plan(schema, notes).withSplit(run.data().dataPlan().split()))
            : heldOut;
    for (String node : silentNodes) {
      warnings.accept(
          "node %s did not summarize its data, so %s; see the node's log"
              .formatted(
                  node,
                  plans(run)
                      ? "the knots and the categories leave them out"
                      : "their categories are not checked"));
    }
    return surveyed;
  }

  /** A number that is constant in the held-out table may vary on the nodes. */
  private static DataSchema withoutConstantScales(DataSchema schema) {
    return schema.scaled(
        schema.scales().stream()
            .map(scale -> scale.deviation() > 0 ? scale : new Scale(scale.mean(), 1, scale.asinh()))
            .toList(),
        schema.target().scale());
  }

  private DataSchema withCategoriesOfNodes(DataSchema schema, List<String> notes) {
    if (schema.categoricalColumns().isEmpty()) {
      return schema;
    }
    TableOptions options = TableOptions.of(run.data().source());
    Iterator<CategoryIndex> counted =
        OwnSummary.mergeCategories(schema, ask(OwnSummary.CATEGORIES, schema).values()).iterator();
    List<FeatureColumn> columns = new ArrayList<>();
    for (FeatureColumn column : schema.columns()) {
      FeatureColumn fitted =
          column.isCategorical()
              ? FrequentCategories.ofOtherRows(column, counted.next(), options)
              : column;
      if (!Set.copyOf(fitted.categories()).equals(Set.copyOf(column.categories()))) {
        notes.add(
            String.format(
                Locale.ROOT,
                "column '%s' takes its categories from the nodes' rows: %,d%s",
                column.name(),
                fitted.categories().stream().filter(name -> !name.isEmpty()).count(),
                fitted.isPooled() ? ", and one feature for the rarer ones" : ""));
      }
      columns.add(fitted);
    }
    return new DataSchema(columns, schema.target(), schema.units());
  }

  private DataPlan plan(DataSchema schema, List<String> notes) {
    // The nodes count scaled values, which float32 holds more exactly than a time or a large id.
    DataSchema alreadyScaled =
        schema.scaled(Collections.nCopies(schema.features(), Scale.NONE), Scale.NONE);
    return ask(OwnSummary.HISTOGRAMS, schema).values().stream()
        .map(OwnSummary::readHistograms)
        .reduce(TableHistograms::plus)
        .map(merged ->
            sendable(schema, withStartModel(EmbeddingFit.of(alreadyScaled, merged)), notes))
        // Nodes that cannot read their data refuse the run, and then give the reason.
        .orElseGet(() -> sendable(heldOut.data().schema(), heldOut.embeddings(), notes));
  }

  private List<ColumnEmbedding> withStartModel(List<ColumnEmbedding> fitted) {
    return StartingModel.of(run, NodeData.NONE)
        .map(saved -> KnotExtension.extend(saved.description().embeddings(), fitted))
        .orElse(fitted);
  }

  private static DataPlan sendable(
      DataSchema schema, List<ColumnEmbedding> embeddings, List<String> notes) {
    DataPlan plan = DataPlan.of(schema, embeddings, notes);
    plan.columns()
        .requireSendable(
            "the nodes' tables have too many columns and categories (their compressed description exceeds 3 MiB); add a lower max-categories=N to the data source, or exclude columns with --without");
    return plan;
  }

  private void warnOfUnknownCategories(DataSchema schema) {
    if (!schema.categoricalColumns().isEmpty()) {
      ask(OwnSummary.UNKNOWN_ROWS, schema)
          .forEach((node, rows) -> warnOf(node, schema, OwnSummary.readUnknownRows(rows)));
    }
  }

  private void warnOf(String node, DataSchema schema, LongBuffer unknownRows) {
    List<String> affected = new ArrayList<>();
    for (FeatureColumn column : schema.categoricalColumns()) {
      long rows = unknownRows.get();
      if (rows > 0) {
        String unit = rows == 1 ? "row" : "rows";
        affected.add(String.format(Locale.ROOT, "column '%s' (%,d %s)", column.name(), rows, unit));
      }
    }
    if (!affected.isEmpty()) {
      warnings.accept(
          "node %s has categories that the model treats as unknown, in %s; %s"
              .formatted(node, String.join(", ", affected), remedy()));
    }
  }

  private String remedy() {
    if (!run.from().isEmpty()) {
      return "--from keeps the categories of the saved model";
    }
    return run.data().source().has("schema")
        ? "add them to the schema"
        : "add rows with them to the held-out table, or use --model tabular";
  }

  /** Asks all nodes at once, and returns the answers by node. */
  private SortedMap<String, byte[]> ask(OwnSummary summary, DataSchema schema) {
    TableTask task =
        new TableTask(
            run.data().source(),
            run.dataSeed(),
            TablePlan.NONE,
            new TableTask.SummarizeOwn(summary, sendable(schema, List.of(), List.of())));
    List<String> asked =
        nodes.keySet().stream().filter(name -> !silentNodes.contains(name)).toList();
    Iterator<Optional<byte[]>> results =
        new TableWorkers(asked.stream().map(nodes::get).toList())
            .onEach(node -> () -> node.execute(task, 0))
            .iterator();
    SortedMap<String, byte[]> answers = new TreeMap<>();
    for (String name : asked) {
      results
          .next()
          .ifPresentOrElse(answer -> answers.put(name, answer), () -> silentNodes.add(name));
    }
    return answers;
  }
}
