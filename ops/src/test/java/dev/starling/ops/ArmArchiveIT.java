package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bytedeco.javacpp.Loader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the archive for linux-arm64 under qemu, as {@code .ci/run --long} prepares it. {@code
 * ARM64_JAVA_HOME} must name a Java that runs under qemu, which {@code .ci/arm64-java DIR} makes.
 */
@Tag("long")
class ArmArchiveIT {
  private static final String JAVA_VARIABLE = "ARM64_JAVA_HOME";

  /** Guards against a hang only: the emulated run needs about a minute of CPU time. */
  private static final long TIMEOUT_SECONDS = 900;

  private static final List<String> SIMULATE =
      ShellLine.words(
          "simulate --learners 4 --data digits --model mlp:16 --updates 30 --no-bounds --quiet"
              + " --set output.report=false --out");

  @TempDir private Path folder;

  @Test
  void shouldSimulateTheSameTraceAsThisMachine() throws IOException, InterruptedException {
    String java = System.getenv(JAVA_VARIABLE);
    assumeTrue(
        java != null || Loader.getPlatform().equals("linux-x86_64"),
        "platform: the emulation is set up on Linux on x86-64 only");
    assumeTrue(
        java != null,
        JAVA_VARIABLE
            + " is not set: make an emulated Java with .ci/arm64-java, and the archive with"
            + " mvn -Djavacpp.platform=linux-arm64 -DskipTests package");
    Installation arm = Installation.in(folder, "linux-arm64");
    try (Stream<Path> jars = Files.list(arm.home().resolve("lib"))) {
      assertThat(jars.map(jar -> jar.getFileName().toString()))
          .anyMatch(jar -> jar.matches("nd4j-native-\\d.*-linux-arm64\\.jar"))
          .noneMatch(jar -> jar.contains("x86") || jar.contains("amd64"));
    }

    Path emulated = folder.resolve("arm");
    Installation.Answer answer =
        arm.run(
            Map.of(
                "JAVA_HOME",
                java,
                "STARLING_JAVA_OPTS",
                "-Xmx1g -XX:+UseSerialGC -Dorg.bytedeco.javacpp.cachedir=natives"),
            TIMEOUT_SECONDS,
            Stream.concat(Stream.of(arm.command().toString()), simulate(emulated)).toList());
    assertThat(answer.code()).as(answer.text()).isZero();
    Path here = folder.resolve("here");
    Capture reference = Capture.of(simulate(here).toArray(String[]::new));
    assertThat(reference.code()).as(reference.err()).isZero();

    assertThat(line(emulated, "system ")).contains(" aarch64, ");
    assertThat(line(emulated, "trace-hash ")).isEqualTo(line(here, "trace-hash "));
    assertThat(emulated.resolve("staleness.csv"))
        .hasSameTextualContentAs(here.resolve("staleness.csv"));
  }

  private static Stream<String> simulate(Path out) {
    return Stream.concat(SIMULATE.stream(), Stream.of(out.toString()));
  }

  private static String line(Path run, String prefix) throws IOException {
    return Files.readAllLines(run.resolve("versions.txt")).stream()
        .filter(line -> line.startsWith(prefix))
        .findFirst()
        .orElseThrow();
  }
}
