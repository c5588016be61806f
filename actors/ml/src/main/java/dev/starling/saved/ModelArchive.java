package dev.starling.saved;

import dev.starling.data.DataException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.Arrays;
import java.util.stream.Stream;

/** Reads a model from a zip, such as the one that a run's page offers for download. Stateless. */
final class ModelArchive {
  private static final byte[] ZIP = {'P', 'K', 3, 4};

  /** Maximum directory depth to search; the page's archives have one level. */
  private static final int MAX_DEPTH = 4;

  private ModelArchive() {}

  /** Returns whether the file is a zip, by its magic number rather than its name. */
  static boolean is(Path file) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream start = Files.newInputStream(file)) {
      return Arrays.equals(start.readNBytes(ZIP.length), ZIP);
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * Opens the model in the zip.
   *
   * @throws DataException if the zip holds no model, or more than one
   */
  static SavedModel open(Path zip) {
    try (FileSystem inside = FileSystems.newFileSystem(zip);
        Stream<Path> files = Files.walk(inside.getPath("/"), MAX_DEPTH)) {
      Path[] models = files.filter(file -> file.endsWith("model.npy")).toArray(Path[]::new);
      if (models.length != 1) {
        throw new DataException(
            "%s contains %s model.npy: specify the archive downloaded from a run's page, or a run"
                    .formatted(zip, models.length == 0 ? "no" : "more than one")
                + " directory");
      }
      SavedModel found = SavedModel.read(models[0]);
      return new SavedModel(zip, found.description(), found.theta());
    } catch (IOException error) {
      throw new DataException(zip + " cannot be read: " + IoErrors.reason(error), error);
    } catch (ProviderNotFoundException | UncheckedIOException damaged) {
      throw new DataException(zip + " cannot be read: it is a damaged zip", damaged);
    }
  }
}
