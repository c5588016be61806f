package dev.starling.config;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the tables of {@code docs/configuration.md} equal to the declared keys. */
class ConfigurationPageTest {
  private static final Path PAGE = Path.of("../../docs/configuration.md");
  private static final Path GENERATED = Path.of("target/configuration.md");
  private static final int MAX_ROW_WORDS = 60;
  private static final String MARKER =
      "<!-- ConfigurationPageTest generates the rest from keys.Keys. -->\n";

  @Test
  void shouldListEveryKeyAsItIsDeclared() throws IOException {
    String page = Files.readString(PAGE);
    assertThat(page).startsWith("<!-- generated").contains(MARKER);
    String expected = page.substring(0, page.indexOf(MARKER)) + MARKER + tables();
    Files.writeString(GENERATED, expected);

    assertThat(page)
        .as("to update the page, copy %s over it", GENERATED.toAbsolutePath())
        .isEqualTo(expected);
  }

  @Test
  void shouldKeepEveryRowShort() {
    assertThat(tables().lines().filter(line -> line.startsWith("|")))
        .allMatch(row -> words(row) <= MAX_ROW_WORDS);
  }

  private static String tables() {
    Map<String, List<Key<?>>> sections =
        Keys.all().stream().collect(groupingBy(Key::section, LinkedHashMap::new, toList()));
    StringBuilder text = new StringBuilder();
    sections.forEach((name, keys) -> text.append(section(name, keys)));
    return text.toString();
  }

  /** A key whose description is too long for a row has its details below the table. */
  private static String section(String name, List<Key<?>> keys) {
    StringBuilder table =
        new StringBuilder("| Key | Default | Values | Meaning |\n|---|---|---|---|\n");
    StringBuilder below = new StringBuilder();
    for (Key<?> key : keys) {
      String row = row(key, escaped(key.description()));
      if (words(row) > MAX_ROW_WORDS) {
        row =
            row(
                key,
                "%s [More](#%s)".formatted(escaped(key.summary()), key.name().replace(".", "")));
        String rest = escaped(key.description().substring(key.summary().length()));
        below.append(
            "\n### `%s`\n\n%s\n"
                .formatted(
                    key.name(), rest.replace(" auto: ", "\n\nThe default, `auto`: ").strip()));
      }
      table.append(row);
    }
    return "\n## " + name + "\n\n" + table + below;
  }

  private static String row(Key<?> key, String meaning) {
    return "| `%s` | `%s` | %s | %s |\n"
        .formatted(key.name(), ConfigReference.defaultLiteral(key), key.domain(), meaning);
  }

  private static long words(String row) {
    return Stream.of(row.split("\\s+")).filter(word -> !word.equals("|")).count();
  }

  private static String escaped(String text) {
    return text.replaceAll("[|*_<]", "\\\\$0");
  }
}
