package dev.starling.python;

/**
 * A call of Python that has not returned yet. Nothing tells a hung call from a slow one, so a call
 * is abandoned only if it {@link #isOverdue} and also keeps its run from ending.
 *
 * @param method the method of the worker's session
 * @param seconds the time since the call began
 * @param isFirst whether the process has not run the method before
 * @param expectedSeconds the longest earlier call of the method in this session, or else an
 *     estimate from other batches; 0 if there is none
 * @param abandon kills the process, so that the call throws; does nothing once it has returned
 */
public record PythonCall(
    String method,
    long process,
    double seconds,
    boolean isFirst,
    double expectedSeconds,
    Runnable abandon) {
  private static final double MIN_SECONDS = 20;
  private static final double SLOWEST_FACTOR = 10;

  /** A first call may import libraries, load weights or compile. */
  private static final double FIRST_SECONDS = 60;

  /** A download or the index of a data set may take far longer than a short run's training. */
  private static final double SET_UP_SECONDS = 1800;

  /** Returns whether the call takes far longer than the earlier ones. */
  public boolean isOverdue() {
    return seconds
        > Math.max(isFirst ? FIRST_SECONDS : MIN_SECONDS, SLOWEST_FACTOR * expectedSeconds);
  }

  /**
   * Returns whether a call before or after training, when no clock runs, has used up a run's time
   * limit.
   *
   * @param limitSeconds 0 without a limit
   */
  public boolean outlasts(double limitSeconds) {
    return limitSeconds > 0 && seconds > limitSeconds + (isFirst ? SET_UP_SECONDS : FIRST_SECONDS);
  }

  /** Describes the call in one line, which quotes nothing of the user's. */
  public String text() {
    String subject =
        switch (method) {
          case "train", "queue" -> "a training batch";
          case "optimizer" -> "a call of the optimizer";
          case "predict" -> "an evaluation batch";
          case "build", "describe" -> "the import of the code";
          case "open_dataset" -> "the opening of the data set";
          case "check_training", "check_export" -> "the check against PyTorch";
          default -> "the call of " + method;
        };
    return "%s has not returned for %d s (Python process %d)"
        .formatted(subject, (long) seconds, process);
  }
}
