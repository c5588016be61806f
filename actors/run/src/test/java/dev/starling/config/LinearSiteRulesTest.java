package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinearSiteRulesTest {
  private static final int COLUMNS = 9;

  private static RunConfig load(String settings, long rows, boolean hasStartModel) {
    Map<String, String> keys =
        Stream.of(("run.model=" + settings).split(" "))
            .map(each -> each.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    return SiteConfig.load(keys, 4, rows, COLUMNS, hasStartModel);
  }

  private static String steps(RunConfig config) {
    return Stream.of("run.updates", "steps.optimizer", "steps.size", "steps.weight-decay")
        .map(config::text)
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "logistic, 500, 1000 momentum 0.4 0.002",
    "softmax, 500, 1000 momentum 0.2 0.002",
    "linear, 500, 1000 momentum 0.1 0.002",
    "logistic, 20000, 2000 momentum 0.4 0.00005",
    "logistic, 100000, 3000 momentum 0.4 0.00001",
    "logistic steps.size=0.1, 500, 1000 momentum 0.1 0.002",
    "logistic, 0, 1000 momentum 0.4 0",
    "linear, 0, 1000 momentum 0.1 0",
    "logistic run.updates=70, 20000, 70 momentum 0.4 0.00005",
    "logistic steps.momentum=0.99, 500, 1000 momentum 0.04 0.002"
  })
  void shouldDeriveTheStepsFromTheModelTheColumnsAndTheRows(
      String settings, long rows, String expected) {
    assertThat(steps(load(settings, rows, false))).isEqualTo(expected);
  }

  /** The values are those of release 0.6. */
  @ParameterizedTest
  @CsvSource({
    "logistic steps.optimizer=sgd, 1000 sgd 0.03 0.002",
    "logistic steps.optimizer=adam, 1000 adam 0.01 0.1",
    "linear steps.optimizer=sgd, 1000 sgd 0.03 0.002",
    "linear algorithm.name=anchored-gossip, 1000 sgd 0.03 0.002",
    "logistic steps.schedule=constant, 1000 sgd 0.03 0.002",
    "logistic run.patience=3, 1000 sgd 0.03 0.002",
    "logistic run.until=accuracy:0.9, 1000 sgd 0.03 0.002",
    "mlp:8, 1000 sgd 0.03 0.012"
  })
  void shouldKeepTheGeneralDefaultsWhereLongStepsDoNotSuit(String settings, String expected) {
    assertThat(steps(load(settings, 500, false))).isEqualTo(expected);
  }

  @Test
  void shouldContinueAStartModelWithShortSteps() {
    assertThat(steps(load("logistic", 500, true))).isEqualTo("1000 sgd 0.03 0.002");
  }

  /** The defaults are those of release 0.6. */
  @ParameterizedTest
  @CsvSource({
    "logistic, 200 sgd 0.5 0, 0.2",
    "linear, 200 sgd 0.2 0, 0.07",
    "logistic steps.size=0.25, 200 sgd 0.25 0, 0.1"
  })
  void shouldLeaveDpSgdItsLengthAndItsSteps(String model, String expected, String noise) {
    RunConfig config = load(model + " privacy.epsilon=1 privacy.delta=1e-4", 100_000, false);

    assertThat(steps(config)).isEqualTo(expected);
    assertThat(config.text("privacy.parameter-noise")).isEqualTo(noise);
    assertThat(config.text("privacy.sampling-rate")).isEqualTo("0.081");
  }
}
