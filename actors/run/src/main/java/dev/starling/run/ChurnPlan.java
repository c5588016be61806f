package dev.starling.run;

import dev.starling.keys.Keys;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The schedule of joins, leaves, crashes and speed changes of a run. An event that does not apply,
 * such as the crash of an absent learner, is ignored. Immutable.
 *
 * @param events sorted by time; simultaneous events keep their given order
 * @param detectionSeconds delay until peers detect a crashed or a joined learner
 */
public record ChurnPlan(List<ChurnEvent> events, double detectionSeconds) {
  /** No churn and no speed changes. */
  public static final ChurnPlan NONE = new ChurnPlan(List.of(), 0);

  public ChurnPlan {
    events = events.stream().sorted(Comparator.comparingDouble(ChurnEvent::seconds)).toList();
    Keys.CHURN_DETECTION.require(detectionSeconds);
  }

  /** Returns the learners that are present at the start: those whose first event is not a join. */
  public BitSet liveAtFirst(int learners) {
    BitSet live = new BitSet(learners);
    live.set(0, learners);
    BitSet seen = new BitSet(learners);
    for (ChurnEvent event : events) {
      if (!seen.get(event.learner()) && event.kind() == ChurnEvent.Kind.JOIN) {
        live.clear(event.learner());
      }
      seen.set(event.learner());
    }
    return live;
  }

  /** Returns whether any learner joins, leaves or crashes, so that n changes. */
  public boolean changesLearners() {
    return events.stream().anyMatch(event -> event.kind() != ChurnEvent.Kind.SPEED);
  }

  public boolean changesSpeeds() {
    return events.stream().anyMatch(event -> event.kind() == ChurnEvent.Kind.SPEED);
  }

  void requireFits(int learners, double runSeconds) {
    for (ChurnEvent event : events) {
      if (event.learner() >= learners) {
        throw new IllegalArgumentException(
            "churn of learner %d in a run whose learners are 0 to %d"
                .formatted(event.learner(), learners - 1));
      }
      if (event.kind() == ChurnEvent.Kind.JOIN && runSeconds == 0) {
        throw new IllegalArgumentException(
            "a run in which learners join needs a time limit:" + " run.seconds above 0");
      }
    }
    if (absentAtFirst() == learners) {
      throw new IllegalArgumentException("churn must leave at least one learner at the start");
    }
  }

  /** Counts the learners whose first event is a join, in memory proportional to the events. */
  private int absentAtFirst() {
    Set<Integer> seen = new HashSet<>();
    int absent = 0;
    for (ChurnEvent event : events) {
      if (seen.add(event.learner()) && event.kind() == ChurnEvent.Kind.JOIN) {
        absent++;
      }
    }
    return absent;
  }
}
