package dev.starling.cluster.coordinator;

import akka.actor.typed.javadsl.TimerScheduler;
import dev.starling.cluster.messages.CoordinatorMessage;
import java.time.Duration;

/**
 * The timers of a run's coordinator. There is one of each kind; setting it again replaces the one
 * before. Used by the coordinator's thread.
 */
final class RunTimers {
  private static final Duration START_AGAIN = Duration.ofSeconds(2);
  private static final Duration PUBLISH = Duration.ofMillis(50);
  private static final Duration MAX_PREPARE = Duration.ofMinutes(2);
  private static final Duration MAX_SEATING = Duration.ofMinutes(1);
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

  /** The run fails if it is still in that phase by then. */
  void limit(RunPhase phase) {
    switch (phase) {
      case PREPARING -> limit(MAX_PREPARE, "to load the data on every node");
      case SEATING -> limit(MAX_SEATING, "to start every learner");
      case CONNECTING -> limit(MAX_CONNECTING, "to open the streams between the nodes");
      case ENDING -> limit(MAX_ENDING, "to send the scores of every node");
      case RUNNING -> lift();
    }
  }

  private void limit(Duration most, String what) {
    after(most, new TimerMessage.TooSlow(run.id(), what));
  }

  /** The phase may take as long as it likes. */
  void lift() {
    timers.cancel(TimerMessage.TooSlow.class);
  }

  /** Its seconds, where the run has a limit of these. */
  void awaitEnd() {
    double seconds = run.description().limits().seconds();
    if (seconds > 0) {
      after(clock.until(seconds), new TimerMessage.TimeIsUp(run.id()));
    }
  }

  /** The next change of the run's plan. */
  void awaitChange() {
    double dueSeconds = run.churn().nextSeconds();
    if (dueSeconds < Double.POSITIVE_INFINITY) {
      after(clock.until(dueSeconds), new TimerMessage.Change(run.id()));
    }
  }

  /** Learners that have been told to start may not have heard it. */
  void startAgain() {
    after(START_AGAIN, new TimerMessage.StartAgain(run.id()));
  }

  /** More learners may move together with this one: the nodes are told of all at once. */
  void publishSoon() {
    if (!timers.isTimerActive(TimerMessage.Publish.class)) {
      after(PUBLISH, new TimerMessage.Publish(run.id()));
    }
  }

  /** Nothing is waited for any more. */
  void cancel() {
    timers.cancelAll();
  }

  private void after(Duration delay, TimerMessage due) {
    timers.startSingleTimer(due.getClass(), due, delay);
  }
}
