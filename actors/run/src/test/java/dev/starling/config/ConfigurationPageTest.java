package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Keeps the tables of {@code docs/configuration.md} equal to the declared keys. */
class ConfigurationPageTest {
  private static final Path PAGE = Path.of("../../docs/configuration.md");
  private static final Path GENERATED = Path.of("target/configuration.md");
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

  private static String tables() {
    StringBuilder text = new StringBuilder();
    String section = "";
    for (Key<?> key : Keys.all()) {
      if (!key.section().equals(section)) {
        section = key.section();
        text.append("\n## ").append(section).append("\n\n");
        text.append("| Key | Default | Values | Meaning |\n|---|---|---|---|\n");
      }
      text.append(
          "| `%s` | `%s` | %s | %s |\n"
              .formatted(
                  key.name(),
                  ConfigReference.defaultLiteral(key),
                  key.domain(),
                  escaped(key.description())));
    }
    return text.toString();
  }

  private static String escaped(String text) {
    return text.replaceAll("[|*_<]", "\\\\$0");
  }
}
