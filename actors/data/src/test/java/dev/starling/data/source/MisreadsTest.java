package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Inputs on which the detection of totals, units and encodings could go wrong. */
class MisreadsTest {
  private static final String ROWS = "1.5,2.5,3.5\n4.5,0.5,2.25\n2.75,7.5,1.25\n".repeat(5);

  @TempDir Path folder;

  @Test
  void shouldKeepTheCategoryAverageBesideColumnsThatVaryLittle() {
    String rows = "good,2019,1009,a\npoor,2020,1013,b\naverage,2022,1017,a\n".repeat(10);

    assertThat(ReadSamples.ofTable("rating,year,hPa,y\n" + rows, "").targets()).hasSize(30);
  }

  @Test
  void shouldKeepTheCategoryAllBesideAConstantColumn() {
    String rows = "men,2020,a\nwomen,2020,b\nall,2020,a\n".repeat(10);

    assertThat(ReadSamples.ofTable("group,year,y\n" + rows, "").targets()).hasSize(30);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a,b,y\n", ""})
  void shouldKeepAFirstSampleWithTypographicMinusSigns(String header) {
    ReadSamples read = ReadSamples.ofTable(header + "−1.5,−2.5,−0.5\n" + ROWS, "");

    assertThat(read.features()).hasSize(16);
    assertThat(read.features().get(0)).containsExactly(-1.5, -2.5);
  }

  @Test
  void shouldKeepAFirstSampleWhoseNumbersAreUnknown() {
    String table = "a,b,y\nunknown,unknown,rare\n" + "1,2,x\n3,5,z\n".repeat(10);

    assertThat(ReadSamples.ofTable(table, "?task=classification").targets()).hasSize(21);
  }

  @Test
  void shouldDropTheTotalOfAmountsInParentheses() {
    String table = "item,a,y\n" + "p,(5),1.5\nq,2,(4)\n".repeat(3) + "Total,(9),(7.5)\n";

    assertThat(ReadSamples.ofTable(table, "").targets()).hasSize(6);
  }

  @Test
  void shouldReportTheRowsDroppedFromTheFileOfASite() throws IOException {
    Files.writeString(folder.resolve("north.csv"), "a,b,y\nkg,cm,s\n" + ROWS);
    Files.writeString(folder.resolve("south.csv"), "a,b,y\n" + ROWS);

    DataSplit split = DataSources.open("csv:" + folder, 1);

    assertThat(split.notes()).anyMatch(note -> note.matches(".*north.csv.*dropped as units.*"));
  }

  /** Releases have read these files in the second code page, which is not always the right one. */
  @ParameterizedTest
  @CsvSource({
    "windows-1250, windows-1250, Łódź, Świętokrzyskie",
    "windows-1250, windows-1252, Łódź, Świętokrzyskie",
    "windows-1250, windows-1250, příliš, kůň",
    "windows-1250, windows-1252, příliš, kůň",
    "windows-1252, ISO-8859-7, Größe, Grüße",
    "windows-1254, windows-1254, Eskişehir, Diyarbakır Muğla",
    "x-windows-949, x-windows-949, 똠방각하 서울특별시, 부산광역시"
  })
  void shouldPredictInTheCodePageThatHasTheSpellingsOfTheModel(
      String written, String trained, String first, String second) throws IOException {
    String table = "town,y\n" + "%s,a\n%s,b\n".formatted(first, second).repeat(20);
    byte[] bytes = table.getBytes(Charset.forName(written));
    Path file = Files.write(folder.resolve("towns.csv"), bytes);
    DataSchema schema = DataSources.open(file + "?encoding=" + trained, 1).schema();
    List<Float> hot = new ArrayList<>();

    PredictionInputs.open(SourceSpec.parse(file.toString()), schema)
        .forEachBlock(ReadSamples.byRow((cells, features) -> hot.add(features[0] + features[1])));
    PredictionInputs.open(SourceSpec.parse("-"), new ByteArrayInputStream(bytes), schema)
        .forEachBlock(ReadSamples.byRow((cells, features) -> hot.add(features[0] + features[1])));

    assertThat(schema.columns().get(0).categories().contains(first))
        .isEqualTo(written.equals(trained));
    assertThat(hot).hasSize(80).containsOnly(1f);
  }
}
