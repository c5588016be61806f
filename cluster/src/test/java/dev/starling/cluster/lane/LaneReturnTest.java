package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.node.TestRun;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LaneCounter;
import dev.starling.run.Checkpoints;
import dev.starling.run.RunDescription;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Learners that come back to a lane, before its clocks run and while they do. */
class LaneReturnTest {
  private static final RunDescription.Clock PACED = TestRun.paced(50);

  @TempDir private Path folder;

  @Test
  void shouldStartAtOnceFromTheNextPushWhereNothingWasSaved() throws Exception {
    try (LaneRig rig = new LaneRig(2, LaneRig.describe(4, PACED, 200))) {
      rig.begin();
      rig.awaitOnEachLane(LearnerCounter.UPDATES, 20);
      rig.stop(1);
      assertThat(rig.stateOf(1)).as("of one that has left").isNull();
      assertThat(rig.comeBack(1, 1)).isEqualTo(0);
      rig.awaitMore(LearnerCounter.PUSHES_MIXED, 400);
      rig.awaitResumed(1);
      assertThat(rig.stateOf(1)).isEqualTo(LearnerState.RUNNING);
      ResumedLearner back = onlyOf(rig);
      assertThat(back.origin()).isEqualTo(ModelOrigin.PUSH);
      assertThat(back.donor()).as("whose push").isBetween(0, 3).isNotEqualTo(1);
      assertThat(back.incarnation()).isEqualTo(1);
      assertThat(back.accuracy())
          .as("with the model of a peer that has trained; a fresh one has 0.1")
          .isBetween(0.3, 1.0);
    }
  }

  @Test
  void shouldStartWithTheOthersOnANodeWhoseClocksDoNotRunYet() throws Exception {
    try (LaneRig rig = new LaneRig(1, LaneRig.describe(2, PACED, 200))) {
      rig.learnerSlot();
      rig.stop(0);
      assertThat(rig.comeBack(0, 1)).isEqualTo(0);
      assertThat(rig.stateOf(0)).isEqualTo(LearnerState.CREATED);
      rig.begin();
      rig.awaitMore(LearnerCounter.PUSHES_MIXED, 20);
      assertThat(rig.stateOf(0)).isEqualTo(LearnerState.RUNNING);
      assertThat(onlyOf(rig).origin()).isEqualTo(ModelOrigin.PUSH);
    }
  }

  @Test
  void shouldGoOnFromWhatItHandedOver() throws Exception {
    RunDescription run = LaneRig.describe(4, PACED, 200).withCheckpoints(saved());
    try (LaneRig rig = new LaneRig(2, run)) {
      rig.begin();
      rig.awaitOnEachLane(LearnerCounter.UPDATES, 20);
      long handedOver = rig.stop(1);
      assertThat(rig.comeBack(1, 1)).isEqualTo(handedOver);
      assertThat(rig.stateOf(1)).isEqualTo(LearnerState.RUNNING);
      assertThat(onlyOf(rig))
          .isEqualTo(
              new ResumedLearner(
                  1,
                  1,
                  handedOver,
                  ModelOrigin.CHECKPOINT,
                  ResumedLearner.NOBODY,
                  onlyOf(rig).accuracy()));
      assertThat(onlyOf(rig).accuracy()).isBetween(0.3, 1.0);
      rig.stopClocks();
      assertThat(rig.totals().get(LearnerCounter.UPDATES))
          .as("the updates of one learner, counted once")
          .isEqualTo(rig.updatesOfThoseThere());
      assertThat(rig.unfit).isEmpty();
    }
  }

  @Test
  void shouldSayThatACheckpointIsDamagedAndUseTheOneBefore() throws Exception {
    RunDescription run = LaneRig.describe(2, PACED, 200).withCheckpoints(saved());
    try (LaneRig rig = new LaneRig(1, run)) {
      rig.begin();
      rig.awaitMore(LaneCounter.CHECKPOINTS, 4);
      long handedOver = rig.stop(0);
      Path newest = rig.newestFile(0);
      byte[] bytes = Files.readAllBytes(newest);
      Files.write(newest, Arrays.copyOf(bytes, bytes.length / 2));
      long updates = rig.comeBack(0, 1);
      assertThat(rig.resumed.element().origin()).isEqualTo(ModelOrigin.CHECKPOINT);
      assertThat(updates).isPositive().isLessThan(handedOver);
      assertThat(rig.unfit)
          .singleElement()
          .asString()
          .contains(newest.getFileName().toString())
          .contains("truncated or extended");
    }
  }

  @Test
  void shouldMoveWithoutCheckpointsAndKnowAllStepsUntilTheFirstLoss() throws Exception {
    try (LaneRig rig = new LaneRig(1, LaneRig.describe(2, PACED, 200))) {
      rig.begin();
      rig.awaitMore(LearnerCounter.UPDATES, 40);
      LearnerImage image = rig.save(0);

      assertThat(rig.start(0, 1, Optional.of(image))).isPositive().isEqualTo(image.updates());
      assertThat(onlyOf(rig).accuracy()).isBetween(0.3, 1.0);
      assertThat(rig.save(0).hasAllSteps()).isTrue();

      rig.comeBack(0, 2);
      rig.awaitResumed(2);
      LearnerImage afterLoss = rig.save(0);
      assertThat(afterLoss.bytes()).isNotEmpty();
      assertThat(afterLoss.hasAllSteps()).isFalse();
    }
  }

  /** Those that began with the run are not among them. */
  private static ResumedLearner onlyOf(LaneRig rig) {
    assertThat(rig.resumed).hasSize(1);
    return rig.resumed.peek();
  }

  private Checkpoints saved() {
    return new Checkpoints(folder.toString(), 0.2);
  }
}
