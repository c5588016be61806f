package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * {@code --only-sites} and {@code --min-sites}, among sites without certificates that state
 * different versions. Site d allows no logistic model, and e trains with a and b only.
 */
@Tag("system")
@Tag("concurrent")
class SiteSelectionTest {
  /** The run lasts longer than the interval at which its sites invite others. */
  private static final String RUN = "--target ill --updates 150 --update-rate 100 ";

  @TempDir private static Path shared;
  private static Federation sites;

  @TempDir private Path folder;

  @BeforeAll
  static void startSites() throws IOException {
    sites = new Federation(shared, false);
    Map<String, String> policies = Map.of("d", "models = [mlp]", "e", "peers = [a, b]");
    for (String site : List.of("a", "b", "c", "d", "e")) {
      sites.create(site, policies.getOrDefault(site, ""));
      sites.start(site, "version-of-" + site);
    }
    sites.awaitSites();
  }

  @AfterAll
  static void stopSites() {
    sites.close();
  }

  private Capture train(String options) {
    return sites.train(folder.resolve("out"), (RUN + options).split(" "));
  }

  /** Requires that a run succeeded with exactly these sites, and returns its id. */
  private String requireSites(Capture run, String... names) throws IOException {
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    JsonNode table = Federation.json(folder.resolve("out/sites.json"));
    assertThat(table.get("mixed")).map(JsonNode::asString).containsExactly(names);
    assertThat(table.get("sites")).map(site -> site.get("site").asString()).containsExactly(names);
    assertThat(run.out()).contains("unverified  without certificates");
    return table.get("run").asString();
  }

  @Test
  void shouldSayHowToGoOnWithoutASiteThatRefuses() {
    Capture run = train("--model logistic");

    assertThat(run.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err())
        .contains("site d: refused by rule models", "add --only-sites a,b,c,e or --min-sites 4");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void shouldTellNoOtherSiteOfARunThatNamesItsSites() throws IOException {
    String id = requireSites(train("--only-sites a,b,e"), "a", "b", "e");

    for (String other : List.of("c", "d")) {
      assertThat(sites.audit(other).toString()).doesNotContain(id);
      assertThat(sites.of(other).resolve("runs").resolve(id)).doesNotExist();
    }
    assertThat(sites.releases("a", id))
        .contains("updates e")
        .noneMatch(release -> release.matches(".* [cd*]"));
  }

  @Test
  void shouldGoOnWithoutSitesThatRefuseOrConflictAndSendThemNothing() throws IOException {
    Capture run = train("--min-sites 3 --model logistic");

    assertThat(run.err()).contains("site d does not take part: refused by rule models");
    // Sites c and e conflict with each other only, so either may be left out.
    String left = run.err().contains("site c does not take part") ? "c" : "e";
    assertThat(run.err()).contains("site " + left + " does not take part: rule peers");
    String id = requireSites(run, "a", "b", left.equals("c") ? "e" : "c");
    for (String other : List.of("d", left)) {
      assertThat(sites.audit(other))
          .filteredOn(entry -> entry.get("run").asString().equals(id))
          .map(entry -> entry.get("event").asString())
          .doesNotContain("proposed", "accepted");
      assertThat(sites.of(other).resolve("runs").resolve(id)).doesNotExist();
      assertThat(sites.releases("a", id)).noneMatch(release -> release.endsWith(" " + other));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --only-sites a,b,x             | FAILED | site x: there is no such site; the sites are a, b, c, d, e
          --only-sites a,c,e             | FAILED | site e: refused by rule peers
          --only-sites a,b               | FAILED | sites a, b: refused by rule min-sites
          --min-sites 6                  | FAILED | --min-sites is 6, and 5 can take part
          --only-sites a,b --min-sites 3 | USAGE  | --min-sites is 3, but --only-sites names 2 sites
          --min-sites 0                  | USAGE  | --min-sites must be at least 1
          """)
  void shouldRefuseASelectionThatCannotBeMet(String options, ExitCode exit, String error) {
    Capture run = train(options);

    assertThat(run.err()).contains(error);
    assertThat(run.exit()).isEqualTo(exit);
    assertThat(folder).isEmptyDirectory();
  }
}
