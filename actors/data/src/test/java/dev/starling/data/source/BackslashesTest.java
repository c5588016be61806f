package dev.starling.data.source;

import static dev.starling.data.source.ParquetTablesTest.assertSameFeatures;
import static dev.starling.data.source.ParquetTablesTest.features;
import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.ColumnMapping;
import dev.starling.data.DataSchema;
import dev.starling.data.SourceSpec;
import dev.starling.data.table.MappedTable;
import dev.starling.data.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackslashesTest {
  @TempDir Path folder;

  private static List<String> categories(String source) {
    return DataSources.open(source, 1).schema().columns().get(0).categories();
  }

  @ParameterizedTest
  @CsvSource({"1,true", "2,true", "3,false", "4,false"})
  void shouldReadRandomCellsInEitherDialect(long seed, boolean isSpark) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Set<String> cells = new TreeSet<>();
    while (cells.size() < 90) {
      cells.add(
          random
              .ints(1 + random.nextInt(5), 0, 5)
              .mapToObj(List.of("\"", "\\", ",", "a", "b\nc")::get)
              .collect(Collectors.joining()));
    }
    StringBuilder text = new StringBuilder("x,y\n");
    for (String cell : cells) {
      String escaped =
          isSpark ? cell.replace("\\", "\\\\").replace("\"", "\\\"") : cell.replace("\"", "\"\"");
      String written = cell.matches("[a\\\\]*") ? cell : '"' + escaped + '"';
      text.append((written + ",0\n" + written + ",1\n").repeat(10));
    }
    assertThat(categories(Files.writeString(folder.resolve("a.csv"), text).toString()))
        .containsExactlyElementsOf(cells);
  }

  @Test
  void shouldFindTheOnlyEscapedQuoteLateInASmallerPart() throws IOException {
    Files.writeString(folder.resolve("part-00000"), "x,y\n" + "\"a,\\\\\",0\n".repeat(2000));
    Files.writeString(
        folder.resolve("part-00001"), "x,y\n" + "b,1\n".repeat(2000) + "\"5\\\"\",1\n".repeat(9));
    assertThat(categories(folder.toString())).containsExactly("5\"", "a,\\", "b");
  }

  @Test
  void shouldReadHivesDelimiterAndNull(@TempDir Path other) throws IOException {
    Files.writeString(
        folder.resolve("000000_0"),
        "\\N|a, b c|0\n2.5|\\N|1\n3||1\n".replace('|', '\u0001').repeat(20));
    assertSameFeatures(
        folder,
        Files.writeString(other.resolve("a.csv"), ",\"a, b c\",0\n2.5,,1\n3,,1\n".repeat(20)));
  }

  @Test
  void shouldReadQuotesInHivesTextAsCharacters() throws IOException {
    List<String> cells =
        List.of(
            "\"Best\" buy",
            "\"open",
            "5\"",
            "\"",
            "a",
            "\"a\" or \"b\"",
            "\"\"x",
            "{\"a\":\"\\\"\"}");
    String rows =
        cells.stream()
            .map(cell -> cell + "\u00010\n" + cell + "\u00011\n")
            .collect(Collectors.joining());
    Path part = Files.writeString(folder.resolve("000000_0"), rows.repeat(500));

    assertThat(categories(folder + "?header=no")).containsExactlyInAnyOrderElementsOf(cells);
    assertThat(
            features(
                PredictionInputs.open(
                    SourceSpec.parse(part + "?header=no"),
                    DataSources.open(part + "?header=no", 1).schema())))
        .hasSize(2 * cells.size() * 500);
  }

  @Test
  void shouldKeepTheQuotingOfCsvWithHivesDelimiter() throws IOException {
    String rows = "x|y\n" + "\"a\"\"b\"|0\n \"c\nd\" |1\r\n\"e|\"\"f\"|0\n\"\"|\"1\"\n".repeat(500);
    Path file = Files.writeString(folder.resolve("a.csv"), rows.replace('|', '\u0001'));
    assertThat(categories(file.toString())).hasSize(4).contains("a\"b", "c\nd", "");
  }

  @Test
  void shouldKeepHivesNullAsTheCategoryOfAStoredModel() throws IOException {
    String file =
        Files.writeString(folder.resolve("a.csv"), "x,y\n" + "\\N,0\n,1\na,1\n".repeat(20))
            .toString();
    assertThat(categories(file)).containsExactly("a", "");
    assertThat(
            features(
                PredictionInputs.open(
                    SourceSpec.parse(file), DataSources.open(file + "?reading=5", 1).schema())))
        .startsWith("[1.0, 0.0, 0.0]", "[0.0, 0.0, 1.0]");
  }

  @Test
  void shouldKeepHivesNullWhereTheSchemaOrTheMappingOfASiteNamesIt() throws IOException {
    Path file =
        Files.writeString(folder.resolve("train.csv"), "x,y\n" + "\\N,0\n,1\na,1\n".repeat(20));
    Map<String, Map<String, ColumnMapping>> mappings =
        Map.of(
            "?reading=5",
            Map.of(),
            "",
            Map.of("x", new ColumnMapping("x", List.of(), false, Map.of("\\N", "a"), 1, 1, 0)));
    mappings.forEach((options, mapping) -> {
      DataSchema schema = DataSources.open(file + options, 1).schema();
      try (MappedTable table =
          new MappedTable(file, mapping, "yes", name -> true, schema.columns())) {
        List<double[]> rows = ReadSamples.of(table.samples(schema), List.of()).features();
        assertThat(rows.get(0)).startsWith(1, 0);
        assertThat(rows.get(1)).endsWith(0, 1);
      }
    });
  }

  @Test
  void shouldSearchForEscapesOnlyIfAQuoteFollowsABackslash() throws IOException {
    Path file = folder.resolve("a.csv");
    assertThat(TextFile.of(Files.writeString(file, "\"a\",\\N\n")).mayHaveEscapedQuote()).isFalse();
    for (int buffer = 1; buffer <= 1 << 18; buffer *= 2) {
      Files.writeString(file, "\n".repeat(buffer - 1) + "\\\"\n");
      assertThat(TextFile.of(file).mayHaveEscapedQuote()).as("across %d bytes", buffer).isTrue();
    }
  }
}
