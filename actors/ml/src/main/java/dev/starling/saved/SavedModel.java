package dev.starling.saved;

import dev.starling.data.DataException;
import dev.starling.model.Model;
import dev.starling.model.Models;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * θ and what it means.
 *
 * @param file that holds θ, as it was named or found
 * @param theta never to be written
 */
public record SavedModel(Path file, ModelDescription description, float[] theta) {

  /**
   * Opens a model.
   *
   * @param named {@code model.npy}, one of {@code models/}, {@code model.json}, a run directory, or
   *     a zip with the first and the third
   * @throws DataException with one line that names the file, when there is none, it is damaged, or
   *     θ and its description do not fit
   */
  public static SavedModel open(Path named) {
    if (ModelArchive.is(named)) {
      return ModelArchive.open(named);
    }
    ModelFinder files = ModelFinder.of(named);
    Path json = files.description().orElseThrow(() -> undescribed(files.theta()));
    ModelDescription description = readDescription(json);
    float[] theta = readTheta(files.theta());
    if (theta.length != description.parameters()) {
      throw new DataException(
          "%s holds %d numbers, but %s describes a model of %d"
              .formatted(files.theta(), theta.length, json, description.parameters()));
    }
    return new SavedModel(files.theta(), description, theta);
  }

  /**
   * The name of its kind for another run. A network that came from a file comes from the
   * description of this model, for the file may be gone.
   */
  public String kind() {
    if (description.definition().isEmpty()) {
      return description.model();
    }
    Path holding = ModelArchive.is(file) ? file : ModelFinder.of(file).description().orElse(file);
    String name = description.model();
    String options = name.contains("?") ? name.substring(name.lastIndexOf('?')) : "";
    return name.split(":", 2)[0] + ":" + holding.toAbsolutePath() + options;
  }

  /**
   * Reads θ alone.
   *
   * @throws DataException with one line that names the file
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
    // What is no model at all lacks more than a description.
    readTheta(theta);
    return new DataException(
        theta
            + " has no model.json beside it, which says what its numbers mean: copy the one of the"
            + " same run there");
  }

  private static ModelDescription readDescription(Path file) {
    try {
      ModelDescription read = ModelJson.read(Files.readString(file, StandardCharsets.UTF_8));
      requireItsOwnLayers(read);
      return read;
    } catch (IOException e) {
      throw new DataException(file + " cannot be read: " + e, e);
    } catch (IllegalArgumentException e) {
      throw new DataException(file + ": " + e.getMessage(), e);
    }
  }

  /** What its own name makes of its own data must be what it says, or something was changed. */
  private static void requireItsOwnLayers(ModelDescription read) {
    try (Model made = read.create(1)) {
      if (made.parameters() != read.parameters() || !Models.layers(made).equals(read.layers())) {
        throw new IllegalArgumentException(
            "damaged: %s on %d features has %d parameters and other layers than it lists"
                .formatted(read.model(), read.data().features(), made.parameters()));
      }
    }
  }
}
