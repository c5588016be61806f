package dev.starling.cluster.lane;

import dev.starling.actor.ControlMessage;

/**
 * A churn event for one learner during a run.
 *
 * @param incarnation the incarnation of a joining learner; 0 otherwise
 * @param speed for {@link Kind#SPEED}, the factor on the learner's normal speed; 1 otherwise
 */
public record LearnerChange(int learner, Kind kind, int incarnation, double speed)
    implements ControlMessage {

  public enum Kind {
    /** The learner joins and starts from its own initial model. */
    START,
    /** The learner rejoins and waits for a peer's model. */
    AWAIT_MODEL,
    /** The learner leaves, and keeps its state only if no peer's model could replace that. */
    LEAVE,
    /** The learner loses its state. */
    CRASH,
    /** The learner slows down or speeds up. */
    SPEED
  }

  /** Creates a join of the given {@code kind}. */
  public static LearnerChange coming(int learner, Kind kind, int incarnation) {
    return new LearnerChange(learner, kind, incarnation, 1);
  }

  /** Creates a departure. */
  public static LearnerChange leaving(int learner, boolean isGraceful) {
    return new LearnerChange(learner, isGraceful ? Kind.LEAVE : Kind.CRASH, 0, 1);
  }

  /** Creates a change to {@code speed} times the learner's normal speed. */
  public static LearnerChange speed(int learner, double speed) {
    return new LearnerChange(learner, Kind.SPEED, 0, speed);
  }

  public boolean isJoin() {
    return kind == Kind.START || kind == Kind.AWAIT_MODEL;
  }
}
