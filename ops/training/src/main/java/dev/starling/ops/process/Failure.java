package dev.starling.ops.process;

import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import dev.starling.data.UnknownDataException;
import dev.starling.platform.UnsupportedPlatformException;
import dev.starling.python.PythonException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * An error as reported to the user: one line and an exit code, never a Java stack trace. The
 * traceback of a user's Python code keeps its lines.
 *
 * @param line the message, without a line terminator
 */
public record Failure(ExitCode code, String line) {

  public static Failure of(Throwable thrown) {
    Throwable fault = unwrapped(thrown);
    OutOfMemoryError full = shortage(fault);
    if (full != null && !mentionsHeapSize(fault)) {
      long heap = Runtime.getRuntime().maxMemory();
      return new Failure(ExitCode.ENVIRONMENT, HeapFullException.line(full, heap));
    }
    UnsatisfiedLinkError unloaded =
        ExceptionUtils.throwableOfType(fault, UnsatisfiedLinkError.class);
    if (unloaded != null) {
      return new Failure(
          ExitCode.ENVIRONMENT,
          oneLine(
              "native code does not load (%s): %s"
                  .formatted(unloaded.getMessage(), NativeCache.read().remedy())));
    }
    if (fault instanceof LinkageError) {
      return new Failure(
          ExitCode.ENVIRONMENT, oneLine("this installation cannot be used here: " + fault));
    }
    ExitCode code = code(fault);
    String message = fault.getMessage();
    return code == null || message == null || message.isBlank()
        ? new Failure(
            ExitCode.FAILED,
            oneLine("unexpected error: " + fault + " (--debug prints the stack trace)"))
        : new Failure(code, oneLine(message));
  }

  private static Throwable unwrapped(Throwable thrown) {
    Throwable fault = thrown;
    while ((fault instanceof CompletionException || fault instanceof ExecutionException)
        && fault.getCause() != null) {
      fault = fault.getCause();
    }
    return fault;
  }

  /** Returns the out-of-memory error that {@code fault} is or was caused by, or null. */
  private static OutOfMemoryError shortage(Throwable fault) {
    Throwable cause = fault;
    while (cause != null && !HeapFullException.isHeapFull(cause)) {
      cause = cause.getCause();
    }
    return (OutOfMemoryError) (fault instanceof OutOfMemoryError ? fault : cause);
  }

  /** Returns whether the message already recommends a heap size, possibly for another node. */
  private static boolean mentionsHeapSize(Throwable fault) {
    return HeapFullException.isIn(fault)
        || (fault instanceof RunFailedException failed && failed.code() == ExitCode.ENVIRONMENT);
  }

  /** Returns the exit code of an exception with a user-facing message; null for any other. */
  private static ExitCode code(Throwable fault) {
    if (mentionsHeapSize(fault)) {
      return ExitCode.ENVIRONMENT;
    }
    if (fault instanceof DataException && !(fault instanceof UnknownDataException)) {
      return ExitCode.DATA;
    }
    if (fault instanceof IllegalArgumentException) {
      return ExitCode.USAGE;
    }
    if (fault instanceof NodeException
        || fault instanceof DataPlaneException
        || fault instanceof UnsupportedPlatformException
        || fault instanceof UncheckedIOException
        || fault instanceof IOException) {
      return ExitCode.ENVIRONMENT;
    }
    if (fault instanceof PythonException) {
      return ExitCode.FAILED;
    }
    return fault instanceof RunFailedException failed ? failed.code() : null;
  }

  private static String oneLine(String text) {
    // A traceback that has come from a node is only text.
    boolean hasTraceback = text.contains("  File \"");
    return hasTraceback ? text.strip() : text.strip().replaceAll("\\s*\\R\\s*", "; ");
  }
}
