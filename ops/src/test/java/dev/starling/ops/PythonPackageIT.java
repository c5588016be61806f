package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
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

/** Runs the pytest suite of ops/python. The variable STARLING_PYTHON selects the interpreter. */
@Tag("system")
class PythonPackageIT {
  private static final long TIMEOUT_MINUTES = 15;
  private static final String PYTHON =
      System.getenv().getOrDefault("STARLING_PYTHON", "/usr/bin/python3");

  @TempDir private Path folder;

  @Test
  void shouldPassItsPytestSuite() throws IOException, InterruptedException {
    // Debian's setuptools fails to import after pip.
    assumeTrue(
        Files.isExecutable(Path.of(PYTHON))
            && python("-c", "import numpy, pytest, setuptools, torch, pip").code() == 0,
        PYTHON + " needs numpy, pip, pytest, setuptools and torch");

    Installation.Answer answer = python("-m", "pytest", "-q", "-p", "no:cacheprovider");

    assertThat(answer.code()).as(answer.text()).isZero();
  }

  private Installation.Answer python(String... arguments) throws IOException, InterruptedException {
    Path output = folder.resolve("output.txt");
    List<String> command = Stream.concat(Stream.of(PYTHON, "-B"), Stream.of(arguments)).toList();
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
