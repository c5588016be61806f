package dev.starling.ops.sites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.site.Answer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SiteGroupTest {
  private static Answer trainsWith(String... peers) {
    return new Answer.Holdings(40, "", 0, 0, List.of(peers), 2, true, false);
  }

  @Test
  void shouldExpelASiteThatAllOthersExcludeWhateverItAnswers() {
    Map<String, Answer> answers = Map.of("a", trainsWith("b"), "b", trainsWith("a"));

    assertThat(SiteGroup.expelled(Set.of("a", "b", "c"), answers)).contains("c");
  }

  @Test
  void shouldExpelNoSiteThatAnotherAcceptsOrOnOneSitesWord() {
    Map<String, Answer> answers =
        Map.of("a", trainsWith("b"), "b", trainsWith("*"), "c", trainsWith("*"));

    assertThat(SiteGroup.expelled(Set.of("a", "b", "c"), answers)).isEmpty();
    assertThat(SiteGroup.expelled(Set.of("a", "c"), answers)).isEmpty();
  }
}
