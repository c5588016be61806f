package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.actor.StartingState;
import dev.starling.actor.StateSource;
import dev.starling.checkpoint.Checkpoint;
import dev.starling.checkpoint.CheckpointImage;
import dev.starling.checkpoint.DamagedCheckpointException;
import dev.starling.cluster.node.TestRun;
import dev.starling.config.RunConfig;
import dev.starling.learning.Learner;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.run.LearnerHost;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import dev.starling.version.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlotInitialStateTest {
  private static final long PAUSE_NS = 1_000_000_000;
  private static final LearnerEffects EFFECTS = LaneRun.NoEffects.INSTANCE;

  @ParameterizedTest
  @CsvSource({"HANDED_OVER, 1", "CHECKPOINT, 0"})
  void shouldPushAtOnceAfterAMoveButNotAfterAReturnFromACheckpoint(StateSource source, int pushes)
      throws DamagedCheckpointException {
    RunAssembly assembly = RunAssembly.open(LaneRig.describe(2, TestRun.paced(50), 200));
    try (Workspace workspace = assembly.newNodeWorkspace();
        Learner first = assembly.newLearner(0, 0, workspace);
        Learner next = assembly.newLearner(0, 1, workspace)) {
      restore(first, next, source);
      next.onGossipTick(2 * PAUSE_NS, EFFECTS);

      assertThat(Version.count(next.pushSequence())).isEqualTo(pushes);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldContinueDpSgdWithoutALedgerOnlyFromAStateThatCountsAllSteps(
      boolean hasAllSteps, @TempDir Path folder) throws IOException, DamagedCheckpointException {
    RunAssembly assembly = privateRun(folder, "");
    try (Workspace workspace = assembly.newNodeWorkspace();
        Learner first = assembly.newLearner(0, 0, workspace);
        Learner next =
            hasAllSteps
                ? assembly.newMovedLearner(0, 1, workspace)
                : assembly.newLearner(0, 1, workspace)) {
      restore(first, next, StateSource.HANDED_OVER);
      next.onStep(2 * PAUSE_NS, EFFECTS);

      assertThat(next.parameters().get(0) != first.parameters().get(0)).isEqualTo(hasAllSteps);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void shouldContinueDpSgdWithCheckpointsOnlyWhereTheFirstLedgerIs(
      boolean isMoved, boolean isShared, @TempDir Path folder)
      throws IOException, DamagedCheckpointException {
    RunAssembly before = privateRun(folder, folder.resolve("a").toString());
    RunAssembly after = privateRun(folder, folder.resolve(isShared ? "a" : "b").toString());
    assertThat(before.privacyPlans().orElseThrow().accountOf(0, 0).charge()).isTrue();
    try (Workspace workspace = before.newNodeWorkspace();
        Learner first = before.newLearner(0, 0, workspace);
        Learner next =
            isMoved ? after.newMovedLearner(0, 1, workspace) : after.newLearner(0, 1, workspace)) {
      restore(first, next, StateSource.HANDED_OVER);
      next.onStep(2 * PAUSE_NS, EFFECTS);

      assertThat(next.parameters().get(0) != first.parameters().get(0)).isEqualTo(isShared);
      assertThat(folder.resolve("b")).doesNotExist();
    }
  }

  private static RunAssembly privateRun(Path folder, String checkpoints) throws IOException {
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
            "run.updates=2",
            "checkpoint.dir=\"" + checkpoints + "\"");
    return RunAssembly.open(RunConfig.load(Optional.empty(), keys).describe("run"));
  }

  private static void restore(Learner from, Learner to, StateSource source)
      throws DamagedCheckpointException {
    from.start(0, EFFECTS);
    CheckpointImage image = new CheckpointImage().begin(0, 0, 0, 0, 0);
    from.save(image, 0);
    StartingState state = new StartingState(source, Checkpoint.of(image.finish())::state, 0, false);
    LearnerHost host = new LearnerHost(EFFECTS);
    host.take(to);
    new SlotInitialState(state, 0).begin(host, PAUSE_NS, PAUSE_NS);
  }
}
