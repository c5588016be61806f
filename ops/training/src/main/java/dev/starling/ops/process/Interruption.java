package dev.starling.ops.process;

/**
 * A stop request from the user, such as Ctrl-C. While there are no results to save, a request exits
 * the process immediately. After that, the running phase installs its own handler with {@link
 * #answerWith}. Shared by the main thread and the signal-handling threads.
 */
public final class Interruption {
  private final Runnable atOnce;
  private Runnable notice = () -> {};
  private Runnable answer;
  private boolean requested;
  private boolean detaches;
  private boolean mayExit;
  private boolean hasHungUp;

  /**
   * @param atOnce exits the process when there is nothing to save
   */
  public Interruption(Runnable atOnce) {
    this.atOnce = atOnce;
    answer = atOnce;
  }

  /** Returns an instance that is tied to no signal and never exits, for embedded use. */
  public static Interruption none() {
    return new Interruption(() -> {});
  }

  /** Sets the action that acknowledges a request that does not exit the process immediately. */
  public synchronized void noticeWith(Runnable next) {
    notice = next;
  }

  /** Makes {@code next} the handler of future requests. */
  public synchronized void answerWith(Runnable next) {
    answer =
        () -> {
          notice.run();
          next.run();
        };
  }

  /** Makes future requests only set the flag, for a phase that will finish soon. */
  public void note() {
    answerWith(() -> {});
  }

  /** Makes future requests run the cleanup {@code cleanup} and then exit the process. */
  public synchronized void endAfter(Runnable cleanup) {
    answer =
        () -> {
          cleanup.run();
          atOnce.run();
        };
  }

  /** Requests a stop and runs the current handler. */
  public synchronized void request() {
    requested = true;
    answer.run();
  }

  public synchronized boolean isRequested() {
    return requested;
  }

  /** Makes a hang-up no stop request. The process goes on until {@link #allowExitOnHangUp}. */
  public synchronized void detachOnHangUp() {
    detaches = true;
  }

  /** Lets a hang-up exit the process, also an earlier one, because the run no longer needs it. */
  public synchronized void allowExitOnHangUp() {
    mayExit = true;
    exitIfDetached();
  }

  /** Makes a hang-up a stop request again. */
  public synchronized void stopOnHangUp() {
    detaches = false;
  }

  /**
   * Handles the loss of the terminal; returns false if the caller must treat it as a stop request.
   */
  public synchronized boolean hangUp() {
    hasHungUp = true;
    exitIfDetached();
    return detaches;
  }

  private void exitIfDetached() {
    // After a stop request, this process stays to write the results.
    if (detaches && mayExit && hasHungUp && !requested) {
      atOnce.run();
    }
  }
}
