package dev.starling.api;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;

/**
 * A temporary directory for a user's samples, which must not be left on disk. It is deleted on
 * close, or by a shutdown hook if the JVM exits first.
 */
final class TemporaryFolder implements AutoCloseable {
  private final Path path;
  private final Thread atExit = new Thread(this::delete, "starling-tidying");

  private TemporaryFolder(Path path) {
    this.path = path;
  }

  static TemporaryFolder create() {
    TemporaryFolder folder;
    try {
      folder = new TemporaryFolder(Files.createTempDirectory("starling-training"));
    } catch (IOException fault) {
      throw new StarlingException(
          "cannot create a temporary directory for training: " + fault.getMessage(), fault);
    }
    try {
      Runtime.getRuntime().addShutdownHook(folder.atExit);
    } catch (IllegalStateException ending) {
      folder.delete();
      throw new StarlingException("the JVM is shutting down", ending);
    }
    return folder;
  }

  Path path() {
    return path;
  }

  private void delete() {
    IoUtil.delete(path.toFile(), true);
  }

  @Override
  public void close() {
    delete();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException ending) {
      // The JVM is shutting down; the hook is already running and has nothing left to delete.
    }
  }
}
