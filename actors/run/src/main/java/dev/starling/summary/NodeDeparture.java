package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.starling.measure.OptionalNumber;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * A node that left a run, and the recovery of its learners. Times are measured by the coordinator;
 * NaN if unknown or not yet known.
 *
 * @param node the node's name, or its address
 * @param cause {@code left} (gracefully), {@code lost}, or {@code failed} (left after an error)
 * @param atSeconds run time at which the node was removed
 * @param detectionSeconds time from its last message until it was marked unreachable
 * @param decisionSeconds time from then until its removal
 * @param recoverySeconds time from its removal until its last movable learner had recovered
 * @param learners learners that it hosted
 * @param live those that have recovered so far; for status answers, and not stored in the summary
 * @param fromCheckpoint those that recovered from a checkpoint
 * @param fromPush those that recovered from a peer's push
 * @param stoppedBy who has removed it with {@code starling stop}; empty if nobody has
 */
public record NodeDeparture(
    String node,
    String cause,
    @OptionalNumber double atSeconds,
    @OptionalNumber double detectionSeconds,
    @OptionalNumber double decisionSeconds,
    @OptionalNumber double recoverySeconds,
    int learners,
    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) int live,
    int fromCheckpoint,
    int fromPush,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String stoppedBy) {

  public NodeDeparture {
    // A summary omits an empty name.
    stoppedBy = Objects.requireNonNullElse(stoppedBy, "");
  }

  /** Returns the run time of a lost node's last message; NaN if unknown, or if it was not lost. */
  public double lastHeardSeconds() {
    return isLost() ? atSeconds - decisionSeconds - detectionSeconds : Double.NaN;
  }

  /** Describes the departure in one line, without the recovery. */
  public String goneText() {
    String lived =
        learners == 1 ? "1 learner" : String.format(Locale.ROOT, "%,d learners", learners);
    return learners == 0 ? how() : how() + "; " + lived + " affected";
  }

  /** Describes the completed recovery in one line. */
  public String recoveryText() {
    return String.format(
        Locale.ROOT,
        "the learners of node %s recovered %.1f s after it %s%s",
        node,
        recoverySeconds,
        isLost() ? "was removed" : "left",
        origins());
  }

  /** Describes the departure and the current state of the recovery in one line. */
  public String text() {
    if (cause.equals("left") || learners == 0) {
      return how();
    }
    String recovered =
        Double.isNaN(recoverySeconds)
            ? String.format(Locale.ROOT, "%d of its %d learners recovered", live, learners)
            : String.format(
                Locale.ROOT, "its %d learners recovered %.1f s later", learners, recoverySeconds);
    return how() + (isLost() && isDated() ? ", " : ": ") + recovered + origins();
  }

  private boolean isLost() {
    return cause.equals("lost");
  }

  private boolean isDated() {
    return !Double.isNaN(detectionSeconds) || !Double.isNaN(decisionSeconds);
  }

  /** Returns the start of a sentence about the departure, which names who has caused it. */
  public String subject() {
    return "node " + node + (stoppedBy.isEmpty() ? "" : " was stopped by " + stoppedBy + ", and");
  }

  private String how() {
    if (cause.equals("failed")) {
      return subject() + " failed and left the run";
    }
    if (!isLost()) {
      return subject() + " " + cause + " gracefully";
    }
    List<String> times = new ArrayList<>();
    if (!Double.isNaN(detectionSeconds)) {
      times.add(String.format(Locale.ROOT, "detected after %.1f s", detectionSeconds));
    }
    if (!Double.isNaN(decisionSeconds)) {
      times.add(String.format(Locale.ROOT, "removed after %.1f s more", decisionSeconds));
    }
    return subject() + " was lost" + (isDated() ? ": " + String.join(", ", times) : "");
  }

  private String origins() {
    return String.format(
        Locale.ROOT, " (%d from checkpoints, %d from pushes of peers)", fromCheckpoint, fromPush);
  }
}
