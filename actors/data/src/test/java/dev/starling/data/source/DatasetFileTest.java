package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.DatasetReference;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetFileTest {
  private static final long SEED = Long.getLong("starling.fuzz.seed", 7);

  @TempDir Path folder;

  @Test
  void shouldKeepGivenSetsAndHoldOutTheOthersWithExactRowNumbersAndUnscaledLabels()
      throws IOException {
    DataSplit data = DataSources.open(write(bytes(100, 0, 30, "[]", 1000)), SEED);

    assertThat(rowsOf(data.test())).isEqualTo(IntStream.range(100, 130).boxed().toList());
    assertThat(rowsOf(data.train())).hasSize(90).allMatch(row -> row < 100);
    assertThat(rowsOf(data.validation()))
        .hasSize(10)
        .doesNotContainAnyElementsOf(rowsOf(data.train()));
    assertThat(data.sourceRows().training().stream().boxed()).isEqualTo(rowsOf(data.train()));
    assertThat(data.test().target(29)).isEqualTo(129);
    assertThat(data.train().subset(new int[] {1}).dataset().file())
        .isEqualTo(folder.resolve("data"));
  }

  @Test
  void shouldMatchClassesWithThoseOfASavedModelByName() throws IOException {
    DataSchema known =
        DataSources.open(write(bytes(9, 0, 0, "[\"a\", \"b\", \"c\"]", 3)), SEED).schema();

    DataSet other = readAll(bytes(2, 0, 0, "[\"b\", \"c\"]", 2), known);

    assertThat(List.of(other.target(0), other.target(1))).containsExactly(1f, 2f);
    assertThatThrownBy(() -> readAll(bytes(2, 0, 0, "[\"a\", \"d\"]", 2), known))
        .hasMessageEndingWith("the model has no class 'd'");
    assertThatThrownBy(() -> readAll(bytes(2, 0, 0, "[]", 2), known))
        .hasMessageContaining("the model predicts classes");
    assertThatThrownBy(
            () -> readAll(bytes(2, 0, 0, "[]", 2), DataSources.open("digits", SEED).schema()))
        .hasMessageContaining("the model was trained on a table or on images");
  }

  @Test
  void shouldTrainOnSamplesWithTheIgnoredLabelAndNeverScoreThem() throws IOException {
    byte[] content = bytes(100, 0, 30, "[\"a\", \"b\"]", 2);
    for (int row = 0; row < 130; row += 3) {
      ByteBuffer.wrap(content).putFloat(content.length - 8 * (130 - row) + 4, -1);
    }

    DataSplit data = DataSources.open(write(content), SEED);

    assertThat(rowsOf(data.validation())).hasSize(7).noneMatch(row -> row % 3 == 0);
    assertThat(rowsOf(data.test())).hasSize(20).noneMatch(row -> row % 3 == 0);
    assertThat(rowsOf(data.train())).hasSize(93);
    assertThat(data.notes()).singleElement().asString().startsWith("34 training samples");
  }

  @Test
  void shouldReadOrRefuseADamagedFile() throws IOException {
    System.out.println("seed " + SEED);
    Random random = new Random(SEED);
    byte[] whole = bytes(6, 2, 2, "[\"a\", \"b\"]", 2);
    for (int trial = 0; trial < 300; trial++) {
      byte[] damaged =
          Arrays.copyOf(whole, trial % 3 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      String name = write(damaged);

      Throwable refusal = catchThrowable(() -> DataSources.open(name, SEED));

      assertThat(refusal).matches(fault -> fault == null || fault instanceof DataException);
    }
  }

  private DataSet readAll(byte[] content, DataSchema known) throws IOException {
    return DataSources.readAll(DataSource.parse(write(content)), known, warning -> {});
  }

  private String write(byte[] content) throws IOException {
    return "dataset:" + Files.write(folder.resolve("data"), content);
  }

  /** Returns a file without samples, whose labels are the row numbers modulo {@code labels}. */
  private static byte[] bytes(int train, int validation, int test, String classes, int labels) {
    byte[] header =
        "{\"train\": %d, \"validation\": %d, \"test\": %d, \"classes\": %s}"
            .formatted(train, validation, test, classes)
            .getBytes(StandardCharsets.UTF_8);
    int rows = train + validation + test;
    ByteBuffer file = ByteBuffer.allocate(8 + header.length + 8 * rows);
    file.put("SDF1".getBytes(StandardCharsets.UTF_8)).putInt(header.length).put(header);
    IntStream.range(0, rows).forEach(row -> file.putFloat(0.5f).putFloat(row % labels));
    return file.array();
  }

  private static List<Integer> rowsOf(DataSet set) {
    return IntStream.range(0, set.size())
        .mapToObj(row -> (int) set.feature(row, DatasetReference.ROW_FEATURE))
        .toList();
  }
}
