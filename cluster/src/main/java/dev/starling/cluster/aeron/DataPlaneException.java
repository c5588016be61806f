package dev.starling.cluster.aeron;

import java.nio.file.Path;

/** Thrown when the data plane fails. The message is one line for the user, with a remedy. */
public final class DataPlaneException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The JVM's error text for an access to a memory-mapped file that has no storage behind it. */
  private static final String NO_MEMORY_BEHIND = "unsafe memory access";

  public DataPlaneException(String message) {
    super(message);
  }

  public DataPlaneException(String message, Throwable cause) {
    super(message, cause);
  }

  /**
   * Translates a lane's {@code fault} into a user-facing error if it comes from the memory-mapped
   * log buffers. Returns any other fault unchanged.
   *
   * @param directory the media driver's directory
   */
  public static Throwable explaining(Throwable fault, Path directory) {
    boolean isOfFiles =
        fault instanceof InternalError
            && String.valueOf(fault.getMessage()).contains(NO_MEMORY_BEHIND);
    return isOfFiles
        ? new DataPlaneException(
            "the media driver's directory "
                + directory
                + " is full, or its files were truncated while in use: free some space"
                + " there, or set aeron.directory to another directory",
            fault)
        : fault;
  }
}
