package dev.starling.algorithm.robust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers after the formulas of aggregator.py, worked out apart from it. */
class RobustRulesTest {
  private static final float[] FOUR = {0.1f, 0.25f, 0.3f, 10};

  @ParameterizedTest
  @CsvSource({"trimmed:1, 0.216667", "median, 0.25", "krum:1, 0.25", "trimmed:2, 0.25"})
  void shouldLeaveOutOneThatIsFarOff(String rule, double expected) {
    assertThat(mix(rule, 0, FOUR)).isCloseTo(expected, within(1e-6));
  }

  @Test
  void shouldTakeTheMeanOfTheTwoInTheMiddle() {
    assertThat(mix("median", 0, 1, 3, 100)).isEqualTo(2);
  }

  @Test
  void shouldMoveByNoMoreThanTheFarthestHonestModel() {
    assertThat(mix("clipped", 0, 1, 1, 100)).isEqualTo(0.75);
    assertThat(mix("clipped:0", 0, 1, 1, 100)).isEqualTo(25.5);
  }

  @Test
  void shouldScoreByTheNearestModels() {
    List<ParameterVector> others = vectors(FOUR);
    try (ParameterVector own = ParameterVector.allocate(1)) {
      double[] scores = new Krum(1).scores(new ModelDistances(own, others));
      double[] expected = {0.0725, 0.0325, 0.025, 0.0425, 189.1525};
      assertThat(scores).containsExactly(expected, within(1e-4));
    } finally {
      others.forEach(ParameterVector::close);
    }
  }

  /** In one dimension it is the median, up to what smoothing does within 0.1 of it. */
  @Test
  void shouldFindThePointNearestToAll() {
    assertThat(mix("geometric-median", 0, 10, 20, 30, 1_000)).isCloseTo(20, within(0.5));
  }

  /** Source: numpy; the plain mean of eight has a variance of 1/8. */
  @Test
  void shouldKeepTheSpreadOfModelsThatBeganApart() {
    RandomStream random = RandomStream.named(1, "models", 0);
    List<ParameterVector> models = new ArrayList<>();
    for (int model = 0; model < 8; model++) {
      models.add(ParameterVector.allocate(20_000));
      for (int i = 0; i < 20_000; i++) {
        models.get(model).set(i, (float) random.nextGaussian());
      }
    }
    double[] eighths = new double[7];
    Arrays.fill(eighths, 1.0 / 8);
    RobustRule rule = RobustRules.parse("same-spread").orElseThrow();
    rule.mix(models.get(0), models.subList(1, 8), eighths);
    float[] mixed = models.get(0).toArray();
    assertThat(variance(mixed)).isCloseTo(1, within(0.02));

    // Models that are alike stay what they are.
    models.get(1).copyFrom(models.get(0));
    rule.mix(models.get(0), models.subList(1, 2), new double[] {0.5});
    assertThat(models.get(0).toArray()).containsExactly(mixed, within(1e-6f));
    models.forEach(ParameterVector::close);
  }

  private static double variance(float[] values) {
    double sum = 0;
    double squares = 0;
    for (float value : values) {
      sum += value;
      squares += (double) value * value;
    }
    return (squares - sum * sum / values.length) / values.length;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"clipped", "trimmed", "median", "krum", "geometric-median", "same-spread"})
  void shouldNotDependOnWhoSentWhat(String rule) {
    Float[] models = {0.4f, -1f, 3f, 2.5f, 0.7f, 9f};
    double first = mix(rule, 1, unboxed(models));
    RandomStream random = RandomStream.named(1, "order", 0);
    Collections.swap(Arrays.asList(models), random.nextInt(3), 3 + random.nextInt(3));
    assertThat(mix(rule, 1, unboxed(models))).isCloseTo(first, within(1e-6));
  }

  /** A weight of a millionth would still make 10 of it. */
  @Test
  void shouldNotFollowOneThatIsVeryFarOff() {
    assertThat(mix("geometric-median", 0, 1, 1e7f)).isCloseTo(1, within(0.01));
  }

  @ParameterizedTest
  @ValueSource(strings = {"clipped", "trimmed", "median", "krum", "geometric-median"})
  void shouldStayWhereTheOnlyOtherMayLie(String rule) {
    assertThat(mix(rule, 3, 100)).isEqualTo(3);
    assertThat(used(rule, 3, 100)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clipped:2", "trimmed:2", "krum:2"})
  void shouldStayWhereAllOthersMayLie(String rule) {
    assertThat(mix(rule, 3, 100, 100)).isEqualTo(3);
  }

  @Test
  void shouldTellWhichModelsItUsed() {
    assertThat(used("krum", 0, FOUR)).containsExactly(1);
    assertThat(used("trimmed", 0, FOUR)).containsExactly(0, 1, 2, 3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"clipped", "trimmed", "median", "krum", "geometric-median"})
  void shouldStayWhereNothingCame(String rule) {
    assertThat(mix(rule, 3)).isEqualTo(3);
  }

  @Test
  void shouldSayWhatThereIs() {
    assertThat(RobustRules.parse("mean")).isEmpty();
    assertThatThrownBy(() -> RobustRules.parse("mode"))
        .hasMessageContaining("choose mean, clipped");
    assertThatThrownBy(() -> RobustRules.parse("median:2")).hasMessageContaining("trimmed:2");
  }

  /** 1 to 5 have the mean 3 and the deviation √2. */
  @Test
  void shouldSendWhatLiesAmongOthers() {
    try (Attack little = Attacks.parse("alie:1.5", 1, 0);
        ParameterVector model = ParameterVector.allocate(1)) {
      for (int heard = 1; heard <= 5; heard++) {
        model.fill(heard);
        little.observe(0, new ParameterView().wrap(model, 0, 1));
      }
      little.alter(model);
      assertThat(model.get(0)).isCloseTo((float) (3 - 1.5 * Math.sqrt(2)), within(1e-5f));
    }
  }

  private static double mix(String rule, float own, float... others) {
    return mix(rule, new BitSet(), own, others);
  }

  private static int[] used(String rule, float own, float... others) {
    BitSet used = new BitSet();
    mix(rule, used, own, others);
    return used.stream().toArray();
  }

  private static double mix(String rule, BitSet used, float own, float... others) {
    List<ParameterVector> models = vectors(others);
    double[] weights = new double[others.length];
    Arrays.fill(weights, 1.0 / (others.length + 1));
    try (ParameterVector theta = ParameterVector.allocate(1)) {
      theta.fill(own);
      used.or(RobustRules.parse(rule).orElseThrow().mix(theta, models, weights));
      return theta.get(0);
    } finally {
      models.forEach(ParameterVector::close);
    }
  }

  private static List<ParameterVector> vectors(float... values) {
    ParameterVector[] vectors = new ParameterVector[values.length];
    for (int i = 0; i < values.length; i++) {
      vectors[i] = ParameterVector.allocate(1);
      vectors[i].fill(values[i]);
    }
    return List.of(vectors);
  }

  private static float[] unboxed(Float... values) {
    float[] plain = new float[values.length];
    for (int i = 0; i < plain.length; i++) {
      plain[i] = values[i];
    }
    return plain;
  }
}
