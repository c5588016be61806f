package dev.starling.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class RunKeysTest {
  @Test
  void shouldNotAllowTheSeedOfTheData() {
    assertThat(RunKeys.allowed()).doesNotContain("data.seed");
  }

  @Test
  void shouldOpenAStoredRequestWithTheDefaultsOfAnotherRelease() {
    Map<String, String> keys =
        Map.of("run.behaviour", "6", "gossip.max-staleness", "0", "run.seed", "3");

    assertThat(RunKeys.ofStored(keys)).isEqualTo(Map.of("run.seed", "3"));
    assertThatThrownBy(() -> RunKeys.admit(keys)).hasMessageContaining("may not set");
  }
}
