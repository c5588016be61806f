package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.run.NodeCapacity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LearnerRulesTest {
  private static final long AMPLE_BYTES = 1L << 40;

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 8})
  void shouldGiveEachCoreALearner(int cores) {
    RunConfig config = load().on(() -> cluster(cores));

    assertThat(config.describe()).isEqualTo(load("run.learners=" + cores).describe());
    assertThat(config.describe().gossip().algorithm().isPrimal()).isTrue();
    assertThat(config.announced()).isEmpty();
  }

  @Test
  void shouldTrainWithoutGossipOnOneCore() {
    assertThat(load().on(() -> cluster(1)).describe()).isEqualTo(load("run.learners=1").describe());
  }

  @Test
  void shouldAddUpTheLanesOfUnequalNodes() {
    assertThat(learners(cluster(1, 4, 2))).isEqualTo(7);
  }

  @Test
  void shouldSayWhenTheRowsLeaveCoresUnused() {
    assertThat(load().on(() -> cluster(32)).announced())
        .extracting(DerivedValue::toString)
        .containsExactly(
            "run.learners = 8: each should have 2,500 of the 21,000 training rows, so the run uses 8 of 32 cores");
  }

  @Test
  void shouldFitTheShareOfTheNodeWithTheLeastMemory() {
    // A million parameters take about 30 MB per learner.
    Hardware hardware =
        new Hardware(
            List.of(new NodeCapacity(4, AMPLE_BYTES), new NodeCapacity(4, 165_000_000)), true);

    assertThat(load("run.model=mlp:1000,1000").on(() -> hardware).announced())
        .extracting(DerivedValue::toString)
        .containsExactly(
            "run.learners = 4: more would take over half of a node's memory, so the run uses 4 of 8 cores");
  }

  @Test
  void shouldKeepALearnerForAJoinerOnlyInALongTimedRunOnACluster() {
    assertThat(learners(cluster(1, 1), "run.updates=0", "run.seconds=30")).isEqualTo(3);
    assertThat(learners(cluster(1, 1), "run.updates=0", "run.seconds=29")).isEqualTo(2);
    assertThat(learners(cluster(1, 1), "run.updates=500", "run.seconds=30")).isEqualTo(2);
    assertThat(learners(Hardware.ofThisMachine(2), "run.updates=0", "run.seconds=30")).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.learners=16",
        "churn.events=1s crash 15",
        "record.learner=15",
        "run.topology=ring",
        "data.split=sorted",
        "data.source=synthetic:sine?samples=1000",
        "clock.kind=paced",
        "algorithm.name=anchored-gossip"
      })
  void shouldNotAskForTheHardwareOfOtherRuns(String key) {
    RunConfig config =
        load(key)
            .on(() -> {
              throw new AssertionError("asked for the hardware");
            });

    assertThat(config.describe().learners()).isEqualTo(16);
  }

  @Test
  void shouldIgnoreTheHostUntilItIsGivenNodes() {
    assertThat(load().describe().learners()).isEqualTo(16);
    assertThat(learners(cluster())).isEqualTo(16);
  }

  @Test
  void shouldLeaveAModelThatDoesNotFitTheDataToTheRunsOwnCheck() {
    assertThat(learners(cluster(2), "run.model=softmax")).isEqualTo(16);
  }

  @Test
  void shouldKeepTheStoredNumberOnOtherHardware(@TempDir Path folder) throws IOException {
    Path stored =
        Files.writeString(folder.resolve("stored.conf"), load().on(() -> cluster(3)).render());

    RunConfig again = RunConfig.load(Optional.of(stored), List.of()).on(() -> cluster(8));

    assertThat(again.describe().learners()).isEqualTo(3);
  }

  private static int learners(Hardware hardware, String... keys) {
    return load(keys).on(() -> hardware).describe().learners();
  }

  private static Hardware cluster(int... lanes) {
    return new Hardware(
        IntStream.of(lanes).mapToObj(each -> new NodeCapacity(each, AMPLE_BYTES)).toList(), true);
  }

  private static RunConfig load(String... keys) {
    List<String> all =
        new ArrayList<>(List.of("data.source=synthetic:sine?samples=21000", "data.split=iid"));
    all.addAll(List.of(keys));
    return RunConfig.load(Optional.empty(), all);
  }
}
