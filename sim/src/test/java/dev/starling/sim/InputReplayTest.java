package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.config.RunConfig;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.learning.Learner;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.recording.InputRecorder;
import dev.starling.recording.InputReplay;
import dev.starling.run.Latency;
import dev.starling.run.NetworkOptions;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.channels.Channels;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One learner's inputs, recorded in company and fed to it again when it is alone. */
class InputReplayTest {
  private static final int RECORDED = 2;
  private static final RunDescription RUN = SmallRuns.paced(11, 5, 0x7FFF);
  private static final NetworkOptions NETWORK =
      NetworkOptions.PERFECT
          .withFrameParameters(64)
          .withLatency(Latency.uniform(0, 0.02))
          .withBytesPerSecond(1e6)
          .withLoss(0.1, 0.01)
          .withDuplication(0.1)
          .with()
          .reordering(0.01)
          .reorderingSeconds(0.1)
          .build();

  @Test
  void shouldRepeatEveryEffectAndEveryBit() {
    byte[] recording = record(RUN, NETWORK, 20);
    InputReplay.Result result = replay(RUN, recording);
    assertThat(result.difference()).isEmpty();
    assertThat(result.isEqual()).isTrue();
    assertThat(result.inputs()).isGreaterThan(1000);
    assertThat(result.effects()).isGreaterThan(500);
  }

  @Test
  void shouldRepeatALearnerThatFollowsItsMachinesController() {
    MachineOptions machines =
        MachineOptions.NONE.with().count(2).control(ControlSettings.AUTO).build();
    byte[] recording = record(RUN, VirtualOptions.DEFAULT.withMachines(machines), 20);

    assertThat(recording)
        .isNotEqualTo(
            record(
                RUN,
                VirtualOptions.DEFAULT.withMachines(machines.withControl(ControlSettings.OFF)),
                20));
    assertThat(replay(RUN, recording).isEqual()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 5})
  void shouldRepeatALearnerWhoseMachineExchangesInPairs(int machines) {
    RunConfig config =
        RunConfig.load(
            Optional.empty(),
            List.of(
                "data.source=digits",
                "run.model=softmax",
                "run.learners=5",
                "run.updates=0",
                "run.seconds=1",
                "gossip.between-machines=exchange",
                "machines.count=" + machines,
                "machines.bandwidth=[1e5]"));
    RunDescription run = config.describe("test");

    byte[] recording = record(run, VirtualOptionsReader.read(config.virtual(), run), 1);

    InputReplay.Result result = replay(run, recording);
    assertThat(result.difference()).isEmpty();
    assertThat(result.isEqual()).isTrue();
    assertThat(result.inputs()).isGreaterThan(300);
  }

  @Test
  void shouldRepeatAUsersClassThatReadsTheAgeTheTimeAndTheLoss() {
    List<String> keys =
        List.of(
            "algorithm.name=class:" + Observant.class.getName(),
            "run.seed=1",
            "data.source=digits",
            "run.model=softmax",
            "run.learners=5",
            "clock.kind=paced");
    RunDescription run = RunConfig.load(Optional.empty(), keys).describe("test");

    InputReplay.Result result = replay(run, record(run, NETWORK, 2));

    assertThat(result.difference()).isEmpty();
    assertThat(result.isEqual()).isTrue();
    assertThat(result.inputs()).isGreaterThan(100);
  }

  @Test
  void shouldRepeatAStallThatAdvancedTheSchedule() {
    RunDescription timed =
        RunConfig.load(
                Optional.empty(),
                List.of(
                    "run.seed=1",
                    "data.source=digits",
                    "run.model=softmax",
                    "run.learners=5",
                    "run.updates=0",
                    "run.seconds=1"))
            .describe("test");

    assertThat(replay(timed, recordAfterAStall(timed, true)).isEqual()).isTrue();
    assertThat(replay(timed, recordAfterAStall(timed, false)).isEqual()).isFalse();
  }

  @Test
  void shouldFindTheFirstEffectThatDiffers() {
    byte[] recording = record(RUN, NETWORK, 5);
    InputReplay.Result result = replay(SmallRuns.paced(12, 5, 0x7FFF), recording);
    assertThat(result.isEqual()).isFalse();
    assertThat(result.difference())
        .startsWith("at input 1, a start 0.000000 s after the first: wake for STEP");
  }

