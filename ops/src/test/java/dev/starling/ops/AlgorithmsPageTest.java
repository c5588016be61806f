package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Keeps the table at the end of {@code docs/algorithms.md} equal to the registry. */
class AlgorithmsPageTest {
  private static final Path GENERATED = Path.of("target/algorithms.md");
  private static final String MARKER =
      "<!-- AlgorithmsPageTest generates the rest from AlgorithmRegistry. -->\n";

  @Test
  void shouldListEveryAlgorithmAsItIsDeclared() throws IOException {
    String page = ManualPage.named("algorithms").text();
    assertThat(page).contains(MARKER);
    String expected = page.substring(0, page.indexOf(MARKER)) + MARKER + table();
    Files.writeString(GENERATED, expected);

    assertThat(page)
        .as("to update the page, copy %s over it", GENERATED.toAbsolutePath())
        .isEqualTo(expected);
  }

  private static String table() {
    StringBuilder text =
        new StringBuilder(
            "\n| Name | Kind | Method | Deviations from the source |\n|---|---|---|---|\n");
    for (AlgorithmSpec spec : AlgorithmRegistry.all()) {
      text.append(
          "| `%s` | %s | %s | %s |\n"
              .formatted(
                  spec.name(),
                  spec.timing().name().toLowerCase(Locale.ROOT),
                  spec.summary(),
                  spec.isOwnRule()
                      ? "**Starling's own rule**, based on " + spec.source() + "."
                      : spec.deviations()));
    }
    return text.toString();
  }
}
