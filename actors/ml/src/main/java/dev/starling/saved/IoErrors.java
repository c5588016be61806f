package dev.starling.saved;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.IOSupplier;

/**
 * Describes the cause of an I/O failure, because the exception's message is often only the file
 * name, which the user already knows. Stateless.
 */
public final class IoErrors {
  private IoErrors() {}

  /**
   * Returns the result of an operation.
   *
   * @param failure begins the message of a failure, as in "cannot read FILE"; the reason follows
   */
  public static <T> T get(String failure, IOSupplier<T> operation) {
    try {
      return operation.get();
    } catch (IOException error) {
      throw new UncheckedIOException(failure + ": " + reason(error), error);
    }
  }

  /** Like {@link #get}, for an operation without a result. */
  public static void run(String failure, IORunnable operation) {
    try {
      operation.run();
    } catch (IOException error) {
      throw new UncheckedIOException(failure + ": " + reason(error), error);
    }
  }

  public static String reason(IOException error) {
    if (error instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (error instanceof NoSuchFileException) {
      return "no such file or directory";
    }
    if (error instanceof FileAlreadyExistsException exists) {
      return exists.getFile() + " already exists";
    }
    return error instanceof FileSystemException named && named.getReason() != null
        ? named.getReason()
        : String.valueOf(error.getMessage());
  }
}
