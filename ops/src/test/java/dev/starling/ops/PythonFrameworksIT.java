package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shard of the pytest suite that {@link PythonPackageIT} leaves out. */
@Tag("system")
@Tag("concurrent")
class PythonFrameworksIT {
  static final List<String> PATHS =
      List.of(
          "tests/frameworks",
          "tests/test_install.py",
          "tests/test_examples.py",
          "tests/test_rules.py");

  @Test
  void shouldInstallAndWorkWithTheFrameworks(@TempDir Path folder)
      throws IOException, InterruptedException {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");

    Installation.Answer answer = new Pytest(Pytest.CURRENT, folder).test("frameworks", PATHS);

    assertThat(answer.code()).as(answer.text()).isZero();
    assertThat(answer.text()).doesNotContainPattern("SKIPPED.*tests/(frameworks|test_install)");
  }
}
