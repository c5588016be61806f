package dev.starling.ops.results;

import dev.starling.model.LibraryModel;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.Models;
import dev.starling.ops.onnx.OnnxFile;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.saved.NpyFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Writes what says what the numbers of {@code model.npy} mean: {@code model.json}, and {@code
 * model.onnx} or the file of the library whose model it is.
 */
public record ModelFiles(RunDirectory directory, ModelDescription model) {
  /** Writes what the numbers mean. */
  void writeJson() {
    directory.write(directory.modelDescription(), ModelJson.write(model));
  }

  /** Writes the model for other programs, or says why there is none. */
  public void writeForOthers(PrintStream people) {
    if (!Files.isRegularFile(directory.model())) {
      return;
    }
    if (writeForLibrary()) {
      return;
    }
    Optional<String> obstacle = OnnxFile.obstacle(model);
    if (obstacle.isPresent()) {
      people.println("starling: no model.onnx: " + obstacle.get());
    } else {
      directory.write(directory.onnx(), OnnxFile.of(model, NpyFile.read(directory.model())));
    }
  }

  /** Whether the model is a library's, which reads a file of its own. */
  private boolean writeForLibrary() {
    try (Model made =
        specToExport().create(model.data().features(), model.data().target().classes().size(), 1)) {
      if (!(made instanceof LibraryModel library)) {
        return false;
      }
      ByteArrayOutputStream file = new ByteArrayOutputStream();
      library.write(model.data(), NpyFile.read(directory.model()), file);
      directory.write(directory.dl4j(), file.toByteArray());
      return true;
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }

  /** Prefers the user's network file, whose normalizer can then be exported unchanged. */
  private ModelSpec specToExport() {
    try {
      ModelSpec original = Models.parse(model.model());
      return original.definition().equals(model.definition()) ? original : model.spec();
    } catch (IllegalArgumentException fileIsGone) {
      return model.spec();
    }
  }
}
