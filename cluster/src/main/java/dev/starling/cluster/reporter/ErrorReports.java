package dev.starling.cluster.reporter;

import dev.starling.data.ShareableText;
import dev.starling.python.PythonException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;

/**
 * Turns the exceptions of a node into the texts that it sends to the run's coordinator, which logs
 * them and passes them to the submitter. Every exception that leaves a node must pass through here.
 *
 * <p>With redaction, the exception's message goes into the node's own log under a reference. Only
 * the {@link ShareableText}, if there is one, and the reference are sent. Thread-safe.
 */
public final class ErrorReports {
  private final String node;
  private final boolean redacts;
  private final Logger log;
  private final AtomicInteger count = new AtomicInteger();

  /**
   * Creates the reports of one node.
   *
   * @param redacts false if submitters may read everything that the node can read
   */
  public ErrorReports(String node, boolean redacts, Logger log) {
    this.node = node;
    this.redacts = redacts;
    this.log = log;
  }

  /** Logs why the node cannot take part in a run, and returns the line to send. */
  public String ofNode(String runId, Throwable fault) {
    String local = ErrorLine.of(fault);
    if (!redacts) {
      log.warn("run {}: this node failed: {}", runId, local);
      return local;
    }
    String shared = ErrorLine.shareable(fault).orElse("an error occurred");
    return shared + logged(runId, "this node failed: " + local, fault);
  }

  /** Returns the line to send about a learner that has thrown {@code fault}. */
  String ofLearner(String runId, int learner, Throwable fault) {
    if (!redacts) {
      // The line has no location, unless it is a traceback of Python.
      if (!ErrorLine.isOfData(fault) && !(fault instanceof PythonException)) {
        log.error("run {}: learner {} failed", runId, learner, fault);
      }
      return ErrorLine.isOfData(fault) ? ErrorLine.of(fault) : fault.toString();
    }
    String shared =
        fault instanceof OutOfMemoryError
            ? "out of memory"
            : ErrorLine.shareable(fault).orElse("an error occurred");
    return shared + logged(runId, "learner " + learner + " failed: " + fault, fault);
  }

  /** Logs at a level that every configuration shows, since the text exists nowhere else. */
  private String logged(String runId, String local, Throwable fault) {
    String reference = runId + "#" + count.incrementAndGet();
    // A stack trace helps with a bug, and only buries the message about a bad cell.
    Throwable trace = ErrorLine.isOfData(fault) ? null : fault;
    log.atError().setCause(trace).log("error {}: {}", reference, local);
    return " (details: error " + reference + " in the log of node " + node + ")";
  }
}
