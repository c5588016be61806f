package dev.starling.ops.command;

import dev.starling.cluster.node.JvmFlags;
import dev.starling.data.DataSet;
import dev.starling.data.DatasetReference;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.source.DataSource;
import dev.starling.data.text.TextCell;
import dev.starling.model.Curvature;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.options.SiteSelectionOptions;
import dev.starling.ops.options.TrustOption;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.ops.predict.PermutationImportance;
import dev.starling.ops.sites.KnownSites;
import dev.starling.ops.sites.SiteSelection;
import dev.starling.ops.sites.SitesOutput;
import dev.starling.ops.sites.SitesQueries;
import dev.starling.ops.terminal.OutputFormat;
import dev.starling.ops.text.ScoreText;
import dev.starling.python.StoredCode;
import dev.starling.saved.SavedModel;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.SummaryJson;
import dev.starling.summary.WeightedMetrics;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling evaluate}: evaluates a saved model on a data set. */
@Command(
    name = "evaluate",
    header = "Evaluates a saved model on a data set.",
    description = {
      "",
      "Uses the run's held-out data, or any other data that contains the model's"
          + " columns in any order. The data is preprocessed as in training, with the same"
          + " scaling and classes.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  starling evaluate runs/plants",
      "  starling evaluate runs/plants --importance",
      "  starling evaluate runs/plants/model.npy --data new.csv",
      "  starling evaluate model.npy --data fashion-mini --model mlp:64 --part validation",
      "  starling evaluate together --cluster 10.0.0.1 --sites --tls alice"
    })
public final class EvaluateCommand extends BaseCommand implements Runnable {

  @Parameters(
      paramLabel = "MODEL",
      description =
          "A run directory, its model.npy or model.json, a file in its models/, or the"
              + " zip file from its live page.")
  private Path file;

  @Option(
      names = "--data",
      paramLabel = "SOURCE",
      description = "Data source, as for 'starling train'.")
  private String data;

  @Option(
      names = "--model",
      paramLabel = "MODEL",
      description = "Model architecture, as for 'starling train'.")
  private String model;

  @Option(names = "--seed", paramLabel = "N", description = "The seed of the run.")
  private Long seed;

  @Option(
      names = "--target",
      paramLabel = "COLUMN",
      description =
          "For another data file: the target column, if its name differs from the one in"
              + " training.")
  private String target = "";

