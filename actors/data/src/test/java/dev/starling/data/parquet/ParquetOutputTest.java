package dev.starling.data.parquet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.source.PredictionInputs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.io.LocalInputFile;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.schema.MessageTypeParser;
import org.apache.parquet.schema.PrimitiveType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParquetOutputTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "1 NA 9223372036854775807, INT64", "1 2 2.5, DOUBLE", "True false, BOOLEAN", "1 2 007, BINARY",
    "1 +4930, BINARY", "1 99999999999999999999, BINARY", "1 1e999, BINARY", "NA NA, BINARY"
  })
  void shouldChooseATypeThatHoldsTheLastRowGroupToo(String cells, String type) throws IOException {
    OutputColumn column = new OutputColumn("c", Optional.empty());
    List<String> values = List.of(cells.split(" "));
    Path file = folder.resolve("a.parquet");
    try (ParquetOutput table = new ParquetOutput(List.of(column), 1);
        OutputStream out = Files.newOutputStream(file)) {
      for (String value : values) {
        table.append(List.of(column.pack(List.of(value), new int[3])));
      }
      table.writeTo(out);
    }
    var options =
        ParquetReadOptions.builder(new PlainParquetConfiguration())
            .withCodecFactory(new PageCodecs());
    try (var reader = ParquetFileReader.open(new LocalInputFile(file), options.build())) {
      assertThat(reader.getRecordCount()).isEqualTo(3L * values.size());
      assertThat(reader.getRowGroups())
          .hasSameSizeAs(values)
          .allSatisfy(group ->
              assertThat(group.getColumns().get(0).getPrimitiveType().getPrimitiveTypeName())
                  .hasToString(type));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "int32 c (INTEGER(8,true)) | -128 | -128 | 128",
        "int64 c (INTEGER(64,false)) | 18446744073709551615 | -1 | -1",
        "int32 c (DATE) | 1970-02-01 | 31 | 1970-02-30",
        "int64 c (TIMESTAMP(MILLIS,true)) | 1969-12-31T23:59:59.750Z | -250 | 1970-01-01T00:00:00.0001Z",
        "float c | 0.1 | 0.1 | 0.123456789012"
      })
  void shouldKeepADeclaredTypeOnlyForValuesThatFit(
      String field, String text, String stored, String unfit) {
    ParquetType type = declared(field);
    assertThat(type.parse(text)).hasToString(stored);
    assertThat(type.parse(unfit)).isNull();
  }

  /** The physical types are those that Spark writes. */
  @ParameterizedTest
  @CsvSource({
    "3, INT32, 0",
    "9, INT32, 0",
    "10, INT64, 0",
    "18, INT64, 0",
    "19, FIXED_LEN_BYTE_ARRAY, 9",
    "38, FIXED_LEN_BYTE_ARRAY, 16",
    "76, FIXED_LEN_BYTE_ARRAY, 32"
  })
  void shouldStoreADecimalInAFixedLength(int precision, String physical, int bytes)
      throws IOException {
    String largest = "9".repeat(precision - 2) + ".99";
    ParquetType type = declared("binary c (DECIMAL(%d,2))".formatted(precision));

    PrimitiveType field =
        roundTrip(type, List.of(largest, "-" + largest, "0.00", "-0.01", "1.28", ""));

    assertThat(field.getPrimitiveTypeName()).hasToString(physical);
    assertThat(field.getTypeLength()).isEqualTo(bytes);
    assertThat(field.getLogicalTypeAnnotation()).hasToString("DECIMAL(%d,2)".formatted(precision));
    assertThat(type.parse("9" + largest)).isNull();
    assertThat(type.parse("0.001")).isNull();
  }

  @Test
  void shouldCopySparksTimestampsAsInt96() throws IOException {
    ParquetType type = declared("int96 c");
    List<String> times =
        List.of(
            "2024-11-03T05:30:00.123456789Z",
            "1969-12-31T23:59:59.750Z",
            "0001-01-01T00:00:00Z",
            "9999-12-31T23:59:59.999999Z",
            "");

    assertThat(roundTrip(type, times).getPrimitiveTypeName()).hasToString("INT96");
    // One nanosecond into the Julian day 2,440,588
    assertThat(((Binary) type.parse("1970-01-01T00:00:00.000000001Z")).getBytes())
        .asHexString()
        .isEqualTo("01000000000000008C3D2500");
  }

  /** Asserts that a file gives back the values, and returns their field. */
  private PrimitiveType roundTrip(ParquetType type, List<String> values) throws IOException {
    OutputColumn column = new OutputColumn("c", Optional.of(type));
    Path file = folder.resolve("a.parquet");
    try (ParquetOutput table = new ParquetOutput(List.of(column));
        OutputStream out = Files.newOutputStream(file)) {
      table.append(List.of(column.pack(values, IntStream.range(0, values.size()).toArray())));
      table.writeTo(out);
    }
    DataSchema any =
        new DataSchema(
            List.of(new FeatureColumn("c", List.of("a"), 0, List.of(Scale.NONE))),
            Target.ofNumber("y", Scale.NONE));
    List<String> read = new ArrayList<>();
    PredictionInputs.open(SourceSpec.parse(file.toString()), any)
        .forEachBlock(block -> {
          PredictionInput.Cells cells = block.columns().get(0);
          IntStream.of(cells.codes()).forEach(code -> read.add(cells.values().get(code).text()));
        });
    assertThat(read).isEqualTo(values);
    return column.field();
  }

  @Test
  void shouldKeepClassesThatAreEqualAsNumbersAsText() {
    assertThat(ParquetType.holding(List.of("1.1", "1.10"))).isEqualTo(ParquetType.TEXT);
    assertThat(ParquetType.holding(List.of("0", "1")).parse("1")).isEqualTo(1L);
  }

  @Test
  void shouldParseRandomTextAsTheJdkDoesOrRejectIt() {
    long seed = 7;
    Random random = new Random(seed);
    for (int i = 0; i < 20_000; i++) {
      StringBuilder text = new StringBuilder();
      random.ints(random.nextInt(7), 0, 9).forEach(at -> text.append("0159.-+eE".charAt(at)));
      for (ParquetType type : ParquetType.INFERRED) {
        if (type.parse(text.toString()) instanceof Number number) {
          assertThat(number.doubleValue())
              .as("seed %d, %s", seed, text)
              .isEqualTo(Double.parseDouble(text.toString()));
        }
      }
    }
  }

  private static ParquetType declared(String field) {
    return ParquetType.of(
        MessageTypeParser.parseMessageType("message m {optional " + field + ";}")
            .getType(0)
            .asPrimitiveType());
  }
}
