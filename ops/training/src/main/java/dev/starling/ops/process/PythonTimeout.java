package dev.starling.ops.process;

import dev.starling.python.PythonCall;
import dev.starling.python.PythonWatch;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Lets Ctrl-C and a time limit end the Python code that a command runs itself, such as its checks,
 * a simulation or the baselines. Nodes watch their own calls. Covers the thread that creates and
 * closes it, and the threads that this one starts.
 */
public final class PythonTimeout implements AutoCloseable {
  private final double limitSeconds;
  private final Interruption interruption;
  private final Consumer<String> warnings;
  private final PythonWatch watch;
  private final PythonWatch outer;

  /** Whether the user has been told of the present overdue call; used by the polling thread. */
  private boolean hasWarned;

  /**
   * Starts watching.
   *
   * @param limitSeconds the run's time limit; 0 without one
   */
  public PythonTimeout(double limitSeconds, Interruption interruption, Consumer<String> warnings) {
    this.limitSeconds = limitSeconds;
    this.interruption = interruption;
    this.warnings = warnings;
    watch = new PythonWatch(SystemNanoClock.INSTANCE, this::onSlow, warnings);
    outer = watch.bind();
    watch.start();
  }

  private void onSlow(List<PythonCall> calls) {
    PythonCall longest = calls.getFirst();
    // After Ctrl-Z and fg, a healthy call looks overdue for one poll.
    boolean isTooLong = hasWarned && longest.outlasts(limitSeconds);
    if (longest.isOverdue() && (interruption.isRequested() || isTooLong)) {
      // Whatever catches the error and tries again would hang again.
      watch.close(longest.text() + ", so that process was ended");
    } else if (longest.isOverdue() && !hasWarned) {
      warnings.accept(longest.text() + "; Ctrl-C ends it");
    }
    hasWarned = longest.isOverdue();
  }

  @Override
  public void close() {
    watch.close();
    outer.bind();
  }
}
