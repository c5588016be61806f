package dev.starling.saved;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/**
 * Describes the cause of an I/O failure, because the exception's message is often only the file
 * name, which the user already knows. Stateless.
 */
public final class IoErrors {
  private IoErrors() {}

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
