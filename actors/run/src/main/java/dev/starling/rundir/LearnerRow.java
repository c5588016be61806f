package dev.starling.rundir;

import dev.starling.measure.LearnerScore;
import dev.starling.summary.Finite;
import dev.starling.summary.RunEnd;
import dev.starling.summary.RunMeasurements;
import java.util.ArrayList;
import java.util.List;

/**
 * Final results of one learner. A null number is unknown. Immutable.
 *
 * @param learner the learner's id
 * @param samples training samples in its partition; null if only its node knows
 * @param updates number of updates it made
 * @param validationAccuracy 0 to 1; null for regression
 * @param testAccuracy 0 to 1; null for regression
 * @param testLoss mean loss per test sample
 * @param stalenessAsHolder its staleness in updates, averaged over time and origins
 * @param state its state in one word, such as {@code finished} or {@code quarantined}
 */
public record LearnerRow(
    int learner,
    Long samples,
    long updates,
    Double validationAccuracy,
    Double testAccuracy,
    Double testLoss,
    Double stalenessAsHolder,
    String state) {
  /** Replaces non-finite values with null. */
  public LearnerRow {
    validationAccuracy = Finite.orNull(validationAccuracy);
    testAccuracy = Finite.orNull(testAccuracy);
    testLoss = Finite.orNull(testLoss);
    stalenessAsHolder = Finite.orNull(stalenessAsHolder);
  }

  /**
   * Returns one row per learner present at the end of a run.
   *
   * @param split null if only the nodes know their partitions
   */
  public static List<LearnerRow> of(RunMeasurements measured, SplitTable split) {
    List<LearnerRow> rows = new ArrayList<>();
    double[] staleness = measured.staleness().byHolder();
    boolean haveAllFinished =
        measured.run().limits().areUpdatesShared() && measured.end() == RunEnd.UPDATES;
    for (int i = 0; i < measured.test().size(); i++) {
      LearnerScore test = measured.test().get(i);
      int learner = test.learner();
      String state =
          haveAllFinished || measured.finished().contains(learner) ? "finished" : "stopped";
      rows.add(
          new LearnerRow(
              learner,
              split == null ? null : (Long) split.total(learner),
              test.updates(),
              measured.validation().get(i).accuracy(),
              test.accuracy(),
              test.loss(),
              learner < staleness.length ? (Double) staleness[learner] : null,
              test.quarantined() ? "diverged" : state));
    }
    return rows;
  }
}
