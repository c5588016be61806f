package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps the links of README and manual true, and the files that they show. */
class ReadmeTest {
  private static final Path README = Path.of("../README.md");
  private static final Path EXAMPLE = Path.of("src/test/java/com/example/MedianRegression.java");

  private static final int FIRST_SCREEN_LINES = 24;

  private static final int README_BYTES_MAX = 8_500;
  private static final int NEWCOMER_BYTES_MAX = 30_000;

  static List<ManualPage> pages() {
    return ManualPage.all();
  }

  @Test
  void shouldGetAUserRunningOnItsFirstScreen() throws IOException {
    assertThat(Files.readAllLines(README).subList(0, FIRST_SCREEN_LINES))
        .anyMatch(line -> line.startsWith("ops/bin/starling train"))
        .anyMatch(line -> line.startsWith("mvn verify"));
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
  void shouldLinkToTheIndex() {
    assertThat(ManualPage.read(README).links()).contains("docs/README.md");
  }

  @Test
  void shouldLinkEveryPageFromTheIndex() {
    ManualPage index = ManualPage.named("README");
    List<String> others =
        manual().filter(page -> !page.equals(index)).map(ManualPage::toString).toList();
    assertThat(index.links()).containsAll(others);
  }

  @Test
  void shouldKeepTheReadmeAndTheTutorialsShort() {
    assertThat(bytes(Stream.of(ManualPage.read(README)))).isLessThanOrEqualTo(README_BYTES_MAX);
    Stream<ManualPage> tutorials = manual().filter(page -> page.toString().startsWith("tutorial-"));
    assertThat(bytes(Stream.concat(Stream.of(ManualPage.read(README)), tutorials)))
        .isLessThanOrEqualTo(NEWCOMER_BYTES_MAX);
  }

  private static Stream<ManualPage> manual() {
    return pages().stream().filter(page -> page.file().startsWith("../docs"));
  }

  private static int bytes(Stream<ManualPage> pages) {
    return pages.mapToInt(page -> page.text().getBytes(StandardCharsets.UTF_8).length).sum();
  }

  @Test
  void shouldShowTheExampleThatTheTestsTrain() throws IOException {
    String example = Files.readString(EXAMPLE);
    assertThat(ManualPage.named("extending").blocks("java")).contains(example);
  }
}
