package dev.starling.data.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataSplit;
import dev.starling.data.sample.HoldOut;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartitionsFileTest {
  private static final long SEED = 7;

  @TempDir Path folder;

  @Test
  void shouldCountTheRowsOfATableWithThoseThatAreHeldOutOrLackATarget() throws IOException {
    // The target of a row is its number, and row 3 has none.
    String rows =
        IntStream.range(0, 40)
            .mapToObj(row -> (row * 7 % 11) + "," + (row == 3 ? "" : row) + "\n")
            .collect(Collectors.joining());
    Path table = Files.writeString(folder.resolve("table.csv"), "x,y\n" + rows);
    DataSplit data = DataSources.open(table + "?task=regression&scale=none", SEED);
    List<Integer> trained =
        IntStream.range(0, data.train().size())
            .mapToObj(row -> (int) data.train().target(row))
            .toList();
    List<List<Integer>> given = List.of(range(0, 25), range(20, 40));

    Partitions partitions = partition(data, given.toString(), 2);

    for (int learner = 0; learner < 2; learner++) {
      assertThat(Arrays.stream(partitions.rows(learner)).mapToObj(trained::get))
          .containsExactlyElementsOf(
              given.get(learner).stream().filter(trained::contains).toList());
    }
  }

  @ParameterizedTest
  @CsvSource({"digits, 1797, true", "fashion-mini, 6000, false"})
  void shouldCountImagesBeforeAnyAreHeldOutAlsoUnderAStoredSchema(
      String name, int images, boolean holdsOutTest) throws IOException {
    DataSplit data =
        DataSources.open(DataSource.parse(name), SEED, DataSources.open(name, SEED).schema());
    int[] training = HoldOut.rowsOf(0, HoldOut.parts(name, images, SEED, true, holdsOutTest));

    Partitions partitions =
        partition(data, "[[%d, %d], [%d]]".formatted(training[900], training[5], training[5]), 2);

    assertThat(partitions.rows(0)).containsExactly(5, 900);
    assertThat(partitions.rows(1)).containsExactly(5);
    assertThat(partitions.repeatsRows()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[[0], [10]] | gives learner 1 the row 10, but the data have the rows 0 to 9",
        "[[-1], [1]] | gives learner 0 the row -1",
        "[[0], []] | gives learner 1 no training row",
        "[[0], [1], [2]] | has 3 partitions, but run.learners is 2",
        "[[0], [1.5]] | must be JSON with a list of row numbers per learner",
        "[[0], [null]] | must be JSON",
        "[[0], null] | must be JSON",
        "[[0], [1]] [[2]] | must be JSON",
        "[0, 1] | must be JSON",
        "[] | must be JSON",
        "{} | must be JSON",
        "{\"0\": [0], \"1\": null} | must be JSON",
        "{\"0\": [0], \"1\": [1.5]} | must be JSON",
        "{\"0\": [0], \"1\": [1], \"1\": [2]} | must be JSON",
        "null | must be JSON",
        "'' | must be JSON"
      })
  void shouldNameTheFileAndWhatIsWrongInIt(String json, String message) {
    DataSplit data = DataSources.open("synthetic:sine?samples=10", SEED);

    assertThatThrownBy(() -> partition(data, json, 2))
        .isInstanceOf(DataException.class)
        .hasMessageContaining("partitions.json " + message);
  }

  @ParameterizedTest
  @CsvSource({"2, 9, 10", "-3, -1, 0", "10, 9, a"})
  void shouldOrderTheClientsOfAnObjectByNumberIfAllNamesAreNumbers(
      String first, String second, String third) throws IOException {
    DataSplit data = DataSources.open("synthetic:sine?samples=10", SEED);
    String json = "{\"%s\": [2], \"%s\": [0], \"%s\": [1]}".formatted(third, first, second);

    Partitions partitions = partition(data, json, 3);

    for (int learner = 0; learner < 3; learner++) {
      assertThat(partitions.rows(learner)).containsExactly(learner);
    }
  }

  private Partitions partition(DataSplit data, String json, int learners) throws IOException {
    Path file = Files.writeString(folder.resolve("partitions.json"), json);
    return Partitioners.parse("file:" + file).partition(data, learners, SEED);
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }
}
