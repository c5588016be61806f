package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unpacks the archive where its path has a space, and uses nothing but it and Java. */
@Tag("system")
class ArchiveIT {
  private static final String JARS = "  Jars: ";

  @TempDir private static Path folder;
  private static Installation installation;

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    installation = Installation.in(folder);
  }

  @Test
  void shouldHoldAllThatIsInstalledAndNothingOfTheTests() throws IOException {
    assertThat(installation.home().getFileName().toString()).startsWith("starling-");
    for (String file :
        List.of(
            "LICENSE",
            "NOTICE",
            "README.md",
            "CHANGELOG.md",
            "docs/train.md",
            "docs/accuracy.svg",
            "experiments/staleness-law.conf",
            "python/pyproject.toml",
            "python/starling/__init__.py",
            "python/examples/char_gpt.py",
            "systemd/starling.service",
            "containers/Dockerfile",
            "lib/help/starling train",
            "lib/starling-ops.jar")) {
      assertThat(installation.home().resolve(file)).isNotEmptyFile();
    }
    assertThat(installation.command()).isExecutable();
    try (Stream<Path> jars = Files.list(installation.home().resolve("lib"))) {
      assertThat(jars.map(jar -> jar.getFileName().toString()))
          .anyMatch(jar -> jar.startsWith("starling-cluster-"))
          .noneMatch(jar -> jar.matches("(junit|assertj|archunit|jmh).*"));
    }
  }

  @Test
  void shouldNameEveryLibraryInTheNoticeAndNoOther() throws IOException {
    List<String> globs =
        Files.readAllLines(installation.home().resolve("NOTICE")).stream()
            .filter(line -> line.startsWith(JARS))
            .flatMap(line -> Stream.of(line.substring(JARS.length()).split(", ")))
            .toList();
    List<String> libraries;
    try (Stream<Path> files = Files.list(installation.home().resolve("lib"))) {
      libraries =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> name.endsWith(".jar") && !name.startsWith("starling-"))
              .map(name -> name.replaceFirst("[-_]\\d.*", ""))
              .toList();
    }

    assertThat(
            libraries.stream()
                .filter(name -> globs.stream().noneMatch(glob -> matches(glob, name))))
        .as("libraries of the archive that NOTICE does not name")
        .isEmpty();
    assertThat(
            globs.stream()
                .filter(glob -> libraries.stream().noneMatch(name -> matches(glob, name))))
        .as("libraries in NOTICE that the archive does not hold")
        .isEmpty();
  }

  private static boolean matches(String glob, String name) {
    return FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(name));
  }

  @Test
  void shouldTellTheVersionOfTheArchive() throws IOException, InterruptedException {
    Installation.Answer answer = installation.starling("--version");
    assertThat(answer.code()).as(answer.text()).isZero();
    assertThat("starling-" + answer.text().lines().findFirst().orElseThrow().split(" ", 2)[1])
        .isEqualTo(installation.home().getFileName().toString());
  }

  @Test
  void shouldHelpWithTheWordsOfTheCommands() throws IOException, InterruptedException {
    assertThat(installation.starling().text()).isEqualTo(Capture.of("--help").out());
    assertThat(installation.starling("runs", "show", "-h").text())
        .isEqualTo(Capture.of("runs", "show", "-h").out());
  }

  @Test
  void shouldTrainFromTheArchiveAlone() throws IOException, InterruptedException {
    Path run = folder.resolve("a run");
    Installation.Answer answer =
        installation.starling(
            "train", "--learners", "2", "--updates", "50", "--no-bounds", "--out", run.toString());
    assertThat(answer.code()).as(answer.text()).isZero();
    assertThat(answer.text()).contains("updates     50 by the slowest learner");
    assertThat(run.resolve("summary.json")).isNotEmptyFile();
  }

  @Test
  void shouldStartThroughALink() throws IOException, InterruptedException {
    Path link = Files.createSymbolicLink(folder.resolve("linked starling"), installation.command());
    Installation.Answer answer =
        installation.run(Map.of(), 60, List.of(link.toString(), "--version"));
    assertThat(answer.code()).as(answer.text()).isZero();
  }
}
