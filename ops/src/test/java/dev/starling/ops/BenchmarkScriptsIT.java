package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the pytest suite of the scripts in ops/bench, which needs the launcher. */
@Tag("system")
@Tag("concurrent")
@Tag("long")
class BenchmarkScriptsIT {
  @Test
  void shouldPassTheirPytestSuite(@TempDir Path folder) throws IOException, InterruptedException {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");

    Installation.Answer answer =
        new Pytest(Pytest.CURRENT, folder).test("lightgbm", List.of("../bench/tests"));

    assertThat(answer.code()).as(answer.text()).isZero();
  }
}
