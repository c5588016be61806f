package dev.starling.ops.bench.lan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.ops.bench.comparison.Contender;
import dev.starling.sim.trial.SpeedUp;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;

class ScalingBenchmarkTest {
  @Test
  void shouldShareTheRunsOfTheOneLearnerWithinASeed() {
    List<String> runs = new ArrayList<>();
    ScalingContender.Trainer learner =
        (seed, seconds) -> {
          runs.add(seed + ": " + seconds);
          return 4 / seconds;
        };
    IntFunction<SpeedUp> baselines = ScalingBenchmark.baselines(learner, 8);
    Contender fast = new ScalingContender("fast", (seed, seconds) -> 0.25, baselines);
    Contender slow = new ScalingContender("slow", (seed, seconds) -> 1, baselines);

    assertThat(fast.measure(8)).isEqualTo(2);
    assertThat(slow.measure(8)).isEqualTo(0.5);
    assertThat(fast.measure(8)).isEqualTo(2);
    assertThat(runs).containsExactly("1: 8.0", "1: 16.0", "1: 4.0", "2: 8.0", "2: 16.0");
    assertThat(slow.note()).endsWith("loss 1.0000 in 8 s, for which one learner needs 4 s");
  }

  @Test
  void shouldTuneTheRateTheBatchSizeAndThePeriodWithoutRepeatingARun() {
    List<Tuning> tried = new ArrayList<>();
    ToDoubleFunction<Tuning> loss =
        point -> {
          tried.add(point);
          return Math.abs(point.learningRate() - 0.002)
              + Math.abs(point.batch() - 512)
              + Math.abs(point.period() - 16);
        };

    assertThat(Tuning.START_WITH_PERIOD.search(loss)).isEqualTo(new Tuning(0.002, 512, 16));
    assertThat(tried).doesNotHaveDuplicates();
  }

  @Test
  void shouldTuneOnceOnASeedOfItsOwn() {
    List<Integer> seeds = new ArrayList<>();
    TunedTrainer trainer =
        new TunedTrainer(
            "any",
            Tuning.START,
            (point, seed, seconds) -> {
              seeds.add(seed);
              return Math.abs(point.batch() - 256);
            });

    assertThat(trainer.loss(1, 8)).isZero();
    assertThat(trainer.loss(2, 16)).isZero();

    assertThat(seeds).containsExactly(0, 0, 0, 0, 0, 0, 1, 2);
    assertThat(trainer.note()).isEqualTo("learning rate 0.008, batch size 256");
  }

  @Test
  void shouldLowerALearningRateThatDiverges() {
    Tuning best = Tuning.START.search(point -> point.learningRate() > 0.001 ? Double.NaN : 1);

    assertThat(best.learningRate()).isEqualTo(0.001);
  }

  @Test
  void shouldPinOnlyToAllowedCores() {
    assertThat(Cores.parse("\t3,8-11", 5).pin(0, 1)).containsExactly("taskset", "-c", "3,8");
  }

  @Test
  void shouldRefuseAQuotaOfOneCore() {
    assertThatThrownBy(() -> ScalingBenchmark.require(Cores.parse("0-7", 1)))
        .hasMessageContaining("needs two cores")
        .hasMessageContaining("only one core");
  }

  @Test
  void shouldReadTheWorstLossUnlessTheRunOverran() throws IOException {
    String summary = "{\"run\": {\"seconds\": 12.1}, \"loss\": {\"min\": 0.2, \"max\": 0.3}}";

    assertThat(StarlingScalingRuns.worstLoss(summary, 12)).isEqualTo(0.3);
    assertThatThrownBy(() -> StarlingScalingRuns.worstLoss(summary, 10))
        .hasMessageContaining("took 12.1 s");
  }
}