  @Test
  void shouldFindASingleBitThatDiffersInAFrame() {
    // Nearly all bytes are parameters, and no frame is refused here. One of four bytes in a row is
    // that of the exponent.
    byte[] recording = record(RUN, NetworkOptions.PERFECT, 5);
    int middle = recording.length / 2;
    assertThat(IntStream.range(middle, middle + Float.BYTES))
        .anyMatch(position -> !isEqualWithout(recording.clone(), position));
  }

  @Test
  void shouldCompareARecordingThatBreaksOffAsFarAsItGoes() {
    byte[] recording = record(RUN, NETWORK, 5);
    InputReplay.Result result = replay(RUN, Arrays.copyOf(recording, recording.length * 2 / 3));
    assertThat(result.difference()).isEmpty();
    assertThat(result.complete()).isFalse();
    assertThat(result.isEqual()).isFalse();
    assertThat(result.effects()).isPositive();
  }

  @Test
  void shouldRefuseWhatIsNoRecordingOfThisLearner() {
    assertThatThrownBy(() -> replay(RUN, new byte[64]))
        .hasMessageContaining("not a recording of a learner's inputs");
    byte[] recording = record(RUN, NETWORK, 1);
    byte[] later = recording.clone();
    later[3] = 5;
    assertThatThrownBy(() -> replay(RUN, later))
        .hasMessageContaining("has format 5, and this Starling reads formats 3 and 4");
    byte[] earlier = recording.clone();
    earlier[3] = 3;
    assertThat(replay(RUN, earlier)).isEqualTo(replay(RUN, recording));
    assertThatThrownBy(() -> replay(SmallRuns.paced(11, 6, 100), recording))
        .hasMessage(
            "the recording of learner 2 has 5 versions and 650 parameters, the run 6 and 650");
  }

  private static byte[] record(RunDescription run, NetworkOptions network, int seconds) {
    return record(run, VirtualOptions.DEFAULT.withNetwork(network), seconds);
  }

  private static byte[] recordAfterAStall(RunDescription run, boolean isRecorded) {
    long stalledNs = BowlCluster.SECOND / 2;
    return record(
        run,
        VirtualOptions.DEFAULT,
        1,
        (learner, recorder) -> {
          if (isRecorded) {
            recorder.onStall(stalledNs, 0);
          }
          learner.onStall(stalledNs);
        });
  }

  private static byte[] record(RunDescription run, VirtualOptions options, int seconds) {
    return record(run, options, seconds, (learner, recorder) -> {});
  }

  private static byte[] record(
      RunDescription run,
      VirtualOptions options,
      int seconds,
      BiConsumer<Learner, InputRecorder> afterStart) {
    RunAssembly assembly = RunAssembly.open(run);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workspace workspace = assembly.newWorkspace();
        VirtualCluster cluster =
            new VirtualCluster(
                run.learners(),
                run.seed(),
                run.clock().isPaced(),
                0,
                (id, incarnation) -> assembly.newLearner(id, incarnation, workspace),
                options)) {
      InputRecorder recorder =
          new InputRecorder(Channels.newChannel(bytes), cluster.learner(RECORDED), 0);
      cluster.record(RECORDED, recorder);
      cluster.start();
      afterStart.accept(cluster.learner(RECORDED), recorder);
      cluster.runUntil(seconds * BowlCluster.SECOND);
      cluster.stop();
      recorder.onEnd(cluster.learner(RECORDED));
    }
    return bytes.toByteArray();
  }

  private static InputReplay.Result replay(RunDescription run, byte[] recording) {
    RunAssembly assembly = RunAssembly.open(run);
    try (Workspace workspace = assembly.newWorkspace()) {
      return InputReplay.run(
          new ByteArrayInputStream(recording),
          (id, incarnation) -> assembly.newLearner(id, incarnation, workspace));
    }
  }

  private static boolean isEqualWithout(byte[] recording, int position) {
    recording[position] ^= 0x40;
    try {
      return replay(RUN, recording).isEqual();
    } catch (RuntimeException refused) {
      return false;
    }
  }

  /** Mixes with a weight that depends on all that the context shows. */
  public record Observant(AlgorithmContext context) implements GossipAlgorithm {
    @Override
    public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
      double loss = Double.isNaN(context.loss()) ? 0 : context.loss();
      float weight = (float) (1 / (2 + age + context.seconds() + loss));
      Kernels.scale(1 - weight, model);
      Kernels.axpy(weight, message, model);
    }
  }
}
