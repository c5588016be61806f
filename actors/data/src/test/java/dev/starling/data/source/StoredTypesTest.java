package dev.starling.data.source;

import static dev.starling.data.source.ParquetTablesTest.features;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.SourceSpec;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.parquet.ParquetFiles;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.table.MappedTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredTypesTest {
  /** What pyarrow stores for one duration called x, up to the unit. */
  private static final String DURATION =
      "/////3AAAAAQAAAAAAAKAAwABgAFAAgACgAAAAABBAAMAAAACAAIAAAABAAIAAAABAAAAAEAAAAUAAAAEAAUAAgABgAHAAwAAAAQABAAAAAAAAESEAAAABgAAAAEAAAAAAAAAAEAAAB4";

  private static final Map<String, String> ARROW =
      Map.of(
          "s",
          DURATION + "AAYACAAGAAYAAAAAAAAA",
          "ms",
          DURATION + "AAAABAAEAAQAAAAAAAAA",
          "ns",
          DURATION + "AAYACAAGAAYAAAAAAAMA",
          "category",
          "/////5AAAAAQAAAAAAAKAAwABgAFAAgACgAAAAABBAAEAAAAvP///wQAAAABAAAAFAAAABAAGAAIAAYABwAMABAAFAAQAAAAAAABBRQAAABAAAAAHAAAAAQAAAAAAAAAAQAAAHgAAAAIAAgAAAAEAAgAAAAMAAAACAAMAAgABwAIAAAAAAAAASAAAAAEAAQABAAAAAAAAAA=");

  @TempDir Path folder;

  /** Writes 120 rows, in which x cycles through some values. Without a field, writes CSV. */
  private String write(String name, String field, String arrow, String... values)
      throws IOException {
    List<String> rows =
        IntStream.range(0, 120).mapToObj(i -> values[i % values.length] + "," + i / 60).toList();
    return (field == null
            ? Files.writeString(
                folder.resolve(name + ".csv"), "x,y\n" + String.join("\n", rows) + "\n")
            : ParquetFiles.write(
                folder.resolve(name + ".parquet"),
                "optional " + field + "; required int32 y;",
                Map.of("ARROW:schema", ARROW.getOrDefault(arrow, arrow)),
                rows))
        .toString();
  }

  private static DataSchema schema(String source) {
    return DataSources.open(source, 1).schema();
  }

  private static List<String> categories(String source) {
    return schema(source).columns().get(0).categories();
  }

  private static PredictionInput.Cell firstCell(String file, DataSchema schema) {
    List<PredictionInput.Cells> blocks = new ArrayList<>();
    PredictionInputs.open(SourceSpec.parse(file), schema)
        .forEachBlock(block -> blocks.add(block.columns().get(0)));
    return blocks.get(0).values().get(blocks.get(0).codes()[0]);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "int64 x|10000000 7|double x|1e7 7|10000000 7",
        "boolean x|false true|int32 x|0 1|0 1",
        "int32 x (DECIMAL(3,2))|150 200|float x|1.5 2|1.5 2",
        "binary x|3 7|double x|3 7|3 7",
        "|3 7||3.0 7.0|3 7",
        "|False True||false true|0 1"
      })
  void shouldGiveAValueOneMeaningInPartsClientsAndLaterFiles(
      String field, String values, String otherField, String otherValues, String names)
      throws IOException {
    String one = write("part-00000", field, "", values.split(" ", -1));
    String other = write("part-00001", otherField, "", otherValues.split(" ", -1));
    for (String reading : List.of("?parts=table", "?parts=clients")) {
      assertThat(categories(folder + reading + "&categorical=x"))
          .containsExactly(names.split(" ", -1));
      assertThat(schema(folder + reading + "&target=x&task=classification").target().classes())
          .hasSize(2);
    }
    assertThat(categories(folder + "?categorical=x&reading=5")).hasSize(4);
    for (String trained : List.of(one, other, folder.toString())) {
      DataSchema model = schema(trained + "?categorical=x");
      assertThat(features(PredictionInputs.open(SourceSpec.parse(one), model)))
          .isEqualTo(features(PredictionInputs.open(SourceSpec.parse(other), model)));
      assertThat(DataSources.unknownCategories(DataSource.parse(folder.toString()), model))
          .isEmpty();
      DataSet labelled =
          DataSources.readAll(
              DataSource.parse(folder.toString()),
              schema(trained + "?target=x&task=classification"),
              warning -> {});
      assertThat(labelled.target(0))
          .isEqualTo(labelled.target(120))
          .isNotEqualTo(labelled.target(121));
    }
  }

  @Test
  void shouldKeepTheSpellingOfAConsistentColumnBesideAPartOfNulls() throws IOException {
    write("a", "double x", "", "3", "7");
    write("b", "float x", "", "7");
    write("c", "int32 x", "", "");
    assertThat(categories(folder + "?categorical=x")).containsExactly("3.0", "7.0", "");
  }

  @Test
  void shouldKeepCodesOfOneTextApart() throws IOException {
    DataSchema model = schema(write("a", null, "", "250", "250.0", "3.1", "7") + "?categorical=x");
    assertThat(model.features()).isEqualTo(4);
    assertThat(
            DataSources.unknownCategories(
                DataSource.parse(write("b", null, "", "250.00", "3.10", "007")), model))
        .singleElement()
        .asString()
        .contains("120 rows");
  }

  @Test
  void shouldConvertDurationsToTheUnitOfTheModel() throws IOException {
    String seconds = write("a", "int64 x", "s", "1", "4", "");
    String millis = write("b", "int64 x", "ms", "1000", "4000", "");
    String nanos = write("c", "int64 x", "ns", "1000000000", "4000000000", "");
    String interval =
        write(
            "d",
            "fixed_len_byte_array(12) x (INTERVAL)",
            "",
            "0000000000000000e8030000",
            "0000000000000000a00f0000",
            "");
    DataSchema model = schema(millis);
    assertThat(model.units()).isEqualTo(Map.of("x", "ms"));
    assertThat(SchemaJson.read(SchemaJson.write(AgreedSchema.of(model))).data()).isEqualTo(model);
    for (String later : List.of(seconds, nanos, interval)) {
      assertThat(features(PredictionInputs.open(SourceSpec.parse(later), model)))
          .isEqualTo(features(PredictionInputs.open(SourceSpec.parse(millis), model)));
    }
    assertThat(firstCell(seconds, model).text()).isEqualTo("1");
    for (String reading : List.of("?parts=table", "?parts=clients")) {
      assertThat(schema(folder + reading).units()).isEqualTo(Map.of("x", "ns"));
      assertThat(categories(folder + reading + "&categorical=x"))
          .containsExactly("1000000000", "4000000000", "");
      assertThat(
              DataSources.readAll(DataSource.parse(folder + reading), model, warning -> {})
                  .feature(0, 0))
          .isEqualTo(
              DataSources.readAll(DataSource.parse(millis), model, warning -> {}).feature(0, 0));
    }
    DataSchema regression = schema(seconds + "?target=x&task=regression");
    assertThat(DataSources.readAll(DataSource.parse(nanos), regression, warning -> {}).target(1))
        .isEqualTo(
            DataSources.readAll(DataSource.parse(seconds), regression, warning -> {}).target(1));
    assertThat(
            PredictionInputs.open(SourceSpec.parse(nanos), schema(millis + "?reading=5")).notes())
        .singleElement()
        .asString()
        .contains("the model records no unit");
  }

  /** Writes a TIME in microseconds, with the entry that fastparquet makes for a duration. */
  private String writeTimedelta(String name, String... values) throws IOException {
    return ParquetFiles.write(
            folder.resolve(name + ".parquet"),
            "optional int64 x (TIME_MICROS); required int32 y;",
            "{\"columns\": [{\"name\": \"x\", \"numpy_type\": \"timedelta64[ns]\"}]}",
            IntStream.range(0, 120)
                .mapToObj(i -> values[i % values.length] + "," + i / 60)
                .toList())
        .toString();
  }

  @ParameterizedTest
  @CsvSource({"true, 1, 7", "true, 24, 72", "false, 24, 72", "false, -1, 7"})
  void shouldReadDurationsThatAreStoredAsTime(boolean isDeclared, long hours, long otherHours)
      throws IOException {
    String[] micros = {"" + hours * 3_600_000_000L, "" + otherHours * 3_600_000_000L, ""};
    String time =
        isDeclared ? writeTimedelta("a", micros) : write("a", "int64 x (TIME_MICROS)", "", micros);
    String seconds = write("b", "int64 x", "s", "" + hours * 3600, "" + otherHours * 3600, "");

    assertThat(schema(time).units()).isEqualTo(Map.of("x", "us"));
    for (DataSchema model : List.of(schema(time), schema(seconds), schema(folder.toString()))) {
      assertThat(features(PredictionInputs.open(SourceSpec.parse(time), model)))
          .isEqualTo(features(PredictionInputs.open(SourceSpec.parse(seconds), model)));
      assertThat(firstCell(time, model).text()).isEqualTo(micros[0]);
    }
  }

  @Test
  void shouldReadTimeWithinADayAsTheModelDid() throws IOException {
    String undeclared = write("a", "int32 x (TIME_MILLIS)", "", "1000", "86400000");
    String millis = write("b", "int64 x", "ms", "1000", "86400000");
    assertThat(categories(undeclared)).containsExactly("00:00:00", "00:00:01");
    assertThat(features(PredictionInputs.open(SourceSpec.parse(undeclared), schema(millis))))
        .isEqualTo(features(PredictionInputs.open(SourceSpec.parse(millis), schema(millis))));
  }

  @Test
  void shouldKeepDurationsAsTheTimesOfDayOfAStoredModelOrSchema() throws IOException {
    String file = writeTimedelta("train", "3600000000", "93600000000");
    DataSchema stored = schema(file + "?reading=6");
    assertThat(stored.columns().get(0).categories()).containsExactly("01:00:00", "02:00:00");
    assertThat(features(PredictionInputs.open(SourceSpec.parse(file), stored)))
        .startsWith("[1.0, 0.0]", "[0.0, 1.0]");
    DataSchema ofClasses = schema(file + "?reading=6&target=x");
    assertThat(DataSources.readAll(DataSource.parse(file), ofClasses, warning -> {}).target(1))
        .isEqualTo(1);
    try (MappedTable site =
        new MappedTable(Path.of(file), Map.of(), "yes", name -> true, stored.columns())) {
      assertThat(ReadSamples.of(site.samples(stored), List.of()).features().get(1))
          .containsExactly(0, 1);
    }
  }

  @Test
  void shouldReadPandasMetadataWithNanAndInfinity() throws IOException {
    Path file =
        ParquetFiles.write(
            folder.resolve("a.parquet"),
            "required int32 x; required boolean nan; required int32 key;",
            """
            {"attributes": {"a": NaN, "b": Infinity, "c": -Infinity}, "index_columns": ["key"],
             "columns": [{"name": NaN}, {"name": "x", "pandas_type": "categorical"}]}
            """,
            List.of("1,true,7"));
    assertThat(ParquetFile.of(file).names()).containsExactly("key", "x", "nan");
    assertThat(ParquetFile.of(file).categorical(false)).containsExactly(1);
  }

  @Test
  void shouldWarnOfPlainNumbersWhereTheModelHasADuration() throws IOException {
    String millis = write("a", "int64 x", "ms", "1000", "4000");
    DataSchema model = schema(millis);
    String text = Files.writeString(folder.resolve("c.csv"), "x,other\n1,2\n4,5\n").toString();
    for (String plain : List.of(write("b", "int64 x", "", "1", "4"), text)) {
      assertThat(PredictionInputs.open(SourceSpec.parse(plain), model).notes())
          .singleElement()
          .asString()
          .contains("column 'x' has no unit, and is read as durations in ms");
    }
    assertThat(PredictionInputs.open(SourceSpec.parse(millis), model).notes()).isEmpty();
  }

  @Test
  void shouldTakeArrowsCategoriesInNewRuns() throws IOException {
    String file = write("a", "binary x", "category", "1", "2");
    assertThat(categories(file)).containsExactly("1", "2");
    assertThat(categories(file + "?reading=5")).isEmpty();
  }

  @Test
  void shouldOpenAFileWhateverByteOfArrowsSchemaIsDamaged() throws IOException {
    byte[] sound = Base64.getDecoder().decode(ARROW.get("ns"));
    for (int i = 0; i < 2 * sound.length; i++) {
      byte[] damaged = sound.clone();
      damaged[i / 2] = (byte) (i % 2 == 0 ? 0x7F : 0xFC);
      Path file =
          ParquetFiles.write(
              folder.resolve("a" + i),
              "required int64 x;",
              Map.of("ARROW:schema", Base64.getEncoder().encodeToString(damaged)),
              List.of("1"));
      assertThat(ParquetFile.of(file).storageOf(0).orElseThrow())
          .isIn("integer", "s", "ms", "us", "ns");
    }
  }

  @Test
  void shouldReadInfiniteDatesAsMissing() throws IOException {
    assertThat(schema(write("a", "int32 x (DATE)", "", "1", "40", "2147483647", "-2147483647")))
        .isEqualTo(schema(write("b", "int32 x (DATE)", "", "1", "40", "", "")));
  }

  @Test
  void shouldNameTimesOfDayAsTheCauseOfARefusal() throws IOException {
    String file =
        write(
            "a",
            "int32 x (TIME_MILLIS)",
            "",
            IntStream.range(0, 120).mapToObj(i -> i + "000").toArray(String[]::new));
    assertThatThrownBy(() -> schema(file)).hasMessageContaining("column 'x' holds times of day");
  }

  @ParameterizedTest
  @CsvSource({"504152452a000000cc", "504152451504154015", "504152312a000000ff"})
  void shouldNameEncryptionAsTheCauseOfARefusal(String start) throws IOException {
    Path file = Files.write(folder.resolve("a"), HexFormat.of().parseHex(start));
    assertThatThrownBy(() -> schema(file.toString()))
        .hasMessageContaining("is an encrypted Parquet file");
  }

  @Test
  void shouldPassStringsThroughUntrimmed() throws IOException {
    DataSchema model = schema(write("a", "binary x", "", " a ", "a", "b"));
    assertThat(model.columns().get(0).categories()).containsExactly("a", "b");
    assertThat(firstCell(folder.toString(), model))
        .isEqualTo(new PredictionInput.Cell("a", false, " a "));
  }

  @Test
  void shouldPassOnATypeThatAllPartsDeclare() throws IOException {
    write("a", "int32 x (DATE)", "", "1", "40");
    String part = write("b", "int32 x (DATE)", "", "2", "50");
    assertThat(
            PredictionInputs.open(SourceSpec.parse(folder.toString()), schema(part))
                .declaredType(0))
        .isPresent();
  }
}
