package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriverNeedsTest {
  @Test
  void shouldTellDirectoriesOfDeadDriversFromThoseOfLiveOnes(@TempDir Path parent)
      throws IOException {
    Path dead = Files.createDirectory(parent.resolve(DriverDirectory.PREFIX + "ada-x-1"));
    Files.createDirectory(parent.resolve("somebody-elses"));
    try (EmbeddedDriver live =
        EmbeddedDriver.launch(
            parent,
            "live",
            1,
            fault -> {
              throw new AssertionError(fault);
            })) {
      assertThat(Path.of(live.directory())).isDirectory();
      assertThat(DriverNeeds.leftovers(parent)).containsExactly(dead);
    }
  }

  @Test
  void shouldKeepOtherUsersOutOfAnEmbeddedDriverAndLeaveNoFile(@TempDir Path parent)
      throws IOException {
    try (EmbeddedDriver driver = EmbeddedDriver.launch(parent, "own", 1, fault -> {})) {
      Path top = parent.resolve(parent.relativize(Path.of(driver.directory())).getName(0));
      assertThat(Files.getPosixFilePermissions(top))
          .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
    assertThat(parent).isEmptyDirectory();
  }
}
