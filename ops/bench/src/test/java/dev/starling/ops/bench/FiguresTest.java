package dev.starling.ops.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the pytest suite of ops/bench/figures, which writes the tables of docs/figures.md. */
class FiguresTest {
  private static final String PYTHON = "/usr/bin/python3";

  @Test
  void shouldPassItsPytestSuite() throws IOException, InterruptedException {
    assumeTrue(
        Files.isExecutable(Path.of(PYTHON)) && python("-c", "import pytest").waitFor() == 0,
        PYTHON + " needs pytest");

    String report = "--junitxml=target/pytest-reports/TEST-figures.xml";
    Process pytest =
        python("-m", "pytest", "-q", "-p", "no:cacheprovider", report, "figures/tests");
    String output = new String(pytest.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(pytest.waitFor()).as(output).isZero();
  }

  private static Process python(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(PYTHON, "-B"));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }
}
