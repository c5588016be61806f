package dev.starling.cluster.reporter;

import dev.starling.cluster.aeron.DataPlaneException;
import dev.starling.cluster.messages.FaultKind;
import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import dev.starling.data.MissingDataException;
import dev.starling.data.ShareableText;
import dev.starling.data.UnknownDataException;
import dev.starling.python.PythonException;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** Formats an exception as one line for users. */
final class ErrorLine {
  private ErrorLine() {}

  /** Returns whether the failure is caused by unreadable or unsuitable data. */
  static boolean isOfData(Throwable fault) {
    return unwrapped(fault) instanceof DataException;
  }

  /** Classifies the failure of a node. */
  static FaultKind kindOf(Throwable fault) {
    if (unwrapped(fault) instanceof OutOfMemoryError || HeapFullException.isIn(fault)) {
      return FaultKind.HEAP;
    }
    return isOfData(fault) ? FaultKind.DATA : FaultKind.OTHER;
  }

  static Throwable unwrapped(Throwable fault) {
    Throwable cause = fault;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** Returns the text that other machines may be told; empty if {@code fault} declares none. */
  static Optional<String> shareable(Throwable fault) {
    Throwable cause = unwrapped(fault);
    PythonException python = ExceptionUtils.throwableOfType(cause, PythonException.class);
    if (python != null) {
      // The node runs the submitter's code, which could send whatever a traceback may quote.
      return Optional.of(python.getMessage());
    }
    // The JVM and the transport write these messages, and neither reads the files of a run.
    boolean isOfMachine = cause instanceof OutOfMemoryError || cause instanceof DataPlaneException;
    return isOfMachine ? Optional.of(of(cause)) : ShareableText.of(cause);
  }

  /** Returns the full text, which may quote the node's files. */
  static String of(Throwable fault) {
    Throwable cause = unwrapped(fault);
    if (cause instanceof OutOfMemoryError full) {
      return HeapFullException.line(full, Runtime.getRuntime().maxMemory());
    }
    if (cause instanceof MissingDataException) {
      return cause.getMessage()
          + " on this machine: copy it there, or start the node with --data DIR, where DIR has it, or submit with --send-data";
    }
    if (cause instanceof UnknownDataException) {
      return cause.getMessage() + "; copy the data to this node, or submit with --send-data";
    }
    boolean isOurs = cause instanceof IllegalArgumentException || isStarling(cause);
    String message = cause.getMessage();
    return isOurs && message != null ? message : cause.toString();
  }

  private static boolean isStarling(Throwable cause) {
    return cause.getClass().getName().startsWith("dev.starling.");
  }
}
