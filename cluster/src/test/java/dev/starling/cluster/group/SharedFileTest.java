package dev.starling.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.cluster.NodeException;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.TensorLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedFileTest {
  private static final TensorLayout LAYOUT = TensorLayout.ofVector(5_000);

  private Path path;

  @BeforeEach
  void createFile(@TempDir Path folder) throws IOException {
    path = Files.createFile(folder.resolve("shared"));
  }

  @Test
  void shouldLayOutTheFileAsDocumentedForItsOwnerAlone() throws IOException {
    try (SharedFile file = SharedFile.open(path, LAYOUT, Long.MAX_VALUE)) {
      file.model().parameters().set(1, 2.5f);
      file.model().inboxes().get(1).set(0, 3.5f);
      file.model().weights().get(1).set(1, 0.5f);
      file.model().set(HeaderWord.STEPS, 7);
    }

    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(path)).order(ByteOrder.LITTLE_ENDIAN);
    assertThat(bytes.array())
        .hasSize(3 * 4096 + 3 * 32_768)
        .startsWith('S', 'T', 'R', 'G', 'R', 'P', 0, 1);
    assertThat(bytes.getLong(9 * 8)).isEqualTo(7);
    assertThat(bytes.getFloat(2 * 4096 + 4)).isEqualTo(0.5f);
    assertThat(bytes.getFloat(3 * 4096 + 4)).isEqualTo(2.5f);
    assertThat(bytes.getFloat(3 * 4096 + 2 * 32_768)).isEqualTo(3.5f);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-------");
  }

  @Test
  void shouldKeepEverythingForARestartedNodeOfTheSameModel() {
    try (SharedFile file = SharedFile.open(path, LAYOUT, Long.MAX_VALUE)) {
      file.model().parameters().set(4_999, 2.5f);
    }

    assertThatIllegalArgumentException()
        .isThrownBy(() -> SharedFile.open(path, TensorLayout.ofVector(5_001), Long.MAX_VALUE));
    try (SharedFile file = SharedFile.open(path, LAYOUT, 0)) {
      assertThat(file.model().parameters().get(4_999)).isEqualTo(2.5f);
    }
  }

  @Test
  void shouldLeaveAnyOtherFileUntouched() throws IOException {
    Files.writeString(path, "notes");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> SharedFile.open(path, LAYOUT, Long.MAX_VALUE))
        .withMessageContaining("must be empty");
    assertThat(path).hasContent("notes");
  }

  @Test
  void shouldRefuseAModelBeyondTheAvailableMemory() {
    assertThatThrownBy(() -> SharedFile.open(path, TensorLayout.ofVector(124_000_000), 1 << 30))
        .isInstanceOf(NodeException.class)
        .hasMessageContaining("need 1420 MiB of shared memory, and 1024 MiB are available");
    assertThat(path).isEmptyFile();
  }
}
