package dev.starling.data.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpillDirectoryTest {
  private static final Path TMP = Path.of("/tmp");
  private static final Path VAR_TMP = Path.of("/var/tmp");

  @Test
  void shouldLeaveTmpOnlyIfThatGainsADisk() {
    assertThat(SpillDirectory.choose(TMP, VAR_TMP::equals)).isEqualTo(VAR_TMP);
    assertThat(SpillDirectory.choose(TMP, directory -> true)).isEqualTo(TMP);
    assertThat(SpillDirectory.choose(TMP, directory -> false)).isEqualTo(TMP);
  }

  @Test
  void shouldKeepTheDirectoryThatTheUserChose() {
    Path chosen = Path.of("/dev/shm");
    assertThat(SpillDirectory.choose(chosen, VAR_TMP::equals)).isEqualTo(chosen);
  }

  @Test
  void shouldTakeNeitherSharedMemoryNorAMissingDirectoryForADisk(@TempDir Path folder) {
    assertThat(SpillDirectory.isWritableDisk(Path.of("/dev/shm"))).isFalse();
    assertThat(SpillDirectory.isWritableDisk(folder.resolve("absent"))).isFalse();
  }
}
