package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RateFormulaTest {

  @Test
  void shouldEvaluateAGossipRateForTheStatedOrDerivedLearnersAndStoreTheNumber() {
    RunConfig stated = load("gossip.rate=6 * H(n-1)", "run.learners=3");
    RunDescription derived = load("gossip.rate=n / 2", "run.learners=auto").describe();

    assertThat(stated.describe().gossip().rate()).isEqualTo(9);
    assertThat(stated.render()).contains("  rate = 9.0\n");
    assertThat(derived.gossip().rate()).isEqualTo(derived.learners() / 2.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"ln m", "2 *", "lambda", "1 / ln n", "-2 * n", "NaN", ""})
  void shouldRefuseAFormulaWithoutAValidValue(String formula) {
    assertThatThrownBy(() -> load("gossip.rate=" + formula, "run.learners=1"))
        .isInstanceOf(RunConfigException.class)
        .hasMessageStartingWith("gossip.rate");
  }

  private static RunConfig load(String rate, String learners) {
    return RunConfig.load(Optional.empty(), List.of("gossip.capacity=fixed", rate, learners));
  }
}
