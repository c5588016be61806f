package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the links of README and manual true, and the files that they show. */
class ReadmeTest {
  private static final Path EXAMPLE = Path.of("src/test/java/com/example/MedianRegression.java");

  /** More would not be read before Starling is tried. */
  private static final int README_BYTES_MAX = 8_192;

  static List<ManualPage> pages() {
    return ManualPage.all();
  }

  @Test
  void shouldBeShort() throws IOException {
    assertThat(Files.size(Path.of("../README.md"))).isLessThanOrEqualTo(README_BYTES_MAX);
  }

  @ParameterizedTest
  @MethodSource("pages")
  void shouldLinkToWhatIsThere(ManualPage page) {
    for (String link : page.links()) {
      if (!link.contains("://")) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page.file() : page.file().resolveSibling(parts[0]);
        assertThat(target).as("link to %s", link).exists();
        if (parts.length > 1) {
          assertThat(ManualPage.read(target).anchors()).as("link to %s", link).contains(parts[1]);
        }
      }
    }
  }

  @Test
  void shouldLinkToEveryPageOfTheManual() {
    List<String> links = ManualPage.read(Path.of("../README.md")).links();
    assertThat(pages().stream().filter(page -> page.file().startsWith("../docs")))
        .allSatisfy(page -> assertThat(links).contains("docs/" + page.file().getFileName()));
  }

  @Test
  void shouldShowTheExampleThatTheTestsTrain() throws IOException {
    String example = Files.readString(EXAMPLE);
    assertThat(ManualPage.named("own-model").blocks("java")).contains(example);
  }

  @Test
  void shouldShowTheProgramThatTheTestsAskForPlants() throws IOException {
    String program = Files.readString(EXAMPLE.resolveSibling("TellPlants.java"));
    assertThat(ManualPage.named("model").blocks("java")).contains(program);
  }

  @Test
  void shouldShowAnAlgorithmAsItIs() throws IOException {
    Path algorithms = Path.of("../actors/core/src/main/java/dev/starling/algorithm");
    List<String> blocks = ManualPage.named("algorithms").blocks("java");
    assertThat(Files.readString(algorithms.resolve("GossipPga.java"))).endsWith(blocks.get(0));
    assertThat(Files.readString(algorithms.resolve("registry/BuiltInAlgorithms.java")))
        .contains(blocks.get(1));
  }
}
