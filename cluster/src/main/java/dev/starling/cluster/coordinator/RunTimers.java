package dev.starling.cluster.coordinator;

import akka.actor.typed.javadsl.TimerScheduler;
import dev.starling.cluster.messages.CoordinatorMessage;
import java.time.Duration;

/**
 * The coordinator's timers for one run. There is one of each kind; starting it again replaces it.
 * Used by the coordinator's thread.
 */
final class RunTimers {
  private static final Duration START_AGAIN = Duration.ofSeconds(2);
  private static final Duration PUBLISH = Duration.ofMillis(50);
  private static final Duration MAX_PREPARE = Duration.ofMinutes(2);
  private static final Duration MAX_PLACING = Duration.ofMinutes(1);
  private static final Duration MAX_CONNECTING = Duration.ofMinutes(1);
  private static final Duration MAX_ENDING = Duration.ofMinutes(2);

  private final TimerScheduler<CoordinatorMessage> timers;
  private final RunState run;
  private final RunClock clock;

  RunTimers(TimerScheduler<CoordinatorMessage> timers, RunState run, RunClock clock) {
    this.timers = timers;
    this.run = run;
    this.clock = clock;
  }

  /** Starts the timeout of a phase. */
  void limit(RunPhase phase) {
    switch (phase) {
      case PREPARING -> limit(MAX_PREPARE, "loading the data on every node");
      case SEATING -> limit(MAX_PLACING, "starting the learners");
      case CONNECTING -> limit(MAX_CONNECTING, "opening the streams between the nodes");
      case ENDING -> limit(MAX_ENDING, "collecting the scores of every node");
      case RUNNING -> lift();
    }
  }

  private void limit(Duration most, String what) {
    after(most, new TimerMessage.TooSlow(run.id(), what));
  }

  /** Cancels the timeout of the current phase. */
  void lift() {
    timers.cancel(TimerMessage.TooSlow.class);
  }

  /** Schedules the end of a run that has a time limit. */
  void awaitEnd() {
    double seconds = run.description().limits().seconds();
    if (seconds > 0) {
      after(clock.until(seconds), new TimerMessage.TimeIsUp(run.id()));
    }
  }

  /** Schedules the next event of the churn plan. */
  void awaitChange() {
    double dueSeconds = run.churn().nextSeconds();
    if (dueSeconds < Double.POSITIVE_INFINITY) {
      after(clock.until(dueSeconds), new TimerMessage.Change(run.id()));
    }
  }

  /** Schedules a retry of unconfirmed start messages. */
  void startAgain() {
    after(START_AGAIN, new TimerMessage.StartAgain(run.id()));
  }

  /** Schedules publishing the placement, with a delay that batches simultaneous migrations. */
  void publishSoon() {
    if (!timers.isTimerActive(TimerMessage.Publish.class)) {
      after(PUBLISH, new TimerMessage.Publish(run.id()));
    }
  }

  void cancel() {
    timers.cancelAll();
  }

  private void after(Duration delay, TimerMessage due) {
    timers.startSingleTimer(due.getClass(), due, delay);
  }
}
