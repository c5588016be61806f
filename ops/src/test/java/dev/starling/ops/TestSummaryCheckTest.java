package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/test-summary}, whose exit code decides whether the tests of CI have passed. */
class TestSummaryCheckTest {
  private static final Path PYTHON = Path.of("/usr/bin/python3");

  @ParameterizedTest
  @CsvSource({
    "<system-out/>, 0, 12 s  A",
    "<failure message='too small'/>, 1, FAILED: A.b: too small",
    "<error>timed out</error>, 1, FAILED: A.b: timed out"
  })
  void shouldListTheClassesAndFailIfATestFailed(
      String outcome, int exitCode, String message, @TempDir Path root)
      throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(PYTHON), "needs " + PYTHON);
    String test = "<testcase classname='A' name='b'>" + outcome + "</testcase>";
    Path reports = Files.createDirectories(root.resolve("ops/api/target/system-reports"));
    Files.writeString(
        reports.resolve("TEST-A.xml"), "<testsuite name='A' time='12.3'>" + test + "</testsuite>");

    Process check =
        new ProcessBuilder(PYTHON.toString(), "../.ci/test-summary", root.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(message);
    assertThat(check.waitFor()).isEqualTo(exitCode);
  }
}
