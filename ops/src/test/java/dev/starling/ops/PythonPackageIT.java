package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the pytest suite of ops/python. STARLING_TEST_PYTHON names an interpreter with a current
 * PyTorch and the frameworks, and STARLING_PYTHON the system's, which may have an old PyTorch.
 */
@Tag("system")
class PythonPackageIT {
  private static final long TIMEOUT_MINUTES = 25;
  private static final String CURRENT = System.getenv().getOrDefault("STARLING_TEST_PYTHON", "");
  private static final String SYSTEM =
      System.getenv().getOrDefault("STARLING_PYTHON", "/usr/bin/python3");

  /** The tests that depend most on PyTorch's version. */
  private static final List<String> WITH_BOTH = List.of("tests/test_alone.py");

  @TempDir private Path folder;

  @Test
  void shouldPassItsWholeSuiteWithACurrentPyTorch() throws IOException, InterruptedException {
    assumeFalse(CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");

    Installation.Answer answer = pytest("current", CURRENT, List.of("tests"));

    assertThat(answer.code()).as(answer.text()).isZero();
    assertThat(answer.text()).doesNotContainPattern("SKIPPED.*tests/(frameworks|test_install)");
  }

  @Test
  void shouldWorkWithTheSystemsPyTorch() throws IOException, InterruptedException {
    // Debian's setuptools fails to import after pip.
    assumeTrue(
        Files.isExecutable(Path.of(SYSTEM))
            && run(SYSTEM, List.of("-c", "import numpy, pytest, setuptools, torch, pip")).code()
                == 0,
        SYSTEM + " needs numpy, pip, pytest, setuptools and torch");

    Installation.Answer answer =
        pytest("system", SYSTEM, CURRENT.isEmpty() ? List.of("tests") : WITH_BOTH);

    assertThat(answer.code()).as(answer.text()).isZero();
  }

  private Installation.Answer pytest(String name, String python, List<String> paths)
      throws IOException, InterruptedException {
    Path report = Path.of("target/pytest-reports/TEST-" + name + ".xml").toAbsolutePath();
    Stream<String> options =
        Stream.of("-m", "pytest", "-q", "-rfEs", "-p", "no:cacheprovider", "--junitxml=" + report);
    return run(python, Stream.concat(options, paths.stream()).toList());
  }

  private Installation.Answer run(String python, List<String> arguments)
      throws IOException, InterruptedException {
    Path output = folder.resolve("output.txt");
    List<String> command = Stream.concat(Stream.of(python, "-B"), arguments.stream()).toList();
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(Path.of("python").toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().remove("STARLING_HOME");
    Process process = builder.start();
    process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
    return new Installation.Answer(process.destroyForcibly().waitFor(), Files.readString(output));
  }
}
