package dev.starling.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.cluster.NodeException;
import dev.starling.learning.external.BufferTrainer;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.TensorLayout;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedFileTest {
  private static final TensorLayout LAYOUT = TensorLayout.ofVector(5_000);
  private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
  private static final int PAGE = 4096;

  private Path path;

  @BeforeEach
  void createFile(@TempDir Path folder) throws IOException {
    path = Files.createFile(folder.resolve("shared"));
  }

  /** Inbox: 8 models and 156 slots. Outbox: 2 models and 64 slots. A model has 5,008 values. */
  @Test
  void shouldLayOutTheFileAsDocumented() throws IOException {
    try (SharedFile file = SharedFile.open(path, LAYOUT, Long.MAX_VALUE);
        ExternalLearner node = new ExternalLearner(file.model());
        ParameterVector move = ParameterVector.allocate(3)) {
      move.fill(2.5f);
      node.mirror().add(0, new ParameterView().wrap(move, 0, 1));
      node.mirror().add(40, new ParameterView().wrap(move, 0, 3));
      node.mirror().beginSnapshot();
      node.mirror().flush();
      float[] parameters = new float[5_000];
      BufferTrainer trainer =
          new BufferTrainer(file.model(), FloatBuffer.wrap(parameters), () -> 0);
      trainer.applyInbox();
      file.model().set(HeaderWord.STEPS, 7);
      trainer.serveOutbox();

      assertThat(offsetsOf(file, 4)).containsExactly(PAGE, 4 * PAGE, 44 * PAGE, 45 * PAGE);
    }

    ByteBuffer bytes = contents();
    assertThat(Files.readAllBytes(path))
        .hasSize(55 * PAGE)
        .startsWith('S', 'T', 'R', 'G', 'R', 'P', 0, 2);
    assertThat(words(bytes, 8, 1)).as("LAYOUT").containsExactly(LAYOUT.hash());
    assertThat(words(bytes, 18 * 8, 2)).as("records done").containsExactly(2, 1);
    assertThat(words(bytes, 30 * 8, 2)).as("records posted").containsExactly(2, 1);
    assertThat(words(bytes, 45 * 8, 1)).as("SNAPSHOT_WANTED").containsExactly(1);
    assertThat(words(bytes, PAGE + 64, 4)).as("the second move").containsExactly(40, 3, 1, 0);
    assertThat(bytes.getFloat(4 * PAGE + 3 * 4)).isEqualTo(2.5f);
    assertThat(words(bytes, 44 * PAGE, 5)).as("the read").containsExactly(0, 5_008, 0, 7, 2);
    assertThat(bytes.getFloat(45 * PAGE + 42 * 4)).isEqualTo(2.5f);
  }

  @Test
  void shouldKeepTheFileForARestartedNodeOfTheSameModelAndOwner() throws IOException {
    try (SharedFile file = SharedFile.open(path, LAYOUT, Long.MAX_VALUE)) {
      file.model().set(HeaderWord.STEPS, 7);
      write(file.bytes() - 1, ByteBuffer.wrap(new byte[] {1}));
    }
    byte[] before = Files.readAllBytes(path);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> SharedFile.open(path, TensorLayout.ofVector(5_001), 0));
    try (SharedFile file = SharedFile.open(path, LAYOUT, 0)) {
      assertThat(file.model().get(HeaderWord.STEPS)).isEqualTo(7);
    }
    assertThat(path).hasBinaryContent(before);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-------");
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
    TensorLayout large = TensorLayout.ofVector(124_000_000);

    assertThatThrownBy(() -> SharedFile.open(path, large, 512 << 20))
        .isInstanceOf(NodeException.class)
        .hasMessageContainingAll("file needs 315 MiB", "512 MiB are available");
    assertThat(path).isEmptyFile();
  }

  private static long[] offsetsOf(SharedFile file, int regions) {
    return IntStream.range(0, regions).mapToLong(file::offsetOf).toArray();
  }

  private static long[] words(ByteBuffer bytes, int offset, int count) {
    return IntStream.range(0, count).mapToLong(i -> bytes.getLong(offset + 8 * i)).toArray();
  }

  private ByteBuffer contents() throws IOException {
    return ByteBuffer.wrap(Files.readAllBytes(path)).order(ORDER);
  }

  private void write(long offset, ByteBuffer bytes) throws IOException {
    try (FileChannel client = FileChannel.open(path, StandardOpenOption.WRITE)) {
      client.write(bytes, offset);
    }
  }
}
