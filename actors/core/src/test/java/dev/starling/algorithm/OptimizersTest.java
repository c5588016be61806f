package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.StateBuffer;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.OptimizerSettings.Rule;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.params.AdamKernel;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each rule of stepping against numbers by hand, and what all of them promise. */
class OptimizersTest {
  private static final long SEED = 8;

  /** More than one block, and no whole number of them. */
  private static final int PARAMETERS = 1_300;

  @Test
  void shouldStepDownTheGradientWithPlainSgd() {
    try (Optimizer sgd = optimizer(Rule.SGD, 0, 0.25, 1);
        ParameterVector theta = filled(1, 4);
        ParameterVector gradient = filled(1, 1)) {
      sgd.step(theta, gradient, 0.5);
      assertThat(theta.get(0)).as("(1 − 0.5·0.25)·4 − 0.5·1").isEqualTo(3);
    }
  }

  @Test
  void shouldKeepGoingWithMomentum() {
    try (Optimizer momentum = optimizer(Rule.MOMENTUM, 0.5, 0.25, 1);
        ParameterVector theta = filled(1, 4);
        ParameterVector gradient = filled(1, 1)) {
      momentum.step(theta, gradient, 0.5);
      assertThat(theta.get(0)).as("v = 1 + 0.25·4 = 2, θ = 4 − 0.5·2").isEqualTo(3);
      momentum.step(theta, gradient, 0.5);
      assertThat(theta.get(0)).as("v = 0.5·2 + 1 + 0.25·3").isEqualTo(3 - 0.5f * 2.75f);
    }
  }

  @Test
  void shouldStepAsAlgorithm1OfKingmaAndBa() {
    try (Optimizer adam = optimizer(Rule.ADAM, 0.9, 0, 1);
        ParameterVector theta = filled(1, 1);
        ParameterVector gradient = filled(1, 0.5f)) {
      adam.step(theta, gradient, 0.1);
      // m = 0.05, m̂ = 0.5, v = 0.00025, v̂ = 0.25: a whole step against the sign of the gradient.
      assertThat(theta.get(0)).isCloseTo(0.9f, within(1e-6f));
      gradient.fill(-0.25f);
      adam.step(theta, gradient, 0.1);
      // m = 0.02, m̂ = 0.02/0.19; v = 0.00031225, v̂ = v/0.001999; 0.1·0.105263/0.395225 =
      // 0.026634.
      assertThat(theta.get(0)).isCloseTo(0.873366f, within(1e-6f));
    }
  }

  @Test
  void shouldDecayWeightsBesideTheStepOfAdam() {
    try (Optimizer adam = optimizer(Rule.ADAM, 0.9, 0.5, 1);
        ParameterVector theta = filled(1, 1);
        ParameterVector gradient = filled(1, 1e-3f)) {
      adam.step(theta, gradient, 0.1);
      assertThat(theta.get(0)).as("(1 − 0.1·0.5)·1 − 0.1").isCloseTo(0.85f, within(1e-5f));
    }
  }

