package dev.starling.algorithm.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.TestSettings;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.params.ParameterVector;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for all asynchronous algorithms. */
class AsyncAlgorithmsTest {
  private static final long SEED = 5;

  @ParameterizedTest
  @MethodSource("names")
  void shouldGoOnFromWhatWasSavedAsIfItHadNeverStopped(String name) {
    long before = ParameterVector.liveBytes();
    try (AsyncLab one = AsyncLab.ofRing(name, 0.1, SEED).rough(0.2, 20);
        AsyncLab other = AsyncLab.ofRing(name, 0.1, SEED).rough(0.2, 20)) {
      one.run(300, 2);
      other.run(300, 2);
      other.saveAndRestore();
      one.run(300, 2);
      other.run(300, 2);
      assertThat(other.values()).containsExactly(one.values());
    }
    assertThat(ParameterVector.liveBytes()).as("memory is given back").isEqualTo(before);
  }

  @Test
  void shouldRefuseGraphsOnWhichAnAlgorithmWouldNotDoWhatItIsFor() {
    AlgorithmSpec fresh = AlgorithmRegistry.get("fresh-gradient");
    AlgorithmSettings defaults = fresh.configure(Map.of());
    assertThatThrownBy(
            () -> fresh.requireFits(Topologies.parse("directed-ring", 9, SEED), defaults))
        .hasMessageContaining("or directed; ring");
    assertThatThrownBy(() -> fresh.requireFits(Topologies.parse("complete", 100, SEED), defaults))
        .hasMessageContaining("learner 0 has 99; exponential");
    assertThat(fresh.requireFits(Topologies.parse("complete", 1, SEED), defaults)).isSameAs(fresh);
  }

  @Test
  void shouldRefuseMomentumWithWhichLearnersDriftApart() {
    AlgorithmSpec noloco = AlgorithmRegistry.get("noloco");
    Topology complete = Topologies.parse("complete", 8, SEED);
    assertThat(noloco.requireFits(complete, noloco.configure(Map.of()))).isSameAs(noloco);
    AlgorithmSettings ofDiLoCo = TestSettings.of("noloco", 50, 0.7, 0.9);
    assertThatThrownBy(() -> noloco.requireFits(complete, ofDiLoCo))
        .hasMessageContaining("outer-lr is below 0.38");
    assertThatThrownBy(
            () -> noloco.requireFits(Topologies.parse("ring", 8, SEED), noloco.configure(Map.of())))
        .hasMessageContaining("the complete graph");
  }

  /** By it, learners with natural clocks know how far ahead of the others they may be. */
  @Test
  void shouldSayHowSeldomLearnersHearOfEachOther() {
    AlgorithmSpec swift = AlgorithmRegistry.get("swift");
    assertThat(swift.mixingPeriod(swift.configure(Map.of()))).isEqualTo(1);
    assertThat(
            swift.mixingPeriod(TestSettings.mixedBy(TestSettings.of("swift", 20, 1, 0, 1), "krum")))
        .isEqualTo(20);
  }

  /** What it has left out is not in θ, and learners are not to know its versions. */
  @Test
  void shouldTellOnlyOfModelsThatARobustRuleUsed() {
    AlgorithmSettings krum = TestSettings.mixedBy(TestSettings.of("swift", 1, 1, 0, 1), "krum");
    Topology complete = Topologies.parse("complete", 5, SEED);
    try (AsyncLab lab = new AsyncLab(krum, complete, new double[5], 0, SEED)) {
      lab.hand(1, 0, 0.1f, 0);
      lab.hand(2, 0, 0.25f, 0);
      lab.hand(3, 0, 0.3f, 0);
      lab.hand(4, 0, 10, 0);
      lab.update(0);
      assertThat(lab.values()[0]).isEqualTo(0.25);
      assertThat(lab.algorithms.get(0).nextMixed()).isEqualTo(2);
      assertThat(lab.algorithms.get(0).nextMixed()).isNegative();
    }
  }

  private static List<String> names() {
    return AlgorithmRegistry.names(Timing.ASYNCHRONOUS);
  }
}
