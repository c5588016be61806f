package dev.starling.data.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.HeldOutData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleWeightsTest {
  private static final long SEED = 7;

  @TempDir private Path folder;

  @Test
  void shouldTakeWeightsFromAColumnThatIsNeitherFeatureNorTarget() throws IOException {
    String table = file("t.csv", "x,y,w\n", row -> row % 7 + "," + row % 2 + "," + weight(row));

    DataSplit data = DataSources.open(table + "?sample-weights=w", SEED);

    assertThat(data.schema().features()).isEqualTo(1);
    assertThreeToOne(data.train());
    assertThreeToOne(data.test());
    assertThat(DataSources.open(table + "?sample-weights=w&reading=6", SEED).test().weights())
        .isNull();
    assertThreeToOne(
        HeldOutData.open(DataSource.parse(table + "?sample-weights=w"), SEED, null).sets().test());
    assertThreeToOne(
        DataSources.readAll(
            DataSource.parse(table + "?sample-weights=w"), data.schema(), warning -> {}));
    assertThat(DataFingerprint.of(data, true))
        .isNotEqualTo(DataFingerprint.of(DataSources.open(table + "?without=w", SEED), true));
  }

  @Test
  void shouldWeighValidationRowsInNewRunsAndSaySoIfTheyHaveNoWeights() throws IOException {
    String table = file("t.csv", "x,y,w\n", row -> row % 7 + "," + row % 2 + "," + weight(row));
    String plain = file("v.csv", "x,y\n", row -> row % 7 + "," + row % 2);
    String source = table + "?sample-weights=w";

    assertThreeToOne(DataSources.open(source, SEED).validation());
    assertThreeToOne(DataSources.open(source + "&validation=" + table, SEED).validation());
    assertThat(DataSources.open(source + "&reading=5", SEED).validation().weights()).isNull();
    assertThat(DataSources.open(source + "&validation=" + plain, SEED).notes())
        .anyMatch(note -> note.contains("no sample weights"));
  }

  @Test
  void shouldNotNeedWeightsInATestFile() throws IOException {
    String table = file("t.csv", "x,y,w\n", row -> row % 7 + "," + row % 2 + "," + weight(row));
    String test = file("test.csv", "x,y\n", row -> row % 7 + "," + row % 2);

    assertThat(DataSources.open(table + "?sample-weights=w&test=" + test, SEED).test().size())
        .isEqualTo(40);
  }

  @Test
  void shouldTakeWeightsFromLibsvmLabelsWithOneForTheDefault() throws IOException {
    String file = file("t.libsvm", "", row -> (row % 2 == 0 ? "0" : "1:3") + " 1:" + (row + 1));

    DataSplit data = DataSources.open(file, SEED);

    assertThat(data.schema().target().classes()).containsExactly("0", "1");
    assertThreeToOne(data.train());
  }

  @ParameterizedTest
  @CsvSource({
    "-1, w, row 2 has the sample weight '-1'",
    "'', w, row 2 has the sample weight ''",
    "0, w, all training samples have the weight 0",
    "1, y, cannot be both the target and the sample weight",
    "1, v, has no column 'v'"
  })
  void shouldRefuseUnusableWeights(String cell, String column, String message) throws IOException {
    String table = file("t.csv", "w,x,y\n", row -> cell + "," + row % 7 + "," + row % 2);

    assertThatThrownBy(() -> DataSources.open(table + "?target=y&sample-weights=" + column, SEED))
        .hasMessageContaining(message);
  }

  private static int weight(int row) {
    return row % 2 == 0 ? 10 : 30;
  }

  /** Checks that the second class weighs three times the first, and that the mean weight is 1. */
  private static void assertThreeToOne(DataSet data) {
    double sum = IntStream.range(0, data.size()).mapToDouble(row -> 1 + 2 * data.target(row)).sum();
    for (int row = 0; row < data.size(); row++) {
      assertThat((double) data.weight(row))
          .isCloseTo((1 + 2 * data.target(row)) * data.size() / sum, within(1e-6));
    }
  }

  private String file(String name, String header, IntFunction<String> line) throws IOException {
    String rows = IntStream.range(0, 40).mapToObj(line).collect(Collectors.joining("\n"));
    return Files.writeString(folder.resolve(name), header + rows + "\n").toString();
  }
}