  @Test
  void shouldNotMoveWithAdamWhereThereIsNoGradient() {
    try (Optimizer adam = optimizer(Rule.ADAM, 0.9, 0, 3);
        ParameterVector theta = filled(3, 2);
        ParameterVector gradient = filled(3, 0)) {
      gradient.set(1, 1e-6f);
      adam.step(theta, gradient, 0.1);
      assertThat(theta.get(0)).isEqualTo(2);
      assertThat(theta.get(1)).as("ε is a hundredth of √v̂").isCloseTo(1.901f, within(1e-4f));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SGD", "MOMENTUM", "ADAM"})
  void shouldGoOnAfterARestoreAsIfNothingHadBeen(Rule rule) {
    try (Optimizer straight = optimizer(rule, 0.01, PARAMETERS);
        Optimizer restored = optimizer(rule, 0.01, PARAMETERS);
        ParameterVector theta = filled(PARAMETERS, 1);
        ParameterVector other = filled(PARAMETERS, 0)) {
      steps(straight, theta, 0, 20);
      StateBuffer state = new StateBuffer();
      straight.save(state);
      restored.restore(state.rewind());
      other.copyFrom(theta);
      steps(straight, theta, 20, 40);
      steps(restored, other, 20, 40);
      assertThat(other.toArray()).as("seed %d", SEED).isEqualTo(theta.toArray());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SGD", "MOMENTUM", "ADAM"})
  void shouldForgetAllWhenItsModelIsGone(Rule rule) {
    try (Optimizer used = optimizer(rule, 0, PARAMETERS);
        Optimizer fresh = optimizer(rule, 0, PARAMETERS);
        ParameterVector theta = filled(PARAMETERS, 1);
        ParameterVector other = filled(PARAMETERS, 1)) {
      steps(used, theta, 0, 20);
      used.reset();
      theta.fill(1);
      steps(used, theta, 20, 25);
      steps(fresh, other, 20, 25);
      assertThat(theta.toArray()).as("seed %d", SEED).isEqualTo(other.toArray());
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"MOMENTUM", "ADAM"})
  void shouldHoldNoSubnormalMomentAfterTheGradientHasVanished(Rule rule) {
    try (Optimizer optimizer = optimizer(rule, 0, 1);
        ParameterVector theta = filled(1, 1);
        ParameterVector gradient = filled(1, 1e-3f)) {
      optimizer.step(theta, gradient, 0.1);
      gradient.fill(0);
      // Unflushed, the first moment is subnormal after 800 steps, and the second after 67,000.
      for (int step = 1; step < 70_000; step++) {
        optimizer.step(theta, gradient, 0.1);
        if (step % 100 == 0) {
          assertThat(moments(optimizer, rule))
              .as("after step %d", step)
              .allMatch(moment -> moment == 0 || moment >= Float.MIN_NORMAL);
        }
      }
    }
  }

  @Test
  void shouldGiveTheBitsOfAnAdamThatNeverFlushes() {
    AdamKernel unflushed = new AdamKernel(0.9, 0.999, PARAMETERS);
    RandomStream random = RandomStream.named(SEED, "gradient", 0);
    try (Optimizer adam = optimizer(Rule.ADAM, 8, PARAMETERS);
        ParameterVector theta = filled(PARAMETERS, 0.1f);
        ParameterVector expected = filled(PARAMETERS, 0.1f);
        ParameterVector mean = filled(PARAMETERS, 0);
        ParameterVector square = filled(PARAMETERS, 0);
        ParameterVector gradient = filled(PARAMETERS, 0)) {
      double zerosInMean = 1;
      double zerosInSquare = 1;
      for (int step = 0; step < 2_000; step++) {
        for (int i = 0; i < PARAMETERS; i++) {
          // Parameter i has a gradient in every (i + 1)-th step, of a size from 1 to 2⁻³⁹.
          gradient.set(
              i, step % (i + 1) == 0 ? Math.scalb((float) random.nextGaussian(), -(i % 40)) : 0);
        }
        adam.step(theta, gradient, 0.001);
        zerosInMean *= 0.9;
        zerosInSquare *= 0.999;
        unflushed.step(
            expected,
            gradient,
            mean,
            square,
            (float) (1 - 0.001 * 8),
            (float) (0.001 / (1 - zerosInMean)),
            (float) (1 / Math.sqrt(1 - zerosInSquare)),
            1e-8f);
      }
      assertThat(theta.toArray()).as("seed %d", SEED).isEqualTo(expected.toArray());
    }
  }

  @Test
  void shouldSaveNothingForSgdAndOnlyTheVelocityForMomentum() {
    // Checkpoints are read by these lengths: saved ones must go on fitting.
    assertThat(savedBytes(Rule.SGD)).isZero();
    assertThat(savedBytes(Rule.MOMENTUM)).isEqualTo(4 * PARAMETERS);
    assertThat(savedBytes(Rule.ADAM)).isEqualTo(2 * 8 + 2 * 4 * PARAMETERS);
  }

  @Test
  void shouldRefuseAMomentumThatTheRuleHasNotGot() {
    assertThatThrownBy(() -> optimizer(Rule.SGD, 0.9, 0, 1)).hasMessageContaining("SGD");
    assertThatThrownBy(() -> optimizer(Rule.MOMENTUM, 0, 0, 1)).hasMessageContaining("MOMENTUM");
  }

  private static int savedBytes(Rule rule) {
    try (Optimizer optimizer = optimizer(rule, 0, PARAMETERS)) {
      StateBuffer state = new StateBuffer();
      optimizer.save(state);
      return state.rewind().remaining();
    }
  }

  /** Returns the moments of an optimizer of one parameter, with which its state ends. */
  private static List<Float> moments(Optimizer optimizer, Rule rule) {
    StateBuffer state = new StateBuffer();
    optimizer.save(state);
    state.rewind();
    if (rule == Rule.ADAM) {
      state.getDouble();
      state.getDouble();
    }
    try (ParameterVector moments = ParameterVector.allocate(rule == Rule.ADAM ? 2 : 1)) {
      state.getParameters(moments);
      return List.of(moments.get(0), moments.get(moments.length() - 1));
    }
  }

  /** Gradients that the number of the step decides. */
  private static void steps(Optimizer optimizer, ParameterVector theta, int from, int to) {
    try (ParameterVector gradient = ParameterVector.allocate(theta.length())) {
      for (int step = from; step < to; step++) {
        RandomStream random = RandomStream.named(SEED, "gradient", step);
        for (int i = 0; i < theta.length(); i++) {
          gradient.set(i, theta.get(i) + (float) random.nextGaussian());
        }
        optimizer.step(theta, gradient, 0.1);
      }
    }
  }

  private static Optimizer optimizer(Rule rule, double weightDecay, int parameters) {
    return optimizer(rule, rule == Rule.SGD ? 0 : 0.9, weightDecay, parameters);
  }

  private static Optimizer optimizer(
      Rule rule, double momentum, double weightDecay, int parameters) {
    return new OptimizerSettings(rule, StepSchedule.constant(1), momentum, weightDecay)
        .create(parameters);
  }

  private static ParameterVector filled(int length, float value) {
    ParameterVector vector = ParameterVector.allocate(length);
    vector.fill(value);
    return vector;
  }
}
