package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataSchema;
import dev.starling.data.SourceSpec;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.parquet.ParquetFiles;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SiteColumns;
import dev.starling.data.schema.SiteMapping;
import dev.starling.data.schema.SiteTables;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.text.NumberText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParquetTablesTest {
  static final String HEADER = "size,colour,kind\n";
  static final String FIELDS =
      "optional double size; optional binary colour (STRING); optional binary kind (STRING);";
  static final List<String> ROWS =
      IntStream.range(0, 60)
          .mapToObj(i -> (i == 7 ? "" : i * 37 % 61 + ".5") + ",c" + i % 3 + ",k" + i % 2)
          .toList();

  @TempDir Path folder;

  static List<String> features(PredictionInput input) {
    List<String> rows = new ArrayList<>();
    input.forEachBlock(ReadSamples.byRow((cells, features) -> rows.add(Arrays.toString(features))));
    return rows;
  }

  static void assertSameFeatures(Path actual, Path expected) {
    DataSchema schema = DataSources.open(expected.toString(), 1).schema();
    assertThat(DataSources.open(actual.toString(), 1).schema()).isEqualTo(schema);
    assertThat(
            DataSources.readAll(DataSource.parse(actual.toString()), schema, warning -> {}).size())
        .isEqualTo(ROWS.size());
    assertThat(features(PredictionInputs.open(SourceSpec.parse(actual.toString()), schema)))
        .isEqualTo(features(PredictionInputs.open(SourceSpec.parse(expected.toString()), schema)));
  }

  private Path write(String name) throws IOException {
    return ParquetFiles.write(folder.resolve(name), FIELDS, "{}", ROWS);
  }

  @Test
  void shouldGiveTheFeaturesOfTheSameRowsAsCsv() throws IOException {
    assertSameFeatures(
        write("a"), Files.writeString(folder.resolve("a.csv"), HEADER + String.join("\n", ROWS)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "int32 x (DECIMAL(5,2))|-150|-1.50",
        "int32 x (DATE)|31|1970-02-01",
        "int64 x (TIMESTAMP(MICROS,true))|-500000|1969-12-31T23:59:59.500Z",
        "int32 x (UINT_32)|-1|4294967295",
        "float x|0.1|0.1",
        "int64 x (UINT_64)|-1|18446744073709551615",
        "int64 x (DECIMAL(18,1))|123456789012345678|12345678901234567.8",
        "fixed_len_byte_array(2) x (DECIMAL(4,3))|ffff|-0.001",
        "fixed_len_byte_array(2) x (FLOAT16)|00be|-1.5",
        "fixed_len_byte_array(2) x (FLOAT16)|0100|5.9604645E-8",
        "fixed_len_byte_array(2) x (FLOAT16)|007c|Infinity",
        "int96 x|01000000000000008b3d2500|1969-12-31T00:00:00.000000001Z",
        "int96 x|00000000000000002cfe5100|9999-12-31T00:00:00Z",
        "double x|NaN|''"
      })
  void shouldTakeTypesFromTheFile(String field, String stored, String cell) throws IOException {
    Path file =
        ParquetFiles.write(
            folder.resolve("a"), "optional " + field + ";", "{}", List.of(stored, ""));
    List<String> read = new ArrayList<>();
    forEachRow(file, 0, read::addAll);
    assertThat(read).containsExactly(cell, "");
  }

  @Test
  void shouldReadOneRowGroupAlone() throws IOException {
    List<String> read = new ArrayList<>();
    forEachRow(write("a"), 1, cells -> read.add(String.join(",", cells)));
    assertThat(read).isEqualTo(ROWS.subList(16, 32));
  }

  @Test
  void shouldTakeAPandasIndexForNeitherFeatureNorTarget() throws IOException {
    Path indexed =
        ParquetFiles.write(
            folder.resolve("indexed"),
            FIELDS + "optional int64 patient; optional int64 __index_level_1__;",
            "{\"index_columns\": [\"patient\", \"__index_level_1__\"]}",
            ROWS.stream().map(row -> row + "," + row.hashCode() + ",5").toList());
    assertSameFeatures(indexed, write("plain"));
  }

  @Test
  void shouldReadClientsSitesNodesAndStandardInput() throws IOException {
    Path file = write("north/train.parquet");
    HeldOutData run =
        HeldOutData.open(DataSource.parse(write("south/train.parquet").toString()), 1, null);
    assertThat(DataSources.open(folder.toString(), 1).clients().names())
        .containsExactly("north", "south");
    assertThat(SiteTables.in(file.getParent(), SiteMapping.of(Map.of())).columns())
        .containsExactly("size", "colour", "kind");
    assertThat(OwnData.read(file.getParent(), run).size()).isEqualTo(60);
    try (InputStream in = Files.newInputStream(file)) {
      assertThat(features(PredictionInputs.open(SourceSpec.parse("-"), in, run.sets().schema())))
          .hasSize(60);
    }
  }

  @Test
  void shouldNotDecodeTheUnusedColumnsOfClientsAndSites() throws IOException {
    Path file =
        ParquetFiles.write(
            folder.resolve("north/train.parquet"),
            FIELDS + "optional binary remark (STRING);",
            "{}",
            ROWS.stream().map(row -> row + ",intact").toList());
    String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
    Files.writeString(file, bytes.replace("intact", "broken"), StandardCharsets.ISO_8859_1);
    SiteTables site = SiteTables.in(file.getParent(), SiteMapping.NONE);

    assertThatThrownBy(() -> DataSources.open(folder + "?target=kind", 1))
        .hasMessageContaining("damaged");
    DataSchema schema = DataSources.open(folder + "?without=remark", 1).schema();
    assertThat(
            DataSources.readAll(DataSource.parse(folder.toString()), schema, warning -> {}).size())
        .isEqualTo(60);
    assertThat(site.read(AgreedSchema.of(schema)).train().size()).isEqualTo(60);
    assertThat(site.statistics("kind", SiteColumns.of("size"::equals, 1), Set.of()).rows())
        .isEqualTo(60);
  }

  @Test
  void shouldNameADamagedOrTruncatedFileWithoutQuotingIt() throws IOException {
    Path file = write("a.parquet");
    byte[] changed = Files.readAllBytes(file);
    byte[] truncated = Arrays.copyOf(changed, changed.length - 9);
    changed[60]++;
    for (byte[] bytes : List.of(changed, truncated)) {
      Files.write(file, bytes);
      assertThatThrownBy(() -> DataSources.open(file.toString(), 1))
          .hasMessage(file + " is a damaged or truncated Parquet file; copy or write it again");
    }
  }

  private static void forEachRow(Path file, int group, Consumer<List<String>> action) {
    ParquetFile.of(file)
        .read(
            new Selection(group, group + 1, line -> true, column -> true, new NumberText(false)),
            block ->
                IntStream.range(0, block.rows())
                    .forEach(row ->
                        action.accept(
                            IntStream.range(0, block.width())
                                .mapToObj(i -> block.column(i).textInRow(row))
                                .toList())));
  }

  @ParameterizedTest
  @CsvSource({"1", "16"})
  void shouldPutFewerRowsInABlockIfTheirStringsAreLong(int distinct) throws IOException {
    String text = "x".repeat(ColumnBlock.MAX_CHARS / 8);
    List<String> rows = IntStream.range(0, 16).mapToObj(row -> text + (row % distinct)).toList();
    Path file =
        ParquetFiles.write(folder.resolve("long.parquet"), "required binary review;", "{}", rows);
    List<Integer> sizes = new ArrayList<>();

    ParquetFile.of(file)
        .read(
            new Selection(0, 1, line -> true, column -> true, new NumberText(false)),
            block -> sizes.add(block.rows()));

    assertThat(sizes).containsExactly(7, 7, 2);
  }

  @Test
  void shouldNotReadAnExcludedColumn() throws IOException {
    List<String> rows =
        IntStream.range(0, 40)
            .mapToObj(row -> "%d,note %d,%d".formatted(row % 7, row, row % 2))
            .toList();
    Path file =
        ParquetFiles.write(
            folder.resolve("notes.parquet"),
            "required int32 x; required binary remark; required int32 y;",
            "{}",
            rows);
    Files.writeString(
        file,
        Files.readString(file, StandardCharsets.ISO_8859_1).replace("note 3", "nope 3"),
        StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> DataSources.open(file.toString(), 1)).hasMessageContaining("damaged");
    assertThat(DataSources.open(file + "?without=remark", 1).train().size()).isEqualTo(28);
  }
}
