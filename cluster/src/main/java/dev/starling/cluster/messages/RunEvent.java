package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;
import dev.starling.measure.RunProgress;
import dev.starling.summary.NodeArrival;
import dev.starling.summary.NodeDeparture;

/**
 * What the submitter of a run hears, or who follows it instead: at most one refusal, or progress
 * with who comes and goes, and an end.
 */
public sealed interface RunEvent extends ControlMessage {

  /** Whether this is all that its listener is told. */
  default boolean isLast() {
    return this instanceof Refused
        || this instanceof Unknown
        || this instanceof Superseded
        || this instanceof Finished
        || this instanceof Failed;
  }

  /**
   * The run cannot start.
   *
   * @param cause one line
   * @param isOfData whether a node cannot read the data, or they do not fit
   */
  record Refused(String cause, boolean isOfData) implements RunEvent {
    public Refused(String cause) {
      this(cause, false);
    }
  }

  /** First word to one who comes to follow a run that is under way. */
  record Following(String runId) implements RunEvent {}

  /** The run that somebody came to follow is neither under way nor the one that ended last. */
  record Unknown(String runId) implements RunEvent {}

  /** The run goes on, and somebody else follows it from now on. */
  record Superseded(String runId) implements RunEvent {}

  /** All learners have their slots and the clocks have started. */
  record Begun(int nodes, int learners) implements RunEvent {}

  /** How the run stands. */
  record Progressed(RunProgress progress) implements RunEvent {}

  /**
   * The clocks stand, and the learners are scored.
   *
   * @param share of the scores that are taken, in [0, 1]
   */
  record Scoring(double share) implements RunEvent {}

  /** Somebody has come or gone in mid-run. */
  sealed interface Attended extends RunEvent {
    /** What happened, in one line. */
    String text();

    /** Run time when it did; NaN where the coordinator cannot know. */
    double atSeconds();
  }

  /** A stage of the model has been given its node, or a slow node no learners. */
  record Placed(String text, double atSeconds) implements Attended {}

  /** A node has left, or was given up. */
  record Departed(NodeDeparture node) implements Attended {
    @Override
    public String text() {
      return node.goneText();
    }

    @Override
    public double atSeconds() {
      return node.atSeconds();
    }
  }

  /** The last learner of a node that has gone is live again. */
  record Recovered(NodeDeparture node) implements Attended {
    @Override
    public String text() {
      return node.recoveryText();
    }

    @Override
    public double atSeconds() {
      return node.atSeconds() + node.recoverySeconds();
    }
  }

  /** The clocks of a node run that was not there at first. */
  record Arrived(NodeArrival node) implements Attended {
    @Override
    public String text() {
      return node.text();
    }

    @Override
    public double atSeconds() {
      return node.atSeconds() + node.beginSeconds();
    }
  }

  /** The run has ended and here is what came of it. */
  record Finished(RunResult result) implements RunEvent {}

  /** The run broke off; {@code cause} is one line. */
  record Failed(String cause) implements RunEvent {}
}
