package dev.starling.saved;

import dev.starling.data.DataException;
import dev.starling.model.ColumnEmbedding;
import dev.starling.model.KnotExtension;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.python.PythonCode;
import dev.starling.python.StoredCode;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A model loaded from disk: θ and its description.
 *
 * @param file the file that holds θ, as given or as located
 * @param theta must not be modified
 */
public record SavedModel(Path file, ModelDescription description, float[] theta) {
  /**
   * The latest description by its text. A script predicts with one model many times, and parsing
   * takes longer than a small prediction.
   */
  private static volatile SoftReference<Map.Entry<String, ModelDescription>> latest =
      new SoftReference<>(null);

  /**
   * Loads a saved model.
   *
   * @param named {@code model.npy}, a file in {@code models/}, {@code model.json}, a run directory,
   *     or a zip with {@code model.npy} and {@code model.json}
   * @throws DataException with a one-line message that names the file, if the model is missing or
   *     corrupt, or θ does not match its description
   * @throws IllegalArgumentException if the model is Python code, unless the user trusts {@link
   *     StoredCode}
   */
  public static SavedModel open(Path named) {
    return open(named, null);
  }

  /**
   * Like {@link #open(Path)}, but a PyTorch model gets the code that the user names.
   *
   * @param model the user's name of the model, or null; has no effect unless both models are Python
   *     code
   */
  public static SavedModel open(Path named, String model) {
    SavedModel saved = read(named);
    ModelDescription description = saved.description;
    if (!PythonCode.isNamedBy(description.model())) {
      return saved;
    }
    if (model != null && PythonCode.isNamedBy(model)) {
      description = description.withModel(model);
    } else {
      StoredCode.requireTrust(
          named, description.model(), "name the code with --model python:FILE.py:NAME, or ");
    }
    requireItsOwnLayers(description);
    return new SavedModel(saved.file, description, saved.theta);
  }

  /**
   * Like {@link #open(Path)}, but neither runs nor refuses Python code. The caller must not create
   * the model, unless it has written the model itself.
   */
  public static SavedModel read(Path named) {
    if (ModelArchive.is(named)) {
      return ModelArchive.open(named);
    }
    ModelFinder files = ModelFinder.of(named);
    Path json = files.description().orElseThrow(() -> undescribed(files.theta()));
    ModelDescription description = readDescription(json);
    float[] theta = readTheta(files.theta());
    if (theta.length != description.parameters()) {
      throw new DataException(
          "%s contains %d parameters, but %s describes a model of %d"
              .formatted(files.theta(), theta.length, json, description.parameters()));
    }
    return new SavedModel(files.theta(), description, theta);
  }

  /**
   * Returns the model name with which another run gets this architecture. For a network that was
   * loaded from a file, the name refers to this model's description, because the original file may
   * be gone.
   */
  public String kind() {
    if (description.definition().isEmpty() || PythonCode.isNamedBy(description.model())) {
      return description.model();
    }
    Path holding = ModelArchive.is(file) ? file : ModelFinder.of(file).description().orElse(file);
    String name = description.model();
    String options = name.contains("?") ? name.substring(name.lastIndexOf('?')) : "";
    return name.split(":", 2)[0] + ":" + holding.toAbsolutePath() + options;
  }

  /**
   * Returns a model with more knots and the same function.
   *
   * @param extended this model's embeddings, or a {@link KnotExtension} of them
   */
  public SavedModel withKnots(List<ColumnEmbedding> extended) {
    if (extended.isEmpty()) {
      return this;
    }
    return new SavedModel(
        file,
        ModelDescription.of(
                description.starling(), description.model(), description.data(), extended)
            .withProfile(description.profile()),
        KnotExtension.transfer(
            theta, description.embeddings(), description.layers().getFirst(), extended));
  }

  /**
   * Reads θ without its description.
   *
   * @throws DataException with a one-line message that names the file
   */
  public static float[] readTheta(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new DataException(file + ": there is no such model file");
    }
    try {
      return NpyFile.read(file);
    } catch (IllegalArgumentException notOurs) {
      throw new DataException(notOurs.getMessage(), notOurs);
    }
  }

  private static DataException undescribed(Path theta) {
    // If the file is not a model at all, report that rather than the missing description.
    readTheta(theta);
    return new DataException(
        theta
            + " has no model.json beside it, which describes its parameters: copy the one "
            + "from the same run there");
  }

  private static ModelDescription readDescription(Path file) {
    try {
      String json = Files.readString(file);
      Map.Entry<String, ModelDescription> known = latest.get();
      if (known != null && known.getKey().equals(json)) {
        return known.getValue();
      }
      ModelDescription read = ModelJson.read(json);
      if (!PythonCode.isNamedBy(read.model())) {
        requireItsOwnLayers(read);
      }
      latest = new SoftReference<>(Map.entry(json, read));
      return read;
    } catch (IOException e) {
      throw new DataException(file + " cannot be read: " + e, e);
    } catch (IllegalArgumentException e) {
      throw new DataException(file + ": " + e.getMessage(), e);
    }
  }

  /**
   * Checks that the model built from the description's name and schema has the layers that the
   * description lists; a mismatch means that the file was modified.
   */
  private static void requireItsOwnLayers(ModelDescription read) {
    try (Model made = read.create(1)) {
      if (made.parameters() != read.parameters() || !Models.layers(made).equals(read.layers())) {
        throw new IllegalArgumentException(
            "damaged: %s on %d features has %d parameters, and its layers differ from those listed"
                .formatted(read.model(), read.data().features(), made.parameters()));
      }
    }
  }
}
