package dev.starling.saved;

import dev.starling.data.DataException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Locates the two files of a saved model, given either file, the run directory, or a zip with both.
 *
 * @param theta the parameter file; may not exist
 * @param description an existing description file; empty for a model saved without one
 */
public record ModelFinder(Path theta, Optional<Path> description) {
  private static final String THETA = ".npy";
  private static final String DESCRIPTION = ".json";
  private static final String ONNX = ".onnx";
  private static final String NAME = "model";

  /** Subdirectory with the per-learner models, which share their run's description. */
  private static final String OF_LEARNERS = "models";

  /**
   * @throws DataException if the path does not exist, or is a directory without a model
   */
  public static ModelFinder of(Path named) {
    if (!Files.exists(named)) {
      throw new DataException(named + ": there is no such model file");
    }
    if (Files.isDirectory(named)) {
      return of(inside(named));
    }
    if (ModelArchive.is(named)) {
      return new ModelFinder(named, Optional.of(named));
    }
    String name = String.valueOf(named.getFileName());
    if (name.endsWith(ONNX)) {
      throw new DataException(
          named
              + " is an export for other programs: specify its run directory instead, or the "
              + "archive 'Model for Starling' from the run's page");
    }
    return name.endsWith(DESCRIPTION)
        ? new ModelFinder(
            named.resolveSibling(stem(name, DESCRIPTION) + THETA),
            Optional.of(named).filter(Files::isRegularFile))
        : new ModelFinder(named, describing(named, stem(name, THETA)));
  }

  private static Path inside(Path directory) {
    Path model = directory.resolve(NAME + THETA);
    if (!Files.isRegularFile(model)) {
      throw new DataException(
          directory
              + " contains no model.npy: specify the directory of a finished run, or a model file");
    }
    return model;
  }

  /**
   * Finds the description: first under the model's own base name, so that both files can be
   * renamed, then the run's {@code model.json}.
   */
  private static Optional<Path> describing(Path theta, String stem) {
    Path folder = theta.toAbsolutePath().getParent();
    boolean ofLearner = folder.endsWith(OF_LEARNERS) && folder.getParent() != null;
    return Stream.of(
            theta.resolveSibling(stem + DESCRIPTION),
            theta.resolveSibling(NAME + DESCRIPTION),
            (ofLearner ? folder.getParent() : folder).resolve(NAME + DESCRIPTION))
        .filter(Files::isRegularFile)
        .findFirst();
  }

  private static String stem(String name, String extension) {
    return name.endsWith(extension) ? name.substring(0, name.length() - extension.length()) : name;
  }
}
