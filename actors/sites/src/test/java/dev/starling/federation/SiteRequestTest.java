package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.config.RunConfigException;
import dev.starling.policy.RunKeys;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SiteRequestTest {
  private static final List<String> SETTINGS =
      List.of(
          "run.updates=50",
          "run.seconds=30",
          "run.patience=3",
          "run.seed=7",
          "run.model=mlp:8",
          "steps.tau=2",
          "steps.batch=16",
          "steps.optimizer=adam",
          "steps.optimizer=momentum",
          "steps.size=0.05",
          "steps.size=auto",
          "steps.weight-decay=0.01",
          "clock.kind=natural",
          "clock.update-rate=5",
          "algorithm.name=anchored-gossip",
          "gossip.staleness-target=2",
          "data.without=id");

  private static SiteRequest request(Map<String, String> settings, int rows) {
    return SiteRequest.of(
            "id",
            settings,
            List.of(
                new SiteRequest.Participant("a", "h:1", rows),
                new SiteRequest.Participant("b", "h:2", 3 * rows)))
        .withDefaults(Map.of("run.model", "logistic"));
  }

  private static RunDescription describe(SiteRequest request) {
    return request.describe(RunKeys.admit(request.keys()));
  }

  @Test
  void shouldKeepTheLastModelOfAStoredRunThatStopsEarly() {
    SiteRequest resolved = request(Map.of("run.patience", "3"), 1000).resolved();
    Map<String, String> stored = new TreeMap<>(resolved.defaults());
    stored.remove("run.keep-best");

    assertThat(describe(resolved).limits().keepsBest()).isTrue();
    assertThat(describe(resolved.withDefaults(stored)).limits().keepsBest()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldDescribeTheSameRunOnceItsDefaultsAreResolved(boolean isPrivate) {
    long seed = 51;
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    int compared = 0;
    for (int i = 0; i < 60; i++) {
      Map<String, String> settings = new TreeMap<>(Map.of("data.target", "ill"));
      if (isPrivate) {
        settings.put("privacy.epsilon", i % 2 == 0 ? "1" : "4");
      }
      for (int keys = random.nextInt(4); keys > 0; keys--) {
        String[] setting = SETTINGS.get(random.nextInt(SETTINGS.size())).split("=", 2);
        settings.put(setting[0], setting[1]);
      }
      SiteRequest request = request(settings, random.nextInt(20, 20_000));
      RunDescription unresolved;
      try {
        unresolved = describe(request);
      } catch (RunConfigException contradictory) {
        assertThatThrownBy(request::resolved).hasMessage(contradictory.getMessage());
        continue;
      }
      assertThat(describe(request.resolved())).as(settings.toString()).isEqualTo(unresolved);
      compared++;
    }
    assertThat(compared).isGreaterThan(30);
  }

  @Test
  void shouldPreferTheUsersKeysToTheSubmittersDefaultsAndThoseToTheBuilds() {
    SiteRequest request =
        request(Map.of("run.updates", "50", "steps.size", "auto"), 100)
            .withDefaults(Map.of("run.updates", "7", "steps.size", "0.125", "steps.batch", "11"));

    RunDescription run = describe(request);

    assertThat(run.stepsPerLearner()).isEqualTo(50);
    assertThat(run.steps().optimizer().schedule().initialRate()).isEqualTo(0.125);
    assertThat(run.steps().batch()).isEqualTo(11);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "1"})
  void shouldHaveTheSameOutlineWhateverTheSitesRows(String epsilon) {
    Map<String, String> settings = Map.of("privacy.epsilon", epsilon);
    SiteRequest small = request(settings, 50).withSchema("a merged schema").resolved();
    SiteRequest large = request(settings, 50_000).withSchema("another").resolved();

    assertThat(small.sites()).isNotEqualTo(large.sites());
    assertThat(small.outline()).usingRecursiveComparison().isEqualTo(large.outline());
    assertThat(small.declaring("declared").outline().schema()).isEqualTo("declared");
    assertThat(small.startingFrom(new float[] {1}).outline().start()).isEmpty();
  }
}
