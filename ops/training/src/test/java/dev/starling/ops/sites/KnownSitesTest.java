package dev.starling.ops.sites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.SiteFault;
import dev.starling.site.Answer;
import dev.starling.site.Answer.KnownSite;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KnownSitesTest {
  private static final Answer STATUS = new Answer.Status("", 0, Map.of(), List.of(), List.of());
  private static final Answer SILENCE =
      new Answer.Failure(new SiteFault(SiteFault.UNREACHABLE, "no answer"));
  private static final KnownSite FIRST = new KnownSite("b", "first:1", true);
  private static final KnownSite SECOND = new KnownSite("b", "second:1", true);

  @Test
  void shouldPreferTheAddressAtWhichASiteAnswersToOneThatAnotherSiteLists() {
    assertThat(
            KnownSites.withoutWrongAddresses(
                List.of(FIRST, SECOND), Map.of("first:1", STATUS, "second:1", SILENCE)))
        .containsExactly(FIRST);
  }

  @Test
  void shouldKeepTwoSitesThatAnswerUnderOneName() {
    assertThat(
            KnownSites.withoutWrongAddresses(
                List.of(FIRST, SECOND), Map.of("first:1", STATUS, "second:1", STATUS)))
        .containsExactly(FIRST, SECOND);
  }

  @Test
  void shouldKeepASilentSiteAtTheAddressWhereOthersReachIt() {
    KnownSite before = new KnownSite("b", "old:1", false);
    KnownSite away = new KnownSite("c", "away:1", false);

    assertThat(
            KnownSites.withoutWrongAddresses(
                List.of(before, FIRST, away), Map.of("first:1", SILENCE)))
        .containsExactly(FIRST, away);
  }
}
