package dev.starling.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.keys.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares docs/sites.md with the code. */
class PolicyPageTest {
  private static String page;

  @BeforeAll
  static void read() throws IOException {
    page = Files.readString(Path.of("../../docs/sites.md"));
  }

  @Test
  void shouldHaveARowForEachKeyAndEachRule() {
    Stream.concat(SitePolicy.keys().stream(), Stream.of(PolicyRule.values()).map(PolicyRule::key))
        .forEach(name -> assertThat(page).contains("\n| `" + name + "` |"));
  }

  @Test
  void shouldStateTheDefaults() {
    List<String> stated =
        Pattern.compile("\n\\| `([a-z.-]+)` \\| `([^`]+)` \\|")
            .matcher(between("## Policy", "### Rules"))
            .results()
            .map(row -> row.group(1) + " = " + row.group(2))
            .toList();

    assertThat(stated).hasSameSizeAs(PolicyReader.DEFAULTS.entrySet());
    assertThat(SitePolicy.parse(String.join("\n", stated))).isEqualTo(SitePolicy.DEFAULT);
  }

  @Test
  void shouldListExactlyTheKeysThatARunMaySet() {
    String list = between("### Keys that a run may set\n\n", ".\n\n");

    assertThat(list.replace("`", "").split(",\\s", -1))
        .containsExactlyInAnyOrderElementsOf(RunKeys.ALLOWED)
        .isSubsetOf(Keys.names());
  }

  private static String between(String start, String end) {
    int from = page.indexOf(start) + start.length();
    return page.substring(from, page.indexOf(end, from));
  }
}
