package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ARFF and JSON have marks of their own for a missing value, so NA is a value there. */
class MissingMarksTest {
  private static final String ARFF =
      "@relation r\n@attribute x real\n@attribute from {NA,EU}\n@attribute to {NA,'?',1}\n@data\n"
          + "1,NA,NA\n?,EU,'?'\nnan,?,1\n4,EU,?\n".repeat(10);
  private static final String JSON =
"""
{"x": 1, "from": "NA", "to": "NA"}
{"x": null, "from": "EU", "to": "?"}
{"x": NaN, "from": null, "to": "1"}
{"x": 4, "from": "EU", "to": null}
"""
          .repeat(10);

  @TempDir private Path folder;

  @ParameterizedTest(name = "format {index}")
  @ValueSource(ints = {0, 1})
  void shouldKeepDeclaredValuesAndStrings(int format) throws IOException {
    String text = List.of(ARFF, JSON).get(format);
    Path file = Files.writeString(folder.resolve("north.data"), text);
    Files.writeString(folder.resolve("south.data"), text);

    for (Path source : List.of(file, folder)) {
      DataSplit data = DataSources.open(source.toString(), 1);
      DataSchema schema = data.schema();

      assertThat(schema.target().classes()).containsExactly("1", "?", "NA");
      assertThat(schema.columns().get(0).isCategorical()).isFalse();
      assertThat(schema.columns().get(1).categories()).containsExactly("EU", "NA", "");
      assertThat(data.train().size()).isEqualTo(source.equals(file) ? 21 : 42);
      assertThat(
              DataFingerprint.of(
                  DataSources.open(DataSource.parse(source.toString()), 1, schema), true))
          .isEqualTo(DataFingerprint.of(data, true));
      assertThat(ReadSamples.encode(schema, Map.of("from", "NA"))).endsWith(0, 1, 0);
      assertThat(ReadSamples.encode(schema, Map.of("from", "n/a"))).endsWith(0, 0, 1);
    }
  }

  @Test
  void shouldKeepTheReadingOfEarlierRunsAndModels() throws IOException {
    Path file = Files.writeString(folder.resolve("a.jsonl"), JSON.replace("\"?\"", "\"2\""));

    DataSchema schema = DataSources.open(file + "?reading=3", 1).schema();

    assertThat(schema.target().classes()).containsExactly("1", "2");
    List<Float> missing = new ArrayList<>();
    PredictionInputs.open(SourceSpec.parse(file.toString()), schema)
        .forEachBlock(ReadSamples.byRow((cells, features) -> missing.add(features[2])));
    assertThat(missing).startsWith(1f, 0f, 1f, 0f);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "&categorical=from&max-categories=1"})
  void shouldKeepARareValueWhicheverSetItIsIn(String options) throws IOException {
    String rows = "EU,.1\nEU,.2\nAS,.3\n".repeat(4) + "NA,.4\n";
    Path file =
        Files.writeString(
            folder.resolve("a.arff"),
            "@relation r\n@attribute from string\n@attribute y real\n@data\n" + rows);

    for (int seed = 1; seed <= 20; seed++) {
      assertThat(
              DataSources.open(file + "?missing=refuse" + options, seed)
                  .schema()
                  .columns()
                  .get(0)
                  .categories())
          .as("seed %d", seed)
          .contains("NA");
    }
  }

  @Test
  void shouldReadTheLabelsOfLeafLiterally() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("leaf.json"),
"""
{"user_data": {"u": {"x": [[5], [NaN], [3], [9], [2]], "y": ["NA", "EU", "NA", "EU", null]}}}
""");

    assertThat(DataSources.open(file.toString(), 1).schema().target().classes())
        .containsExactly("EU", "NA");
  }
}
