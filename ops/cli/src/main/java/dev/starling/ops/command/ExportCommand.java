package dev.starling.ops.command;

import dev.starling.check.Check;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.ops.options.TrustOption;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.results.ModelFiles;
import dev.starling.saved.SavedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling export}: writes any saved model in the format of its library. */
@Command(
    name = "export",
    header = "Writes a saved model for PyTorch, DL4J or ONNX.",
    description = {
      "",
      "A run exports its own model by itself. This command does the same for the model of any learner: a PyTorch module becomes a state_dict, a DL4J network a zip file, and a built-in model an ONNX file.",
      ""
    },
    footer = {
      "",
      "Example:",
      "  starling export runs/plants/models/3.npy --out learner-3.pt --trust-code"
    })
public final class ExportCommand extends BaseCommand implements Callable<Integer> {
  @Parameters(paramLabel = "MODEL", description = "A saved model, as for 'starling predict'.")
  private Path model;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      required = true,
      description = "The file to write, which must not exist.")
  private Path out;

  @Option(
      names = "--model",
      paramLabel = "python:FILE.py:NAME",
      description = "The code of a PyTorch model, as for 'starling train'.")
  private String code;

  @Mixin TrustOption trust;

  @Override
  public Integer call() throws IOException {
    Check.argument(!Files.exists(out), "%s exists: remove it, or choose another --out", out);
    JvmFlags.require();
    SavedModel saved = SavedModel.open(model, code);
    Files.write(
        out, ModelFiles.export(saved.description(), saved.theta()), StandardOpenOption.CREATE_NEW);
    return ExitCode.OK.number();
  }
}
