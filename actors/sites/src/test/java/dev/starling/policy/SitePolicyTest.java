package dev.starling.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.starling.config.RunConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SitePolicyTest {
  @TempDir Path site;

  @Test
  void shouldBeStrictWithoutAFile() {
    SitePolicy policy = SitePolicy.read(site);

    assertThat(policy).isEqualTo(SitePolicy.DEFAULT);
    assertThat(policy.models()).containsExactly("linear", "logistic", "softmax", "mlp");
    assertThat(new int[] {policy.minRows(), policy.minBatch(), policy.minSteps()})
        .containsExactly(20, 8, 10);
    assertThat(policy.minSites()).isEqualTo(3);
    assertThat(policy.declaredPublic()).isEmpty();
  }

  @Test
  void shouldReadEveryKey() throws IOException {
    SitePolicy policy =
        read(
            """
            submitters = [alice]
            peers = [north, south]
            columns = [age, "blood pressure"]
            targets = [disease]
            models = [logistic, "mlp:8"]
            min-rows = 100, min-batch = 16, min-steps = 50, min-sites = 4, min-count = 10
            release { statistics = false, scores = false }
            privacy { epsilon = 2, delta = 1e-5, public = [rows] }
            mapping { age { divide = 12 } }
            """);

    assertThat(policy.submitters()).containsExactly("alice");
    assertThat(policy.peers()).containsExactly("north", "south");
    assertThat(policy.columns()).containsExactly("age", "blood pressure");
    assertThat(policy.targets()).containsExactly("disease");
    assertThat(policy.models()).containsExactly("logistic", "mlp:8");
    assertThat(new int[] {policy.minRows(), policy.minBatch(), policy.minSteps()})
        .containsExactly(100, 16, 50);
    assertThat(new int[] {policy.minSites(), policy.minCount()}).containsExactly(4, 10);
    assertThat(policy.releasesStatistics() || policy.releasesScores()).isFalse();
    assertThat(policy.budget()).contains(new SitePolicy.Budget(2, 1e-5));
    assertThat(policy.declaredPublic()).containsExactly(Release.ROWS);
    assertThat(policy.mapping().getInt("age.divide")).isEqualTo(12);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '§',
      quoteCharacter = '~',
      value = {
        "min-row = 4 § unknown key min-row; did you mean min-rows?",
        "mappings { } § unknown key mappings; did you mean mapping?",
        "epsilon = 1 § unknown key epsilon; did you mean privacy.epsilon?",
        "release.score = false § unknown key release.score; did you mean release.scores?",
        "privacy = 1 § privacy is a section",
        "mapping = [] § mapping is a section",
        "min-rows = 0 § min-rows must be an integer of at least 1, was 0",
        "min-batch = 1.5 § min-batch must be an integer of at least 1, was 1.5",
        "min-steps = 1e99 § min-steps must be an integer of at least 1",
        "min-sites = many § min-sites must be an integer of at least 1",
        "min-count = null § min-count must be an integer of at least 1, was null",
        "submitters = alice § submitters must be a list of whole names, such as [alice]",
        "submitters = null § submitters must be a list",
        "peers = [\"north*\"] § peers must be a list of whole names",
        "columns { age = true } § columns must be a list",
        "models = [\"class:a.B\"] § models must be a list of linear, logistic, softmax, mlp",
        "release.scores = never § release.scores must be true or false",
        "privacy.epsilon = 1 § a privacy budget needs both privacy.epsilon and privacy.delta",
        "privacy { epsilon = 0, delta = 1e-5 } § privacy.epsilon must be a number above 0",
        "privacy { epsilon = NaN, delta = 1e-5 } § privacy.epsilon must be a number above 0",
        "privacy { epsilon = 1, delta = 1 } § privacy.delta must be a number in (0, 1)",
        "privacy.public = [everything] § privacy.public must be a list of rows, statistics,"
      })
  void shouldNameFileLineAndKeyOfAMistake(String line, String message) {
    assertThatExceptionOfType(RunConfigException.class)
        .isThrownBy(() -> read("# policy\n" + line))
        .withMessageStartingWith(site.resolve("site.conf") + ":2: " + message);
  }

  @Test
  void shouldNotFallBackToTheDefaultsIfTheFileCannotBeRead() throws IOException {
    Path link = Files.createSymbolicLink(site.resolve("site.conf"), site.resolve("absent"));
    assertThatExceptionOfType(RunConfigException.class)
        .isThrownBy(() -> SitePolicy.read(site))
        .withMessageEndingWith("is not a readable file");

    Files.delete(link);
    assertThatExceptionOfType(RunConfigException.class).isThrownBy(() -> read("peers = [a"));
    assertThatExceptionOfType(RunConfigException.class)
        .isThrownBy(() -> read("include \"absent.conf\""));
  }

  @ParameterizedTest
  @EnumSource(Release.class)
  void shouldReleaseUnderPrivacyOnlyWhatIsDeclaredPublic(Release release) {
    String budget = "privacy { epsilon = 1, delta = 1e-5 }\n";
    String declared = "privacy.public = [" + release.key() + "]";

    assertThat(SitePolicy.DEFAULT.releases(release, false)).isTrue();
    assertThat(SitePolicy.DEFAULT.releases(release, true)).isFalse();
    assertThat(SitePolicy.parse(budget).releases(release, false)).isFalse();
    assertThat(SitePolicy.parse(budget + declared).releases(release, true)).isTrue();
  }

  @Test
  void shouldWithholdScoresThatArePublicButNotReleased() {
    SitePolicy policy = SitePolicy.parse("release.scores = false, privacy.public = [scores]");

    assertThat(policy.releases(Release.SCORES, true)).isFalse();
    assertThat(policy.releases(Release.LOSSES, false)).isFalse();
  }

  private SitePolicy read(String text) throws IOException {
    Files.writeString(site.resolve("site.conf"), text);
    return SitePolicy.read(site);
  }
}