  @Option(
      names = "--header",
      paramLabel = "yes|no",
      description = "For another data file: whether its first row is a header.")
  private String header = "";

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "For another data file: its character encoding, if the detected one is wrong.")
  private String encoding = "";

  @Option(
      names = "--part",
      paramLabel = "train|validation|test",
      description =
          "Set to evaluate on. Default: the test set, or all rows of a file that the"
              + " run did not use.")
  private DataPart part;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      description = "json: prints one JSON object and nothing else on standard output.",
      defaultValue = "text")
  private OutputFormat format;

  @Option(
      names = "--step-size",
      paramLabel = "SIZE",
      description =
          "Also reports the largest curvature L of the loss, and how many learners can usefully"
              + " add their full steps to one model with this learning rate, as under draco. Up to"
              + " 1/(e*SIZE*L) learners speed such training up, and more than pi/(2*SIZE*L) make it"
              + " diverge. Algorithms that average their models have no such limit.")
  private Double stepSize;

  @Option(
      names = "--importance",
      description =
          "Also reports each column's permutation importance: the increase in the loss when the column is shuffled. Scores up to 10,000 rows five times per column.")
  private boolean wantsImportance;

  @Option(
      names = "--sites",
      description =
          "Scores the model on the test rows of each site at --cluster, if its policy has"
              + " release.evaluation = true. The model is sent to the sites; only scores come back.")
  private boolean isAtSites;

  @Mixin private ClusterOption cluster;
  @Mixin private SiteSelectionOptions selection;

  @Mixin TrustOption trust;

  @Override
  public void run() {
    JvmFlags.require();
    if (isAtSites) {
      evaluateAtSites();
      return;
    }
    SiteSelectionOptions.refuse(spec, "needs --sites", ClusterOption.NAMES);
    selection.requireUnused();
    if (stepSize != null && !(stepSize > 0 && Double.isFinite(stepSize))) {
      throw new IllegalArgumentException("--step-size must be above 0, was " + stepSize);
    }
    if (stepSize != null && format == OutputFormat.JSON) {
      throw new IllegalArgumentException("--step-size has only text output: remove --format json");
    }
    SourceSpec source =
        data == null
            ? null
            : DataSource.parse(data)
                .withOptions(Map.of("target", target, "header", header, "encoding", encoding));
    EvaluatedModel evaluated =
        EvaluatedModel.find(new EvaluatedModel.Wanted(file, source, model, seed, part));
    DatasetReference dataset = evaluated.samples().dataset();
    if (dataset != null && data == null) {
      StoredCode.requireTrust(file, "dataset:" + dataset.file(), "name the data with --data, or ");
    }
    if (dataset != null && wantsImportance) {
      throw new IllegalArgumentException("--importance needs columns, which a dataset: file lacks");
    }
    evaluated.warnings().forEach(line -> console.note(TextCell.plain(line)));
    printScores(evaluated.model(), evaluated.samples());
    if (stepSize != null) {
      printCurvature(evaluated.model(), evaluated.samples());
    }
  }

  private void evaluateAtSites() {
    SiteSelectionOptions.refuse(
        spec,
        "cannot be combined with --sites: each site reads its own test.csv under the model's schema",
        List.of(
            "--data",
            "--model",
            "--seed",
            "--target",
            "--header",
            "--encoding",
            "--part",
            "--step-size",
            "--importance"));
    SiteSelection selected = selection.selection();
    SavedModel saved = SavedModel.read(file);
    try (KnownSites sites = cluster.sites()) {
      new SitesQueries(
              sites, selected, new SitesOutput(console, format == OutputFormat.JSON, false))
          .evaluate(saved);
    }
  }

  private void printScores(SavedModel saved, DataSet samples) {
    Target savedTarget = saved.description().data().target();
    String kind = saved.description().model();
    ModelScore score =
        new EvaluationSet(samples, savedTarget).evaluate(saved.description().spec(), saved.theta());
    Optional<WeightedMetrics> weighted =
        Optional.ofNullable(samples.weights())
            .map(any ->
                WeightedMetrics.of(
                    "evaluated",
                    saved.description().spec(),
                    saved.theta(),
                    samples,
                    savedTarget,
                    score.metrics()));
    if (format == OutputFormat.JSON) {
      Map<String, Record> sections = new LinkedHashMap<>();
      weighted.ifPresent(metrics -> sections.put("weightedMetrics", metrics));
      if (wantsImportance) {
        sections.put("importance", importances(saved, samples));
      }
      String json = SummaryJson.write(score, sections);
      console.print(json + "\n");
    } else {
      print(kind, samples, score);
      console.print(ScoreText.details(score, savedTarget));
      weighted.ifPresent(metrics -> console.println("weighted    " + metrics.describe()));
      if (wantsImportance) {
        console.print(ScoreText.importances(importances(saved, samples)));
      }
    }
  }

  private static ColumnImportances importances(SavedModel saved, DataSet samples) {
    try (PermutationImportance importance =
        new PermutationImportance(
            saved.description().spec(),
            saved.theta(),
            saved.description().data(),
            samples,
            PermutationImportance.SEED)) {
      return importance.measure();
    }
  }

  private void printCurvature(SavedModel saved, DataSet samples) {
    Curvature curvature = Curvature.of(saved.description().spec(), saved.theta(), samples);
    console.println(
        curvature.largest() > 0
            ? """
            curvature   %s
                        if learners add full steps with learning rate %s to one model (as in draco),
                        more than %s learners bring no gain, and more than %s diverge
                        learners that average their models have no such limit\
            """
                .formatted(
                    NumberFormats.compact(curvature.largest()),
                    NumberFormats.compact(stepSize),
                    NumberFormats.count((long) Math.max(1, curvature.maxUsefulLearners(stepSize))),
                    NumberFormats.count((long) curvature.maxStableLearners(stepSize)))
            : "curvature   cannot be measured for this model");
  }

  private void print(String kind, DataSet samples, ModelScore score) {
    String accuracy =
        score.accuracy() == null
            ? ""
            : "accuracy " + NumberFormats.percent(score.accuracy()) + " %, ";
    console.println(
        "%s (%s): %sloss %s on %s samples of %s"
            .formatted(
                file,
                kind,
                accuracy,
                NumberFormats.compact(score.loss() == null ? Double.NaN : score.loss()),
                NumberFormats.count(score.samples()),
                samples.name()));
  }
}
