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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
  void shouldLayOutVersion2AsDocumented() throws IOException {
    try (SharedFile file = SharedFile.open(path, 2, LAYOUT, Long.MAX_VALUE);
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

  /** The offsets are those of the released nodes, which had only this version. */
  @Test
  void shouldLayOutVersion1AsBefore() throws IOException {
    try (SharedFile file = SharedFile.open(path, 1, LAYOUT, Long.MAX_VALUE);
        ExternalLearner node = new ExternalLearner(file.model());
        ParameterVector move = ParameterVector.allocate(1)) {
      assertThat(offsetsOf(file, 5))
          .containsExactly(PAGE, 2 * PAGE, 3 * PAGE, 11 * PAGE, 19 * PAGE);
      write(3 * PAGE + 4_097 * 4, ByteBuffer.allocate(4).order(ORDER).putFloat(0, 2.5f));
      write(13 * 8, ByteBuffer.allocate(8).order(ORDER).putLong(0, 1));
      file.model().set(HeaderWord.STEPS, 7);

      move.fill(1);
      node.mirror().add(4_097, new ParameterView().wrap(move, 0, 1));
      node.mirror().flush();
      file.standIn().run();
    }

    ByteBuffer bytes = contents();
    assertThat(Files.readAllBytes(path))
        .hasSize(3 * PAGE + 3 * 32_768)
        .startsWith('S', 'T', 'R', 'G', 'R', 'P', 0, 1);
    assertThat(bytes.getLong(9 * 8)).isEqualTo(7);
    assertThat(words(bytes, 16 * 8, 2)).as("FILLED").containsExactly(0, 1);
    assertThat(bytes.getFloat(2 * PAGE)).as("the weight of the first block").isZero();
    float weight = bytes.getFloat(2 * PAGE + 4);
    assertThat((1 - weight) * 2.5f + weight * bytes.getFloat(19 * PAGE + 4_097 * 4))
        .isEqualTo(3.5f);
  }

  @ParameterizedTest(name = "version {0}")
  @ValueSource(ints = {1, 2})
  void shouldKeepTheFileForARestartedNodeOfTheSameModelAndOwner(int version) throws IOException {
    try (SharedFile file = SharedFile.open(path, version, LAYOUT, Long.MAX_VALUE)) {
      file.model().set(HeaderWord.STEPS, 7);
      write(file.bytes() - 1, ByteBuffer.wrap(new byte[] {1}));
    }
    byte[] before = Files.readAllBytes(path);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> SharedFile.open(path, version, TensorLayout.ofVector(5_001), 0));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SharedFile.open(path, 3 - version, LAYOUT, 0));
    try (SharedFile file = SharedFile.open(path, version, LAYOUT, 0)) {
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
        .isThrownBy(() -> SharedFile.open(path, 2, LAYOUT, Long.MAX_VALUE))
        .withMessageContaining("must be empty");
    assertThat(path).hasContent("notes");
  }

  @ParameterizedTest(name = "version {0}")
  @CsvSource({"1, 1420", "2, 315"})
  void shouldRefuseAModelBeyondTheAvailableMemory(int version, int fileMib) {
    TensorLayout large = TensorLayout.ofVector(124_000_000);

    assertThatThrownBy(() -> SharedFile.open(path, version, large, 512 << 20))
        .isInstanceOf(NodeException.class)
        .hasMessageContainingAll("file needs " + fileMib + " MiB", "512 MiB are available");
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
