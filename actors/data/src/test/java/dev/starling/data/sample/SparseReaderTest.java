package dev.starling.data.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataException;
import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.HeapFullException;
import dev.starling.data.Scale;
import dev.starling.data.libsvm.LibsvmRows;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.ReadSamples;
import dev.starling.data.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SparseReaderTest {
  private static final long SEED = 5;
  private static final int ROWS = 60;

  @TempDir private Path folder;

  @Test
  void shouldKeepTfIdfValuesAndDivideOthersByTheirLargestMagnitude() throws IOException {
    String file = file(row -> row % 2 + " 1:0.25 2:" + (row % 2 == 0 ? -40 : 10) + " 3:1e-6 90:0");

    DataSplit data = DataSources.open(file, SEED);

    assertThat(data.schema().scales().subList(0, 4))
        .containsExactly(Scale.NONE, new Scale(0, 40), new Scale(0, 1e-6), Scale.NONE);
    for (DataSet part : List.of(data.train(), data.validation(), data.test())) {
      assertThat(part.sparseRows().entries()).isEqualTo(3 * part.size());
      assertThat(row(part, 0))
          .hasSize(90)
          .startsWith(0.25f, part.target(0) == 0 ? -1 : 0.25f, 1, 0);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"reading=1", "reading=2", "reading=2&scale=none", "scale=standard"})
  void shouldStayDenseForStoredRunsAndOnRequest(String options) throws IOException {
    String file = counts(100);

    DataSplit data = DataSources.open(file + "?" + options + "&test=" + file, SEED);

    assertThat(data.train().isSparse()).isFalse();
    assertThat(data.test().isSparse()).isFalse();
  }

  @Test
  void shouldCentreAFileThatIsMostlyNonZero() throws IOException {
    DataSplit data = DataSources.open(file(row -> row % 2 + " 1:" + (100 + row) + " 3:1"), SEED);

    assertThat(data.train().isSparse()).isFalse();
    assertThat(data.schema().scales().get(0).mean()).isBetween(100.0, 160.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "?scale=none", "?scale=standard"})
  void shouldGivePredictTheFeaturesOfEvaluateAndIgnoreUnknownIndices(String options)
      throws IOException {
    DataSchema schema = DataSources.open(counts(100) + options, SEED).schema();
    String wider = file(row -> row % 2 + " 0:7 " + (1 + row) + ":3 100:2 101:5");

    DataSet evaluated = DataSources.readAll(DataSource.parse(wider), schema, warning -> {});
    List<float[]> predicted = new ArrayList<>();
    new LibsvmRows(TextFile.of(Path.of(wider)), schema)
        .forEachBlock(ReadSamples.byRow((cells, features) -> predicted.add(features.clone())));

    assertThat(evaluated.isSparse()).isEqualTo(!options.contains("standard"));
    assertThat(predicted).hasSize(ROWS);
    for (int row = 0; row < ROWS; row++) {
      assertThat(row(evaluated, row)).containsExactly(predicted.get(row));
    }
  }

  @Test
  void shouldTakeSampleWeightsAndStandardizeARegressionTarget() throws IOException {
    String file =
        file(row -> (row + 0.5) + (row % 2 == 0 ? "" : ":3") + " " + (1 + row % 2) + ":1");

    DataSet train = DataSources.open(file + "?features=50", SEED).train();

    assertThat(train.isSparse()).isTrue();
    assertThat(IntStream.range(0, train.size()).mapToDouble(train::target).sum())
        .isCloseTo(0, within(1e-4));
    double unit = train.weight(0) / (1 + 2 * train.feature(0, 1));
    for (int row = 0; row < train.size(); row++) {
      assertThat(train.weight(row) / unit).isCloseTo(1 + 2 * train.feature(row, 1), within(1e-5));
    }
  }

  @Test
  void shouldFingerprintThePositionsOfTheValues() throws IOException {
    String one = fingerprint(file(row -> row % 2 + " 1:1 50:1"));

    assertThat(fingerprint(file(row -> row % 2 + " 1:1 7:0 50:1"))).isEqualTo(one);
    assertThat(fingerprint(file(row -> row % 2 + " 2:1 50:1"))).isNotEqualTo(one);
  }

  @Test
  void shouldBecomeDenseOnlyForAModelThatCentresItsInputs() throws IOException {
    DataSplit data = DataSources.open(file(row -> row % 2 + " 2:1 50:1"), SEED);

    DataSet halved = rescaled(data, new Scale(0, 2));
    DataSet centred = rescaled(data, new Scale(1, 2));

    assertThat(halved.isSparse()).isTrue();
    assertThat(row(halved, 0)).startsWith(0, 0.5f, 0);
    assertThat(row(centred, 0)).startsWith(-0.5f, 0, -0.5f);
  }

  @Test
  void shouldRefuseAnIndexWhoseModelCannotFit() throws IOException {
    String file = counts(2_000_000_000);

    assertThatThrownBy(() -> DataSources.open(file, SEED))
        .isInstanceOf(HeapFullException.class)
        .hasMessageContaining("2,000,000,000 features");
  }

  @Test
  void shouldRefuseAValueBeyondFloat32() throws IOException {
    String file = file(row -> row % 2 + " 50:1e60");

    assertThatThrownBy(() -> DataSources.open(file + "?scale=none", SEED))
        .isInstanceOf(DataException.class)
        .hasMessageContaining("column 50; all values must be finite");
  }

  private static DataSet rescaled(DataSplit data, Scale scale) {
    DataSchema schema = data.schema();
    return SchemaChange.of(
            data, schema.scaled(Collections.nCopies(schema.features(), scale), Scale.NONE))
        .train();
  }

  private static String fingerprint(String file) {
    return DataFingerprint.of(DataSources.open(file, SEED), true);
  }

  private static float[] row(DataSet data, int row) {
    float[] features = new float[data.features()];
    for (int i = 0; i < features.length; i++) {
      features[i] = data.feature(row, i);
    }
    return features;
  }

  private String counts(int width) throws IOException {
    return file(row -> row % 2 + " " + (1 + row % 9) + ":" + (1 + row % 5) + " " + width + ":4");
  }

  private String file(IntFunction<String> line) throws IOException {
    Path file = Files.createTempFile(folder, "samples", ".libsvm");
    return Files.write(file, IntStream.range(0, ROWS).mapToObj(line).toList()).toString();
  }
}
