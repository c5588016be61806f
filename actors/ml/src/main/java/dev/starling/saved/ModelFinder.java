package dev.starling.saved;

import dev.starling.data.DataException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a model is that was named by one of its files, by the directory of its run, or by a zip,
 * which holds both parts.
 *
 * @param theta may not be there
 * @param description is there; empty for a model that was saved without one
 */
public record ModelFinder(Path theta, Optional<Path> description) {
  private static final String THETA = ".npy";
  private static final String DESCRIPTION = ".json";
  private static final String ONNX = ".onnx";
  private static final String NAME = "model";

  /** Holds the models of single learners, which share the description of their run. */
  private static final String OF_LEARNERS = "models";

  /**
   * @throws DataException when there is nothing of that name, or a directory that holds no model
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
              + " is for other programs: name the directory of its run instead, or the archive"
              + " 'Model for Starling' of the run's page");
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
          directory + " holds no model.npy: name the directory of a finished run, or a model");
    }
    return model;
  }

  /** Under the model's own name, so that it can be renamed; else that of its run. */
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
