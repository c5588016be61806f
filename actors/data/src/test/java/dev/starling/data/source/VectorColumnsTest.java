package dev.starling.data.source;

import static dev.starling.data.source.ParquetTablesTest.assertSameFeatures;
import static dev.starling.data.source.ParquetTablesTest.features;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.SourceSpec;
import dev.starling.data.parquet.ParquetFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VectorColumnsTest {
  private static final String LABEL = "required int32 y;";
  private static final String SPARK =
      "optional group v { required int32 type (INT_8); optional int32 size;"
          + list("indices", "required int32")
          + list("values", "required double")
          + "}";
  private static final String LIST = list("v", "optional float");

  @TempDir Path folder;
  @TempDir Path other;

  private static String list(String name, String element) {
    return "optional group %s (LIST) { repeated group list { %s element; } }"
        .formatted(name, element);
  }

  /** Returns 60 rows that cycle through the forms, with a number for # and a label for @. */
  private static List<String> rows(String... forms) {
    return IntStream.range(0, 60)
        .mapToObj(i -> forms[i % forms.length].replace("#", i + ".1").replace("@", "" + i % 2))
        .toList();
  }

  private Path write(String name, String fields, String... forms) throws IOException {
    return ParquetFiles.write(folder.resolve(name + ".parquet"), fields, "{}", rows(forms));
  }

  private Path csv(String... forms) throws IOException {
    return Files.writeString(
        other.resolve("a.csv"), "v.0,v.1,v.2,y\n" + String.join("\n", rows(forms)));
  }

  private static List<String> names(String source) {
    return DataSources.open(source, 1).schema().columns().stream()
        .map(FeatureColumn::name)
        .toList();
  }

  @Test
  void shouldReadSparksDenseAndSparseVectorsAsTheSameColumnsInCsv() throws IOException {
    assertSameFeatures(
        write("a", LABEL + SPARK, "@,", "@,1;;;[# 2 3]", "@,0;3;[0 2];[4 #]", "@,0;3;[];[]"),
        csv(",,,@", "#,2,3,@", "4,0,#,@", "0,0,0,@"));
    assertThat(names(folder + "?target=1&without=v.type,v.size,v.1")).containsExactly("v.0", "v.2");
  }

  @Test
  void shouldReadListsWithNullsInPartsAndClients() throws IOException {
    write("a", LIST + LABEL, "[],@", "[# null 3],@", ",@", "[1 # 0.3],@");
    assertSameFeatures(folder, csv(",,,@", "#,,3,@", ",,,@", "1,#,0.3,@"));
    Path nulls = write("b", LIST + LABEL, ",@");
    assertThat(names(folder + "?parts=clients")).containsExactly("v.0", "v.1", "v.2");
    assertThat(DataSources.open(folder + "?test=" + nulls, 1).test().size()).isEqualTo(60);
  }

  @Test
  void shouldReadAVectorBesideOtherFeaturesOnlyIfItIsNamed() throws IOException {
    Path file =
        write("a", "required double x;" + LABEL + SPARK, "#,@,1;;;[# 2]", "#,@,0;2;[1];[#]");
    write("b", "required double x;" + LABEL, "#,@");
    assertThat(names(file.toString())).containsExactly("x");
    assertThat(names(file + "?without=v")).containsExactly("x");
    assertThat(names(file + "?without=x")).containsExactly("v.0", "v.1");
    assertThat(names(folder + "?keep=v")).containsExactly("x", "v.0", "v.1");
    assertThat(
            features(
                PredictionInputs.open(
                    SourceSpec.parse(file.toString()),
                    DataSources.open(file + "?keep=v", 1).schema())))
        .hasSize(60);
  }

  @Test
  void shouldKeepTheColumnsOfStoredRunsAndModels() throws IOException {
    Path file = write("a", LABEL + SPARK, "@,1;;;[# 2]", "@,0;2;[1];[#]");
    DataSchema stored = DataSources.open(file + "?target=y&reading=5", 1).schema();
    assertThat(stored.columns())
        .extracting(FeatureColumn::name)
        .containsExactly("v.type", "v.size");
    assertThat(PredictionInputs.open(SourceSpec.parse(file.toString()), stored).columns())
        .containsExactly("y", "v.type", "v.size");
  }

  @Test
  void shouldSkipRaggedListsAndRefuseNamedOnes() throws IOException {
    Path file =
        write(
            "a",
            list("tokens", "optional int32") + list("tags", "optional binary") + LIST + LABEL,
            "[1],[a],[#],@",
            "[1 2],[b],[#],@");
    assertThat(names(file.toString())).containsExactly("v.0");
    assertThatThrownBy(() -> names(file + "?keep=tokens"))
        .hasMessageContaining("row 2 has 2 elements in 'tokens' instead of 1");
    assertThatThrownBy(() -> names(file + "?keep=tags"))
        .hasMessageContaining("only lists of numbers");
    assertThatThrownBy(() -> names(file + "?without=v")).hasMessageContaining("one length");
  }

  @Test
  void shouldNoticeAnotherLengthInAPartOrALaterFile() throws IOException {
    Path shorter = write("a", LIST + LABEL, "[# 1],@");
    Path longer = write("b", LIST + LABEL, "[# 1 2],@");
    assertThatThrownBy(() -> names(folder.toString()))
        .hasMessageStartingWith(longer + ": row 1 has 3 elements");
    assertThatThrownBy(() -> names(longer + "?test=" + shorter))
        .hasMessageContaining("needs 'v.2'");
    assertThat(DataSources.open(shorter + "?test=" + longer, 1).notes())
        .anyMatch(note -> note.contains("the model reads only the first 2"));
  }

  @Test
  void shouldTakeAnElementForTheTargetOnlyByItsName() throws IOException {
    write("y=0/a", LIST, "[# 1 #]");
    write("y=1/a", LIST, "[# 2 #]");
    for (String options : List.of("", "?target=3")) {
      assertThatThrownBy(() -> names(folder + options))
          .hasMessageContaining("'v.2', an element of a vector");
    }
    assertThat(names(folder + "?target=y")).containsExactly("v.0", "v.1", "v.2");
    assertThat(names(folder + "?target=v.2")).containsExactly("v.0", "v.1", "y");
  }

  @Test
  void shouldNumberTheColumnsWithoutTheFieldsOfSparksVector() throws IOException {
    Path file = write("a", SPARK + LABEL + "required double x;", "1;;;[# 2],@,#");
    assertThat(names(file + "?target=1&without=2")).containsExactly("v.0", "v.1");
    assertThatThrownBy(() -> names(file + "?target=3&without=4"))
        .hasMessageContaining("no feature column besides y");
  }
}
