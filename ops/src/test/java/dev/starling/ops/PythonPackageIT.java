package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the pytest suite of ops/python, except the shard of {@link PythonFrameworksIT}.
 * STARLING_TEST_PYTHON names an interpreter with a current PyTorch and the frameworks, and
 * STARLING_PYTHON the system's, which may have an old PyTorch.
 */
@Tag("system")
@Tag("concurrent")
class PythonPackageIT {
  private static final String SYSTEM =
      System.getenv().getOrDefault("STARLING_PYTHON", "/usr/bin/python3");

  /** The tests that depend most on PyTorch's version. */
  private static final List<String> WITH_BOTH = List.of("tests/test_alone.py");

  @TempDir private Path folder;

  @Test
  void shouldPassItsSuiteWithACurrentPyTorch() throws IOException, InterruptedException {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");

    List<String> shard = PythonFrameworksIT.PATHS.stream().map(path -> "--ignore=" + path).toList();

    Installation.Answer answer = new Pytest(Pytest.CURRENT, folder).test("current", shard);

    assertThat(answer.code()).as(answer.text()).isZero();
  }

  @Test
  @Tag("long")
  void shouldPassTheLongTestsOfBothShards() throws IOException, InterruptedException {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");

    Installation.Answer answer =
        new Pytest(Pytest.CURRENT, folder).test("long", List.of("-m", "long"));

    assertThat(answer.code()).as(answer.text()).isZero();
  }

  @Test
  void shouldWorkWithTheSystemsPyTorch() throws IOException, InterruptedException {
    // Debian's setuptools fails to import after pip.
    assumeTrue(
        Files.isExecutable(Path.of(SYSTEM))
            && new Pytest(SYSTEM, folder)
                    .run(List.of("-c", "import numpy, pytest, setuptools, torch, pip"))
                    .code()
                == 0,
        SYSTEM + " needs numpy, pip, pytest, setuptools and torch");

    Installation.Answer answer =
        new Pytest(SYSTEM, folder)
            .test("system", Pytest.CURRENT.isEmpty() ? List.of("tests") : WITH_BOTH);

    assertThat(answer.code()).as(answer.text()).isZero();
  }
}
