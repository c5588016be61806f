package dev.starling.cluster.reporter;

import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import dev.starling.cluster.messages.ReporterMessage;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Schedules the reporter's continuations: work to do after lanes have answered, or after a delay.
 * Each task runs on the reporter's thread, and is dropped if another run has been prepared by then.
 */
final class RunTasks {
  private final ActorContext<ReporterMessage> context;
  private final TimerScheduler<ReporterMessage> timers;
  private final Consumer<Throwable> onFault;
  private String runId = "";

  /** Counts the runs, because a resumed run keeps its id. */
  private int runs;

  /**
   * Creates the scheduler.
   *
   * @param onFault called on the reporter's thread when an awaited stage fails
   */
  RunTasks(
      ActorContext<ReporterMessage> context,
      TimerScheduler<ReporterMessage> timers,
      Consumer<Throwable> onFault) {
    this.context = context;
    this.timers = timers;
    this.onFault = onFault;
  }

  /** Returns the current run id; empty before the first run. */
  String runId() {
    return runId;
  }

  /** Switches to another run, and drops the tasks of the previous one. */
  void reset(String nextRunId) {
    cancelTimed();
    runId = nextRunId;
    runs++;
  }

  /** Cancels all delayed and periodic tasks. */
  void cancelTimed() {
    timers.cancelAll();
  }

  /** Runs {@code next} when {@code stage} completes. */
  <T> void whenDone(CompletionStage<T> stage, Consumer<T> next) {
    int asked = runs;
    context.pipeToSelf(
        stage,
        (value, fault) ->
            fault == null
                ? taskOf(asked, () -> next.accept(value))
                : taskOf(asked, () -> onFault.accept(fault)));
  }

  /** Runs {@code next} once, after a delay. */
  void later(Runnable next, Duration delay) {
    timers.startSingleTimer(taskOf(runs, next), delay);
  }

  /** Runs {@code task} periodically until {@link #cancelTimed}. */
  void every(Duration interval, Runnable task) {
    timers.startTimerWithFixedDelay(taskOf(runs, task), interval);
  }

  /** Returns an executor with which other threads run tasks on the reporter's thread. */
  Consumer<Runnable> asReporter() {
    int asked = runs;
    return task -> context.getSelf().tell(taskOf(asked, task));
  }

  /** Runs {@code task} now if {@code ofRun} is the current run. */
  void ifOf(String ofRun, Runnable task) {
    if (ofRun.equals(runId)) {
      task.run();
    }
  }

  private Task taskOf(int run, Runnable action) {
    return new Task(() -> {
      if (run == runs) {
        action.run();
      }
    });
  }

  /** A task; it never leaves the JVM. */
  record Task(Runnable action) implements ReporterMessage, NoSerializationVerificationNeeded {}
}
