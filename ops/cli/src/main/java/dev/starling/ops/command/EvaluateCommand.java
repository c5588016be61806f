package dev.starling.ops.command;

import dev.starling.cluster.node.JvmFlags;
import dev.starling.data.DataSet;
import dev.starling.data.Target;
import dev.starling.data.source.DataSources;
import dev.starling.model.Curvature;
import dev.starling.ops.launch.VersionLines;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.terminal.Console;
import dev.starling.ops.terminal.OutputFormat;
import dev.starling.ops.text.ScoreText;
import dev.starling.saved.SavedModel;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.SummaryJson;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling evaluate}: evaluates a saved model on a data set. */
@Command(
    name = "evaluate",
    header = "Tells how well a saved model does on data.",
    description = {
      "",
      "By the samples that its run held out, or by any other data with the columns that it knows,"
          + " in any order. They are read as those of the run were: at the same scale, with the"
          + " same classes.",
      ""
    },
    mixinStandardHelpOptions = true,
    versionProvider = VersionLines.class,
    footer = {
      "",
      "Examples:",
      "  starling evaluate runs/20261120-071500-seed7",
      "  starling evaluate runs/20261120-071500-seed7/model.npy --data new.csv",
      "  starling evaluate model.npy --data fashion-mini --model mlp:64 --part validation"
    })
public final class EvaluateCommand implements Callable<Integer> {
  private final Console console;

  @Parameters(
      paramLabel = "MODEL",
      description =
          "A run directory, its model.npy or model.json, one of its models/, or the zip of its"
              + " page.")
  private Path file;

  @Option(names = "--data", paramLabel = "SOURCE", description = "As for 'starling train'.")
  private String data;

  @Option(names = "--model", paramLabel = "MODEL", description = "As for 'starling train'.")
  private String model;

  @Option(names = "--seed", paramLabel = "N", description = "The seed of the run.")
  private Long seed;

  @Option(
      names = "--target",
      paramLabel = "COLUMN",
      description = "Of another file: the column to tell, where it is called otherwise there.")
  private String target = "";

  @Option(
      names = "--header",
      paramLabel = "yes|no",
      description = "Of another file: whether its first row names the columns.")
  private String header = "";

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "Of another file: the encoding of its text, where letters look wrong.")
  private String encoding = "";

  @Option(
      names = "--part",
      paramLabel = "train|validation|test",
      description =
          "Which part of the data. Default: test, and all rows of a file that is not the run's.")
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
          "Also tells how curved the loss is, and how many learners are worth it that add steps of this size to one model.")
  private Double stepSize;

  public EvaluateCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    JvmFlags.require();
    if (stepSize != null && !(stepSize > 0 && Double.isFinite(stepSize))) {
      throw new IllegalArgumentException("--step-size must be above 0, was " + stepSize);
    }
    if (stepSize != null && format == OutputFormat.JSON) {
      throw new IllegalArgumentException("--step-size answers in words: leave --format json out");
    }
    String source =
        data == null
            ? null
            : DataSources.with(
                data, Map.of("target", target, "header", header, "encoding", encoding));
    EvaluatedModel evaluated =
        EvaluatedModel.find(new EvaluatedModel.Wanted(file, source, model, seed, part));
    evaluated.doubt().ifPresent(line -> console.people().println("starling: " + line));
    printScores(evaluated.model(), evaluated.samples());
    if (stepSize != null) {
      printCurvature(evaluated.model(), evaluated.samples());
    }
    return ExitCode.OK.number();
  }

  private void printScores(SavedModel saved, DataSet samples) {
    Target told = saved.description().data().target();
    String kind = saved.description().model();
    ModelScore score =
        new EvaluationSet(samples, told).judge(saved.description().spec(), saved.theta());
    if (format == OutputFormat.JSON) {
      console.result().println(SummaryJson.write(score));
    } else {
      print(kind, samples, score);
      console.result().print(ScoreText.details(score, told));
    }
  }

  private void printCurvature(SavedModel saved, DataSet samples) {
    Curvature curvature = Curvature.of(saved.description().spec(), saved.theta(), samples);
    console
        .result()
        .println(
            curvature.largest() > 0
                ? """
                curvature   %s
                            where learners add whole steps of %s to one model, as with draco:
                            more than %s of them gain nothing, and more than %s diverge
                            learners that average their models have no such limit"""
                    .formatted(
                        NumberFormats.compact(curvature.largest()),
                        NumberFormats.compact(stepSize),
                        NumberFormats.count(
                            (long) Math.max(1, curvature.maxUsefulLearners(stepSize))),
                        NumberFormats.count((long) curvature.maxStableLearners(stepSize)))
                : "curvature   none can be measured at this model");
  }

  private void print(String kind, DataSet samples, ModelScore score) {
    String accuracy =
        score.accuracy() == null
            ? ""
            : "accuracy " + NumberFormats.percent(score.accuracy()) + " %, ";
    console
        .result()
        .println(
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
