package dev.starling.ops.results;

import dev.starling.check.Check;
import dev.starling.data.DataSplit;
import dev.starling.data.NumberedColumns;
import dev.starling.data.Scale;
import dev.starling.data.drift.ColumnProfile;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.model.LibraryModel;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.Models;
import dev.starling.ops.onnx.OnnxFile;
import dev.starling.ops.process.Versions;
import dev.starling.python.PythonCode;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.saved.NpyFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/**
 * Writes the files that accompany {@code model.npy}: its metadata in {@code model.json}, and an
 * export as {@code model.onnx} or in the format of the model's library.
 */
public record ModelFiles(RunDirectory directory, ModelDescription model) {
  /** Describes the model that a run is about to train. */
  public static ModelFiles of(RunDirectory directory, RunAssembly assembly) {
    RunDescription run = assembly.description();
    DataSplit data = assembly.data();
    // Under DP-SGD and with local data, no statistic of the training rows may leave with the model.
    boolean isProfiled =
        !run.privacy().isEnabled()
            && !run.data().placement().isLocal()
            && run.data().here().isTable()
            && !data.train().isSparse()
            && !(data.schema().columns() instanceof NumberedColumns)
            && ReadingVersion.of(run.data().source()).has(ReadingRule.PREPROCESSING);
    return new ModelFiles(
        directory,
        ModelDescription.of(
                Versions.starling(),
                run.model(),
                assembly.model(),
                data.schema(),
                assembly.embeddings())
            .withProfile(isProfiled ? ColumnProfile.of(data.schema(), data.train()) : List.of()));
  }

  public void writeJson() {
    directory.write(directory.modelDescription(), ModelJson.write(model));
  }

  /** Exports the model for other programs, or prints why it cannot be exported. */
  public void writeForOthers(PrintStream people) {
    if (!Files.isRegularFile(directory.model())) {
      return;
    }
    if (writeForLibrary()) {
      if (!isPython() && !model.data().scales().stream().allMatch(Scale::isLinear)) {
        people.println(
            "starling: a DL4J normalizer cannot apply asinh: before it, transform the columns for"
                + " which model.json lists asinh, or train with scale=standard");
      }
      return;
    }
    Optional<String> obstacle = OnnxFile.obstacle(model);
    if (obstacle.isPresent()) {
      people.println("starling: no model.onnx: " + obstacle.get());
    } else {
      directory.write(directory.onnx(), OnnxFile.of(model, NpyFile.read(directory.model())));
      OnnxFile.instructions(model).forEach(line -> people.println("starling: model.onnx: " + line));
    }
  }

  private boolean isPython() {
    return PythonCode.isNamedBy(model.model());
  }

  /** Exports the model in its library's format; returns false if it has no library. */
  private boolean writeForLibrary() {
    Optional<byte[]> file = forLibrary(model, NpyFile.read(directory.model()));
    file.ifPresent(
        bytes -> directory.write(isPython() ? directory.stateDict() : directory.dl4j(), bytes));
    return file.isPresent();
  }

  /**
   * Returns the file that {@link #writeForOthers} would write for any θ.
   *
   * @throws IllegalArgumentException if the model cannot be exported
   */
  public static byte[] export(ModelDescription model, float[] theta) {
    return forLibrary(model, theta)
        .orElseGet(() -> {
          Optional<String> obstacle = OnnxFile.obstacle(model);
          Check.argument(
              obstacle.isEmpty(), "the model cannot be exported: %s", obstacle.orElse(""));
          return OnnxFile.of(model, theta);
        });
  }

  private static Optional<byte[]> forLibrary(ModelDescription model, float[] theta) {
    try (Model made =
        specToExport(model)
            .create(model.data().features(), model.data().target().classes().size(), 1)) {
      if (!(made instanceof LibraryModel library)) {
        return Optional.empty();
      }
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      library.write(model.data(), theta, file);
      return Optional.of(file.toByteArray());
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }

  /** Prefers the user's network file, whose normalizer can then be exported unchanged. */
  private static ModelSpec specToExport(ModelDescription model) {
    try {
      ModelSpec original = Models.parse(model.model()).withEmbeddings(model.embeddings());
      return original.definition().equals(model.definition()) ? original : model.spec();
    } catch (IllegalArgumentException fileIsGone) {
      return model.spec();
    }
  }
}
