package dev.starling.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RunKeysTest {
  @Test
  void shouldNotAllowTheSeedOfTheData() {
    assertThat(RunKeys.allowed()).doesNotContain("data.seed");
  }

  @Test
  void shouldIgnoreTheVersionsOfOlderSubmitters() {
    assertThat(RunKeys.admit(Map.of("run.behaviour", "6", "data.reading", "5"))).isEmpty();
    assertThat(RunKeys.admit(Map.of("run.behaviour", "5", "data.reading", "4"))).isEmpty();
  }
}
