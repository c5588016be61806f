package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.bytedeco.javacpp.Loader;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unpacks the archive where its path has a space, and uses nothing but it and Java. */
@Tag("system")
@Tag("concurrent")
class ArchiveIT {
  private static final String JARS = "  Jars: ";

  @TempDir private static Path folder;
  private static Installation installation;

  @BeforeAll
  static void unpack() throws IOException, InterruptedException {
    installation = Installation.in(folder);
  }

  @Test
  void shouldSweepTheTargetOfAGruAndARuleInPythonWithTheExampleScript()
      throws IOException, InterruptedException {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");
    Path python = installation.home().resolve("python");
    Path script = python.resolve("examples/staleness_sweep.py");
    Map<String, String> environment =
        Map.of(
            "STARLING_HOME",
            installation.home().toString(),
            "STARLING_JAVA_OPTS",
            StarlingJvm.SHORT_LIVED_OPTIONS,
            "PYTHONPATH",
            python.toString(),
            "PATH",
            Path.of(System.getProperty("java.home"), "bin")
                + File.pathSeparator
                + System.getenv("PATH"));

    Installation.Answer answer =
        installation.run(environment, 300, List.of(Pytest.CURRENT, "-B", script.toString(), "1"));

    assertThat(answer.code()).as(answer.text()).isZero();
    assertThat(answer.text()).doesNotContain("has no effect");
    assertThat(Files.readAllLines(script)).hasSizeLessThanOrEqualTo(40);
    assertThat(folder.resolve("staleness-sweep.png")).isNotEmptyFile();
    List<String> lines = Files.readAllLines(folder.resolve("runs/staleness-sweep/summary.csv"));
    List<String> header = List.of(lines.get(0).split(","));
    assertThat(lines)
        .filteredOn(line -> line.contains(",staleness,"))
        .hasSize(4)
        .allSatisfy(line -> {
          // A quoted cell, such as the latency, may hold commas.
          String[] cells = line.replaceAll("\"[^\"]*\"", "").split(",", -1);
          double target = Double.parseDouble(cells[header.indexOf("gossip_staleness_target")]);
          assertThat(Double.parseDouble(cells[header.indexOf("mean")]))
              .isCloseTo(target, withinPercentage(10));
        });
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
            "ops/bench/README.md",
            "ops/python/examples/README.md",
            "ops/python/examples/predict_numpy.py",
            "sim/experiments/README.md",
            "experiments/staleness-law.conf",
            "python/pyproject.toml",
            "python/backend/starling_build.py",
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
          .noneMatch(jar -> jar.matches("(junit|assertj|archunit|jmh|lmdb).*"));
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
                .filter(glob -> isLinuxX86() || !glob.equals("zstd-jni"))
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
    List<String> command = new ArrayList<>(List.of(installation.command().toString()));
    command.addAll(ShellLine.words("train --learners 2 --updates 50 --no-bounds --out"));
    command.add(run.toString());

    // The first start writes the class data archive, which takes minutes on a busy machine.
    Installation.Answer answer = installation.run(Map.of(), 600, command);

    assertThat(answer.code()).as(answer.text()).isZero();
    assertThat(answer.text()).contains("updates     50 by the slowest learner");
    assertThat(run.resolve("summary.json")).isNotEmptyFile();
  }

  @Test
  void shouldBeAtMost175Megabytes() throws IOException {
    assertThat(Files.size(Installation.archive(Loader.getPlatform())))
        .isLessThanOrEqualTo(175_000_000);
  }

  /** With {@code UseAVX=1} HotSpot reports a processor without AVX2. */
  @ParameterizedTest
  @CsvSource({"2, linux-x86_64-avx2", "1, linux-x86_64"})
  void shouldRunLeNetOnTheUnchangedBuildOfNd4jThatSuitsTheProcessor(
      int avx, String build, @TempDir Path own) throws IOException, InterruptedException {
    assumeTrue(
        isLinuxX86() && Files.readString(Path.of("/proc/cpuinfo")).contains(" avx2 "),
        "platform: needs Linux on x86-64 with AVX2");
    Path cache = own.resolve("natives");
    List<String> command = new ArrayList<>(List.of(installation.command().toString()));
    command.addAll(ShellLine.words("simulate --data fashion-mini --model lenet:dl4j --learners 2"));
    command.addAll(ShellLine.words("--updates 2 --no-bounds --quiet --set output.report=false"));
    command.addAll(List.of("--out", own.resolve("run").toString()));
    String options =
        "-XX:TieredStopAtLevel=1 -XX:UseAVX=" + avx + " -Dorg.bytedeco.javacpp.cachedir=" + cache;

    Installation.Answer answer =
        installation.run(Map.of("STARLING_JAVA_OPTS", options), 600, command);

    assertThat(answer.code()).as(answer.text()).isZero();
    List<Path> unpacked;
    try (Stream<Path> files = Files.walk(cache)) {
      unpacked =
          files
              .filter(file -> file.endsWith("libnd4jcpu.so") && !Files.isSymbolicLink(file))
              .toList();
    }
    assertThat(unpacked).hasSize(1);
    String resource = "/org/nd4j/linalg/cpu/nativecpu/bindings/" + build + "/libnd4jcpu.so";
    JarURLConnection original =
        (JarURLConnection) ArchiveIT.class.getResource(resource).openConnection();
    assertThat(crc32(unpacked.get(0))).isEqualTo(original.getJarEntry().getCrc());
  }

  private static long crc32(Path file) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.getChecksum().getValue();
    }
  }

  private static boolean isLinuxX86() {
    return Loader.getPlatform().equals("linux-x86_64");
  }

  @Test
  void shouldStartThroughALink() throws IOException, InterruptedException {
    Path link = Files.createSymbolicLink(folder.resolve("linked starling"), installation.command());
    Installation.Answer answer =
        installation.run(Map.of(), 60, List.of(link.toString(), "--version"));
    assertThat(answer.code()).as(answer.text()).isZero();
  }
}
