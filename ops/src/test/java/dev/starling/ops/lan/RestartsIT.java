package dev.starling.ops.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs one round of the script {@code restarts}: three nodes listed by name, two replaced. */
@Tag("system")
@Tag("concurrent")
@Tag("long")
@EnabledOnOs(OS.LINUX)
class RestartsIT {
  private static final Path SCRIPT = Path.of("src/test/bash/restarts").toAbsolutePath();
  private static final long TIMEOUT_SECONDS = 400;

  @Test
  void shouldTakeARunAgainWhenTwoOfThreeNodesReturnWithNewAddresses(@TempDir Path folder)
      throws IOException, InterruptedException {
    Installation installation = Installation.ofBuild(folder);
    Installation.Answer answer =
        installation.run(
            Map.of(),
            TIMEOUT_SECONDS,
            List.of("bash", SCRIPT.toString(), "names", "1", installation.command().toString()));
    assertThat(answer.text()).contains("1 of 1 went well");
    assertThat(answer.code()).isZero();
  }
}
