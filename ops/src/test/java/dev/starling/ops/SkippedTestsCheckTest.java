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

/** Runs {@code .ci/skipped-tests} on the forms in which Surefire and pytest report a skip. */
class SkippedTestsCheckTest {
  private static final Path PYTHON = Path.of("/usr/bin/python3");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<skipped>Assumption failed: needs ip</skipped> | 1 | lack of a tool: A.b: Assumption",
        "<skipped message='collection skipped'>needs peft</skipped> | 1 | tool: A.b: needs peft",
        "<skipped message='platform: needs AVX2'/> | 0 | on this platform: A.b",
        "<skipped message='Disabled on operating system: Linux'/> | 0 | on this platform: A.b",
        " | 1 | lack of a tool: A: none of its tests ran"
      })
  void shouldNameASkippedTestAndFailUnlessThePlatformIsToBlame(
      String skip, int exitCode, String message, @TempDir Path root)
      throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(PYTHON), "needs " + PYTHON);
    String test = skip == null ? "" : "<testcase classname='A' name='b'>" + skip + "</testcase>";
    Path reports = Files.createDirectories(root.resolve("ops/target/surefire-reports"));
    Files.writeString(
        reports.resolve("TEST-A.xml"), "<testsuite name='A'>" + test + "</testsuite>");

    Process check =
        new ProcessBuilder(PYTHON.toString(), "../.ci/skipped-tests", root.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(message);
    assertThat(check.waitFor()).isEqualTo(exitCode);
  }
}
