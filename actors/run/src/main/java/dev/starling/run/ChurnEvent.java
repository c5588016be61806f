package dev.starling.run;

import dev.starling.check.Check;
import dev.starling.keys.Keys;

/**
 * A scheduled join, leave, crash or speed change of one learner. Immutable.
 *
 * @param seconds run time of the event, from 0
 * @param speed the learner's speed factor after the event, above 0; 1 unless {@code kind} is {@link
 *     Kind#SPEED}
 */
public record ChurnEvent(double seconds, int learner, Kind kind, double speed) {
  public ChurnEvent {
    Check.within("the time of an event", seconds, 0, Keys.MAX_RUN_SECONDS);
    Check.above("the speed of a learner", speed, 0);
    Check.atLeast("the number of a learner", learner, 0);
    Check.argument(kind != null, "an event must be one of join, leave, crash and speed");
  }

  /** Returns a join, leave or crash event. */
  public static ChurnEvent of(double seconds, int learner, Kind kind) {
    return new ChurnEvent(seconds, learner, kind, 1);
  }

  /** Returns an event that sets a learner's update rate to {@code speed} times its normal rate. */
  public static ChurnEvent speed(double seconds, int learner, double speed) {
    return new ChurnEvent(seconds, learner, Kind.SPEED, speed);
  }

  /** The kinds of event. */
  public enum Kind {
    /**
     * The learner joins. A returning learner is a new incarnation that has only its data; it
     * continues from the first push that it receives, or from its initial model if no peer can
     * push. A learner whose first event is a join is absent until then.
     */
    JOIN,
    /** The learner leaves gracefully, and its peers know at once. */
    LEAVE,
    /** The learner fails and loses its model. Its peers detect the failure after a delay. */
    CRASH,
    /** The learner becomes slower or faster. */
    SPEED
  }
}
