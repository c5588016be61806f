package dev.starling.ops.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Five machines that lose each other, once each way; the script does it as often as one asks. */
@Tag("system")
@Tag("concurrent")
class OutagesIT {
  private static final Path SCRIPT = Path.of("src/test/bash/outages").toAbsolutePath();
  private static final long TIMEOUT_SECONDS = 400;

  @TempDir private Path folder;

  @BeforeAll
  static void requireNamespaces() {
    Lan.of(2, "five machines that are cut off or restarted one after the other").close();
  }

  @Test
  @Tag("long")
  void shouldGoOnWithThreeOfFiveWhenTwoAreCutOffOneAfterTheOther()
      throws IOException, InterruptedException {
    assertGoesWell("splits", Installation.ofBuild(folder));
  }

  @Test
  @Tag("long")
  void shouldFormTheClusterAgainWhenAllAreRestartedOneAfterTheOther()
      throws IOException, InterruptedException {
    assertGoesWell("reboots", Installation.in(folder));
  }

  private static void assertGoesWell(String what, Installation installation)
      throws IOException, InterruptedException {
    Installation.Answer answer =
        installation.run(
            Map.of("REBOOT_SECONDS", "12"),
            TIMEOUT_SECONDS,
            List.of("bash", SCRIPT.toString(), what, "1", installation.command().toString()));
    assertThat(answer.text()).contains("1 of 1 went well");
    assertThat(answer.code()).isZero();
  }
}
