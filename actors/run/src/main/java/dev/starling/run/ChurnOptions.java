package dev.starling.run;

import dev.starling.check.Check;
import dev.starling.keys.Keys;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The churn of a simulation. Scheduled and random events may be combined; an event that does not
 * apply, such as the crash of an absent learner, is ignored. Immutable.
 *
 * @param events scheduled events, in any order
 * @param meanUpSeconds mean of a learner's exponential uptime; 0 disables random churn
 * @param meanDownSeconds mean of its exponential downtime
 * @param crashes whether random departures are crashes rather than graceful
 * @param detectionSeconds delay until peers know of a crash or a join
 * @param checkpointSeconds interval of the checkpoints from which returning learners recover, at
 *     least 1 ms; 0 disables them
 */
@RecordBuilder
public record ChurnOptions(
    List<ChurnEvent> events,
    double meanUpSeconds,
    double meanDownSeconds,
    boolean crashes,
    double detectionSeconds,
    double checkpointSeconds)
    implements ChurnOptionsBuilder.With {
  /** All learners stay for the whole run. */
  public static final ChurnOptions NONE = new ChurnOptions(List.of(), 0, 0, true, 0, 0);

  public ChurnOptions {
    events = List.copyOf(events);
    Keys.CHURN_MEAN_UP.require(meanUpSeconds);
    Keys.CHURN_MEAN_DOWN.require(meanDownSeconds);
    Keys.CHURN_DETECTION.require(detectionSeconds);
    Keys.CHURN_CHECKPOINT.require(checkpointSeconds);
    Check.argument(
        meanUpSeconds > 0 == meanDownSeconds > 0,
        "churn.mean-up and churn.mean-down must both be above 0 s, or both be 0, were %s and %s",
        meanUpSeconds,
        meanDownSeconds);
  }

  /** Returns options with only the given scheduled events. */
  public static ChurnOptions of(List<ChurnEvent> events, double detectionSeconds) {
    return new ChurnOptions(events, 0, 0, true, detectionSeconds, 0);
  }

  /** Returns whether any learner may be absent at some time. */
  public boolean hasAbsences() {
    return isSynthetic()
        || events.stream().anyMatch(event -> event.kind() != ChurnEvent.Kind.SPEED);
  }

  boolean isSynthetic() {
    return meanUpSeconds > 0;
  }

  /** Returns whether any learner may restart, and so lose its update count. */
  public boolean restartsLearners() {
    return isSynthetic() || events.stream().anyMatch(event -> event.kind() == ChurnEvent.Kind.JOIN);
  }
}
