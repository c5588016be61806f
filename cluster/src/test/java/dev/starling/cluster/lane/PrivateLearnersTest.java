package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.privacy.StepAccount;
import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Learners under DP-SGD that leave their slots before their first step. */
class PrivateLearnersTest {
  private static final int STEPS = 2;

  @TempDir private Path folder;

  @Test
  void shouldLeaveAllStepsToTheSuccessorOfALearnerThatStopsBeforeItsFirstStep() throws Exception {
    try (LaneRig rig = new LaneRig(1, describe(folder.toString()))) {
      rig.begin();
      rig.stopClocks();

      assertThat(rig.totals().get(LearnerCounter.UPDATES)).isZero();
      assertThat(stepsOfSuccessor(rig, 1)).isEqualTo(STEPS);
      assertThat(stepsOfSuccessor(rig, 2)).isZero();
    }
  }

  @Test
  void shouldCreateNoLedgerWhileALearnerMayStillBePlacedElsewhere() throws Exception {
    try (LaneRig rig = new LaneRig(1, describe(folder.toString()))) {
      rig.learnerSlot();

      assertThat(stepsOfSuccessor(rig, 1)).isZero();
    }
  }

  @Test
  void shouldCreateNoLedgerForALaterIncarnation() throws Exception {
    try (LaneRig rig = new LaneRig(1, describe(folder.toString()))) {
      rig.learnerSlot();
      rig.stop(0);
      rig.comeBack(0, 1);
      rig.begin();

      assertThat(stepsOfSuccessor(rig, 2)).isZero();
      assertThat(rig.refusals).singleElement().asString().contains("learner-0.jsonl");
    }
  }

  @Test
  void shouldRefuseNoStepAfterAMoveWithinReachOfTheLedger() throws Exception {
    try (LaneRig rig = new LaneRig(1, describe(folder.toString()))) {
      rig.begin();
      rig.start(0, 1, Optional.of(rig.save(0)));

      assertThat(rig.refusals).isEmpty();
      LaneRig.await(rig.run.flushCheckpoints());
    }
  }

  @Test
  void shouldReportThatALostLearnerTakesNoStepWithoutCheckpointsButNotAMovedOne() throws Exception {
    try (LaneRig rig = new LaneRig(1, describe(""))) {
      rig.begin();
      rig.start(0, 1, Optional.of(rig.save(0)));
      assertThat(rig.refusals).isEmpty();

      rig.stop(0);
      rig.comeBack(0, 2);
      assertThat(rig.refusals)
          .containsExactly("0: its spent budget is unknown without checkpoint.dir");
    }
  }

  private static long stepsOfSuccessor(LaneRig rig, int incarnation) {
    StepAccount account = rig.run.assembly().privacyPlans().orElseThrow().accountOf(0, incarnation);
    return IntStream.range(0, 2 * STEPS).filter(step -> account.charge()).count();
  }

  /** Describes a run whose first step is days away. */
  private RunDescription describe(String checkpoints) throws IOException {
    Path table =
        Files.writeString(folder.resolve("rows.csv"), "x,y\n" + "0,no\n1,yes\n".repeat(100));
    Path schema =
        Files.writeString(
            folder.resolve("schema.json"),
            """
            {"format": 2,
             "features": [{"name": "x", "range": [0, 1]}],
             "target": {"name": "y", "classes": ["no", "yes"]}}
            """);
    List<String> keys =
        List.of(
            "data.source=" + table,
            "data.schema=" + schema,
            "privacy.epsilon=1",
            "run.learners=1",
            "run.updates=" + STEPS,
            "clock.kind=paced",
            "clock.update-rate=0.000001",
            "checkpoint.dir=\"" + checkpoints + "\"");
    return RunConfig.load(Optional.empty(), keys).describe(LaneRig.RUN);
  }
}
