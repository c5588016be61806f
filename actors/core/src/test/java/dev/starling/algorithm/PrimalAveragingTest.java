package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.params.ParameterVector;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The numbers follow from the class's equations, with n = 4, H = 32, ν = ½ and a large t. */
class PrimalAveragingTest {
  /** More than one block of the kernel. */
  private static final int LENGTH = 5000;

  private static final int LAST = LENGTH - 1;
  private static final int STATISTIC = 7;
  private static final float FROZEN = 0.123f;

  private final ParameterVector y = ParameterVector.allocate(LENGTH);
  private final PrimalAveraging primal =
      new PrimalAveraging(AlgorithmSettings.GOSSIP, LENGTH, 0, new int[] {STATISTIC});

  @BeforeEach
  void warmUp() {
    y.fill(0);
    y.set(0, FROZEN);
    y.set(STATISTIC, 1);
    primal.resetTo(y);
    primal.endBlock(y, 0, 4, 1);
    step(1000);
    primal.endBlock(y, 1000, 4, 1);
  }

  private void step(int times) {
    for (int step = 0; step < times; step++) {
      primal.countStep();
    }
  }

  @AfterEach
  void close() {
    primal.close();
    y.close();
  }

  @Test
  void shouldMoveTheGossipedModelByTheGainTimesAStepOfOneLearner() {
    primal.beginStep(y).set(LAST, (float) primal.beginUpdate(1, 0, 0));
    step(8);
    primal.endBlock(y, 1008, 4, 1);

    assertThat(y.get(LAST)).isEqualTo(4);
    assertThat(primal.model(y).get(LAST)).isEqualTo(4f * 8 / 128);
    assertThat(primal.beginStep(y).get(LAST)).isCloseTo(0.25f + 3.75f / 8, within(1e-6f));
    assertThat(primal.model(y).get(0)).isEqualTo(FROZEN);
  }

  @Test
  void shouldLowerTheGainWithTheLiveLearnersAndWithTheSchedule() {
    primal.endBlock(y, 1008, 2, 1);
    assertThat(primal.lagSteps()).isEqualTo(2 * 32);

    primal.endBlock(y, 1016, 4, 0);
    assertThat(primal.lagSteps()).isEqualTo(32);
  }

  @Test
  void shouldKeepTheGainWithinItsLimit() {
    try (Averaging limited = withMaxGain(3)) {
      limited.resetTo(y);
      for (int step = 0; step < 1000; step++) {
        limited.countStep();
      }
      limited.endBlock(y, 1000, 4, 1);

      assertThat(limited.lagUpdates(1)).isEqualTo(3 * 32);
    }
  }

  @Test
  void shouldTrainAndEvaluateTheGossipedModelItselfWithoutAGain() {
    Averaging plain = withMaxGain(1);

    assertThat(plain.beginStep(y)).isSameAs(y);
    assertThat(plain.model(y)).isSameAs(y);
    assertThat(plain.beginUpdate(1, 0, 0)).isOne();
    assertThat(plain.assumesIid()).isTrue();
    assertThat(plain.moveWeight(0.5, 4)).isEqualTo(0.5 / 16);
  }

  private static Averaging withMaxGain(int gain) {
    List<AlgorithmSettings.Value> values = List.of(new AlgorithmSettings.Value("max-gain", gain));
    AlgorithmSettings settings =
        new AlgorithmSettings(
            "primal-gossip", AlgorithmSettings.Timing.GOSSIP, values, "mean", "none", "");
    return PrimalAveraging.of(settings, LENGTH, 0, new int[0]);
  }

  @Test
  void shouldWarmUpAgainAfterTheModelWasReplaced() {
    primal.resetTo(y);
    primal.endBlock(y, 2000, 4, 1);

    assertThat(primal.localWeight()).isEqualTo(0.5);
    assertThat(primal.countStep()).isTrue();
  }

  @Test
  void shouldKeepAVariancePositiveThatBothTrainingAndMixingLowered() {
    primal.beginStep(y).set(STATISTIC, 0.2f);
    y.set(STATISTIC, 0.3f);
    primal.endBlock(y, 1008, 4, 1);

    assertThat(new float[] {y.get(STATISTIC), primal.model(y).get(STATISTIC)}).containsOnly(0.2f);
  }

  @Test
  void shouldKeepTheAverageAndTheGainAfterAReturnFromACheckpoint() {
    primal.beginStep(y).set(LAST, 100);
    y.set(LAST, 2);
    primal.discardBlock();
    // One block makes up for a quarter of the 256 missed steps.
    primal.endBlock(y, 1256, 4, 1);

    assertThat(y.get(LAST)).isEqualTo(2);
    assertThat(primal.model(y).get(LAST)).isEqualTo(2f * 64 / 128);
  }

  @Test
  void shouldAdvanceEvenlyIfEqualPeersAreHeardOfRarely() {
    try (PrimalAveraging rule = new PrimalAveraging(AlgorithmSettings.GOSSIP, 1, 0, new int[0]);
        ParameterVector y = ParameterVector.allocate(1)) {
      rule.resetTo(y);
      for (int steps = 1; steps <= 960; steps++) {
        rule.countStep();
        if (steps % 8 == 0) {
          float before = rule.model(y).get(0);
          y.set(0, before + 1);
          int ofPeers = steps - steps % 96;
          rule.endBlock(y, (steps + 2.0 * ofPeers) / 3, 3, 1);
          if (steps > 480) {
            // A block of 8 steps, with L = 3 × 32.
            assertThat(rule.model(y).get(0) - before).isCloseTo(8f / 96, within(0.01f));
          }
        }
      }
    }
  }
}
