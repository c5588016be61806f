package dev.starling.ops.command;

import dev.starling.cluster.node.JvmFlags;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.PredictionInputs;
import dev.starling.data.text.TextCell;
import dev.starling.ops.options.TrustOption;
import dev.starling.ops.predict.DecimalMark;
import dev.starling.ops.predict.OutputFile;
import dev.starling.ops.predict.PredictionFormat;
import dev.starling.ops.predict.Predictions;
import dev.starling.ops.predict.ResultStream;
import dev.starling.ops.predict.Threshold;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.StandardOutput;
import dev.starling.ops.terminal.LoadingLines;
import dev.starling.saved.SavedModel;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling predict}: runs inference with a saved model on each row of a file. */
@Command(
    name = "predict",
    header = "Runs inference with a saved model on each row of a file.",
    description = {
      "",
      "Writes each row with the model's prediction and, for classification, the"
          + " probability of each class. Columns are matched by name, in any order. Extra"
          + " columns are passed through, except lists and maps, and the target column may be absent. Without a header, the"
          + " columns must be in the positions that they had in training.",
      "",
      "Missing values are treated as in training. An unseen category is encoded as all zeros (by tabular, as its unknown category), or is"
          + " pooled with the rare ones if the column has any. All cores are used, and the rows keep their order. They are streamed, so the file need not fit"
          + " in memory. In CSV output, text that a spreadsheet would run as a formula gets a leading"
          + " apostrophe.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  starling predict runs/plants new.csv",
      "  starling predict runs/plants new.csv --out predictions.csv",
      "  starling predict runs/plants new.csv --out predictions.csv" + " --decimal comma",
      "  starling predict runs/plants parts --out predictions.parquet",
      "  zcat log.csv.gz | starling predict model.npy - --format json",
      "",
      "Other programs can use the run's model.onnx instead."
    })
public final class PredictCommand extends BaseCommand implements Callable<Integer> {
  private static final String STANDARD_INPUT = "-";

  @Parameters(
      index = "0",
      paramLabel = "MODEL",
      description =
          "A run directory, its model.npy or model.json, a file in its models/, or the"
              + " zip file from its live page.")
  private Path model;

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "A CSV, Parquet or LIBSVM file, or a folder of parts; - is standard input.")
  private String file;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description =
          "Writes to FILE instead of standard output; the file appears once all rows are"
              + " predicted, and replaces only earlier predictions. Without --format, the extension .parquet selects Parquet, and .gz, .bz2, .xz or .zst compressed CSV.")
  private Path out;

  @Option(
      names = "--format",
      paramLabel = "csv|json|parquet",
      description = "json: one object per row (JSON Lines). Default: by the name of --out, or csv")
  private PredictionFormat.Kind kind;

  @Option(
      names = "--model",
      paramLabel = "python:FILE.py:NAME",
      description = "The code of a PyTorch model, as for 'starling train'.")
  private String code;

  /** For the Python package, which has the input's columns already. */
  @Option(names = "--only-predictions", hidden = true)
  private boolean isWithoutInput;

  @Option(names = "--quiet", description = "Prints no progress.")
  private boolean quiet;

  @Option(
      names = "--decimal",
      paramLabel = "point|comma",
      description =
          "comma: writes decimal commas and semicolon-separated columns, as many"
              + " European spreadsheets expect. Default: point",
      defaultValue = "point")
  private DecimalMark decimal;

  @Option(
      names = "--threshold",
      paramLabel = "[CLASS=]P",
      description =
          "For two classes: predicts CLASS, or else the second class, where its probability is at least P. Default: the more probable class.")
  private String threshold;

  @Option(
      names = "--header",
      paramLabel = "yes|no",
      description = "Whether the first row is a header. Default: detected.")
  private String header = "";

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "Character encoding of the file, if the detected one is wrong.")
  private String encoding = "";

  @Mixin TrustOption trust;

  @Override
  public Integer call() throws IOException {
    Optional<Path> target = Optional.ofNullable(out);
    PredictionFormat format = PredictionFormat.of(Optional.ofNullable(kind), target, decimal);
    JvmFlags.require();
    SavedModel saved = SavedModel.open(model, code);
    if (code != null && !code.equals(saved.description().model())) {
      throw new IllegalArgumentException(
          "--model is %s, but %s is %s: remove --model"
              .formatted(code, model, saved.description().model()));
    }
    Optional<Threshold> decision = decision(saved);
    PredictionInput input = isWithoutInput ? input(saved).withoutColumns() : input(saved);
    input.notes().forEach(console::note);
    target.flatMap(format::warningOn).ifPresent(console::note);
    format.warningOnNames(input.columns(), saved.description().classes()).ifPresent(console::note);
    Predictions predictions =
        new Predictions(saved, decision, Runtime.getRuntime().availableProcessors());
    if (out != null) {
      OutputFile.write(
          out,
          input.columns(),
          predictions,
          interruption,
          rows -> write(predictions, input, format, rows));
    } else {
      try {
        write(
            predictions,
            input,
            format,
            new ResultStream(console.result(), StandardOutput::hasReader));
      } catch (ResultStream.ReaderLeftException enough) {
        return ExitCode.OK.number();
      }
    }
    predictions.warnings(input).forEach(console::note);
    return ExitCode.OK.number();
  }

  private void write(
      Predictions predictions, PredictionInput input, PredictionFormat format, OutputStream rows)
      throws IOException {
    boolean wouldMixWithRows = out == null && console.isOneFile();
    Optional<IOException> failure =
        LoadingLines.during(
            console,
            quiet || wouldMixWithRows,
            predictions::activity,
            () -> {
              try {
                predictions.write(input, format, rows);
                return Optional.empty();
              } catch (IOException fault) {
                return Optional.of(fault);
              }
            });
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  private Optional<Threshold> decision(SavedModel saved) {
    if (threshold == null) {
      return Optional.empty();
    }
    List<String> classes = saved.description().classes();
    Threshold parsed = Threshold.parse(threshold, classes);
    console.note(
        "predicting '%s' where its probability is at least %s"
            .formatted(TextCell.plain(classes.get(parsed.label())), parsed.probability()));
    return Optional.of(parsed);
  }

  private PredictionInput input(SavedModel saved) {
    SourceSpec rows =
        DataSource.parse(file).withOptions(Map.of("header", header, "encoding", encoding));
    return file.equals(STANDARD_INPUT)
        ? PredictionInputs.open(rows, System.in, saved.description().data())
        : PredictionInputs.open(rows, saved.description().data());
  }
}
