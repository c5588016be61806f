package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.Participation;
import dev.starling.federation.SiteProgress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModelChoiceTest {
  private final Map<String, Answer.Outcome> outcomes = new TreeMap<>();

  private static List<String> names(String letters) {
    return letters.chars().mapToObj(Character::toString).toList();
  }

  /** Lets each sender answer with a mean of the given sites, which it also lists as taking part. */
  private void answer(String senders, float value, String sites) {
    FinalMix mean = new FinalMix(new float[] {value, 0, 0}, names(sites), "", false);
    List<Participation> view =
        names(sites).stream()
            .map(site -> new Participation(site, SiteProgress.NONE, List.of(), 0))
            .toList();
    names(senders).forEach(site -> outcomes.put(site, Misbehaviour.outcome(site, mean, view)));
  }

  private void alter(String site, String regex, String replacement) {
    String json = new String(SiteCodec.write(outcomes.get(site)), StandardCharsets.UTF_8);
    outcomes.put(
        site,
        SiteCodec.read(
            json.replaceFirst(regex, replacement).getBytes(StandardCharsets.UTF_8),
            Answer.Outcome.class));
  }

  private ModelChoice choice() {
    Map<String, List<Participation>> views = new TreeMap<>();
    outcomes.forEach((site, outcome) -> views.put(site, outcome.sites()));
    return new ModelChoice(outcomes, views, Set.of());
  }

  @Test
  void shouldTakeTheModelOfAllSitesWithoutAWarning() {
    answer("abc", 1, "abc");

    assertThat(choice().holders()).containsExactly("a", "b", "c");
    assertThat(choice().warnings()).isEmpty();
  }

  @Test
  void shouldNameTheSiteWhoseModelDiffers() {
    answer("a", 0, "abc");
    answer("bc", 1, "abc");

    assertThat(choice().chosen().orElseThrow().mean().theta()).startsWith(1);
    assertThat(choice().warnings())
        .singleElement()
        .asString()
        .contains("site a", "differs from that of b, c");
  }

  @Test
  void shouldNameTheSiteWhoseSchemaDiffers() {
    answer("abc", 1, "abc");
    alter("a", "dose", "size");

    assertThat(choice().holders()).containsExactly("b", "c");
  }

  @Test
  void shouldPreferAConfirmedModelToOneSitesMeanOfMoreSites() {
    answer("a", 0, "abcdef");
    answer("bc", 1, "abc");

    assertThat(choice().holders()).containsExactly("b", "c");
  }

  @Test
  void shouldTakeTheMeanOfMoreSitesAfterASplit() {
    answer("ab", 0, "ab");
    answer("cd", 1, "cde");

    assertThat(choice().holders()).containsExactly("c", "d");
    assertThat(choice().warnings()).hasSize(2).allMatch(line -> line.contains("ended apart"));
  }

  @Test
  void shouldSayThatTheModelOfOneSiteIsUnconfirmed() {
    answer("b", 1, "abc");

    assertThat(choice().holders()).containsExactly("b");
    assertThat(choice().warnings()).singleElement().asString().contains("unconfirmed: only site b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"abc", "ac", "abcd"})
  void shouldTakeNoModelIfTwoSitesContradictEachOther(String listedByA) {
    answer("a", 0, listedByA);
    answer("b", 1, "abc");

    assertThat(choice().chosen()).isEmpty();
    assertThat(choice().conflicting()).containsExactly("a", "b");
  }

  @ParameterizedTest
  @CsvSource({"bc, abcd", "b, bcd"})
  void shouldIgnoreASiteThatTookNoPart(String participants, String listedByA) {
    answer("a", 0, listedByA);
    answer(participants, 1, "bcd");

    assertThat(choice().holders()).isEqualTo(names(participants));
    assertThat(choice().warnings()).anyMatch(line -> line.startsWith("site a took no part"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          P4AAAAAAAAAAAAAA | AAAAAAAAAAAAAAAA | not the one that its report has scored
          P4AAAAAAAAAAAAAA | P4AAAA==         | 3 finite parameters
          logistic         | class:Evil       | kind of model is invalid
          features         | other            | schema or its kind of model is invalid
          site":"a         | site":"b         | those of another site
          """)
  void shouldRejectAnOutcomeThatContradictsItself(String from, String to, String reason) {
    answer("a", 1, "abc");
    alter("a", from, to);

    assertThat(choice().chosen()).isEmpty();
    assertThat(choice().invalid().get("a")).contains(reason);
  }
}
