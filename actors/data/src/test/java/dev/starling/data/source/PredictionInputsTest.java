package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.sample.PredictionInput;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PredictionInputsTest {
  private static final DataSchema PLANTS =
      new DataSchema(
          List.of(
              FeatureColumn.ofNumbers("height", 2, new Scale(1, 0.5)),
              new FeatureColumn(
                  "colour",
                  List.of("red", FeatureColumn.MISSING),
                  0,
                  List.of(new Scale(0.5, 0.5), Scale.NONE))),
          Target.ofClasses("kind", List.of("oak", "elm")));

  private record Told(List<String> columns, List<List<String>> cells, List<List<Float>> features) {}

  @Test
  void shouldReadColumnsByNameInAnyOrderAndCarryTheOthers() {
    Told told = read("id,colour,height\n007,red,1.5\n8,green,\n9,NA,2\n", "-");
    assertThat(told.columns()).containsExactly("id", "colour", "height");
    assertThat(told.cells())
        .containsExactly(
            List.of("007", "red", "1.5"), List.of("8", "green", ""), List.of("9", "NA", "2"));
    assertThat(told.features())
        .containsExactly(List.of(1f, 1f, 0f), List.of(2f, -1f, 0f), List.of(2f, -1f, 1f));
  }

  @Test
  void shouldMatchThePandasDefaultLabelsByNameUnlessTheTableCountsAnew() {
    DataSchema gapped =
        new DataSchema(
            Stream.of("0", "2", "3")
                .map(name -> FeatureColumn.ofNumbers(name, 0, Scale.NONE))
                .toList(),
            PLANTS.target());
    for (String table :
        List.of(
            "3,0,2\n7,5,6\n", "0,1,2,3,kind\n5,9,6,7,oak\n", "0,1,2\n5,6,7\n", "a,b,c\n5,6,7\n")) {
      assertThat(read(table, "-?header=yes", gapped).features())
          .as(table)
          .containsExactly(List.of(5f, 6f, 7f));
    }
    assertThatThrownBy(() -> read("3,0,kind\n7,5,1\n", "-?header=yes", gapped))
        .hasMessageContaining("the model needs '2'");
  }

  @Test
  void shouldWarnOfCategoriesNotSeenInTraining() {
    PredictionInput input =
        PredictionInputs.open(
            SourceSpec.parse("-"),
            new ByteArrayInputStream(
                "colour,height\nRed,1\nred,2\n,3\nblue,4\nRed,5\n"
                    .getBytes(StandardCharsets.UTF_8)),
            PLANTS);
    assertThat(input.warnings()).isEmpty();
    input.forEachBlock(ReadSamples.byRow((cells, features) -> {}));
    assertThat(input.warnings())
        .containsExactly(
            "column 'colour': 3 rows contain 'Red', 'blue', not seen in training and "
                + "treated as unknown; known categories: 'red'");
  }

  @Test
  void shouldKnowTheHeaderOfASingleRowByItsNames() {
    DataSchema words =
        new DataSchema(
            List.of(
                new FeatureColumn(
                    "colour", List.of("red", "blue"), 0, List.of(Scale.NONE, Scale.NONE))),
            PLANTS.target());
    assertThat(read("colour,kind\nblue,elm\n", "-", words).features())
        .containsExactly(List.of(0f, 1f));
  }

  @Test
  void shouldWriteNumbersPlainlyWithADecimalComma() {
    Told told = read("height;colour;price\n1,5;red;1.234,5\n2,5;red;-3,25\n", "-");
    assertThat(told.cells())
        .containsExactly(List.of("1.5", "red", "1234.5"), List.of("2.5", "red", "-3.25"));
    assertThat(told.features().get(0).get(0)).isEqualTo(1f);
  }

  @Test
  void shouldReadAStreamThatIsLongerThanWhatIsLookedAt() throws IOException {
    String rows = "1.5,red,größer\n".repeat(100_000);
    byte[] text = ("height,colour,note\n" + rows).getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream zipped = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(zipped)) {
      out.write(text);
    }
    for (byte[] bytes : List.of(text, zipped.toByteArray())) {
      int[] count = {0};
      PredictionInputs.open(SourceSpec.parse("-"), new ByteArrayInputStream(bytes), PLANTS)
          .forEachBlock(
              ReadSamples.byRow(
                  (cells, features) -> count[0] += cells.get(2).text().equals("größer") ? 1 : 0));
      assertThat(count[0]).isEqualTo(100_000);
    }
  }

  @Test
  void shouldReadWideCharactersWhereTheBeginningEndsInTheMiddleOfThem() {
    String rows = "1.5,red,größer\r\n".repeat(20_000);
    byte[] text = ("\uFEFFheight,colour,note\r\n" + rows).getBytes(StandardCharsets.UTF_16LE);
    int[] count = {0};
    PredictionInputs.open(SourceSpec.parse("-"), new ByteArrayInputStream(text), PLANTS)
        .forEachBlock(ReadSamples.byRow((cells, features) -> count[0]++));
    assertThat(count[0]).isEqualTo(20_000);
  }

  @Test
  void shouldTakeImagesAsTheyWereTrainedOn() {
    DataSplit digits = DataSources.open("digits", 7);
    StringBuilder header = new StringBuilder("p0");
    StringBuilder row = new StringBuilder("16");
    for (int i = 1; i < 64; i++) {
      header.append(",p").append(i);
      row.append(",4");
    }
    Told told = read(header + "\n" + row + "\n", "-", digits.schema());
    assertThat(told.features().get(0)).startsWith(1f, 0.25f).hasSize(64);
  }

  @Test
  void shouldReadLinesOfIndicesAndValues() {
    DataSchema numbered =
        new DataSchema(
            List.of(
                FeatureColumn.ofNumbers("1", 0, new Scale(0, 2)),
                FeatureColumn.ofNumbers("2", 0, new Scale(0, 2))),
            PLANTS.target());
    Told told = read("0 2:4 7:1\n1 1:2 # last\n", "-", numbered);
    assertThat(told.features()).containsExactly(List.of(0f, 2f), List.of(1f, 0f));
    assertThat(told.cells()).containsExactly(List.of("0"), List.of("1"));
  }

  @ParameterizedTest
  @CsvSource({
    "'height\n1\n2\n', needs 'colour'",
    "'height,colour\n1,red\ntall,red\n', 'row 3, height contains ''tall'''",
    "'height,colour\n1,red\n2,red,3\n', row 3 has 3 columns where most have 2",
    "'height,colour,id\n1,red,1\n2\n3,red,1\n', row 3 has 1 columns where most have 3",
    "'height,colour\n1e300,red\n', 'row 2, height has the value 1.0E300, which exceeds'",
    "'', standard input is empty",
  })
  void shouldNameTheRowAndTheColumnThatAreWrong(String text, String words) {
    assertThatThrownBy(() -> read(text, "-"))
        .isInstanceOf(DataException.class)
        .hasMessageStartingWith("standard input")
        .hasMessageContaining(words);
  }

  @Test
  void shouldReadAFileWithItsOptions(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("plants.txt");
    Files.write(file, "height;colour;größe\n1;red;2\n".getBytes(StandardCharsets.ISO_8859_1));
    PredictionInput input =
        PredictionInputs.open(SourceSpec.parse(file + "?encoding=ISO-8859-1"), PLANTS);
    assertThat(input.columns()).containsExactly("height", "colour", "größe");
    assertThat(input.notes()).isEmpty();
    assertThatThrownBy(() -> PredictionInputs.open(SourceSpec.parse("digits"), PLANTS))
        .hasMessageContaining("cannot be used as prediction input");
    assertThatThrownBy(() -> PredictionInputs.open(SourceSpec.parse("nowhere.csv"), PLANTS))
        .hasMessage("nowhere.csv: there is no such file");
  }

  private static Told read(String text, String spec) {
    return read(text, spec, PLANTS);
  }

  private static Told read(String text, String spec, DataSchema schema) {
    PredictionInput input =
        PredictionInputs.open(
            SourceSpec.parse(spec),
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
            schema);
    Told told = new Told(input.columns(), new ArrayList<>(), new ArrayList<>());
    input.forEachBlock(
        ReadSamples.byRow((cells, features) -> {
          told.cells().add(cells.stream().map(PredictionInput.Cell::text).toList());
          List<Float> row = new ArrayList<>();
          for (float feature : features) {
            row.add(feature);
          }
          told.features().add(row);
        }));
    return told;
  }
}
