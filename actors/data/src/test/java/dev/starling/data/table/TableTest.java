package dev.starling.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.HeapFullException;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableFormatGuess;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableTest {
  private static final String TABLE =
      "x,kind,w,y\n" + "1.5,a,1,no\n2.5,b,2,yes\n".repeat(20) + "Total,,60,\n";
  private static final SourceSpec SPEC = SourceSpec.parse("csv:f?sample-weights=w");

  private int openings;
  private final TextFile file =
      TextFile.of(
          "f",
          () -> {
            openings++;
            return new ByteArrayInputStream(TABLE.getBytes(StandardCharsets.UTF_8));
          },
          "UTF-8");

  @Test
  void shouldReadTheHeadAndThenParseTheTextOnce() {
    try (TableFile table = new TableFile(TableInput.of(file))) {
      assertThat(table.open(SPEC.excluding("kind"), new ArrayList<>()).cells("kind")).hasSize(40);
      SampleFile samples = table.open(SPEC, new ArrayList<>());
      SampleFile fitted = samples.withCategoriesOf(row -> row < 30, new ArrayList<>());
      byte[] parts = new byte[fitted.targets().length];
      parts[0] = 1;
      parts[1] = 2;

      assertThat(
              SampleReader.split(fitted, parts, null, true, null, null, List.of()).train().size())
          .isEqualTo(38);
    }
    assertThat(openings).isEqualTo(2);
  }

  @Test
  void shouldParseTheTextAgainWithoutItsBuffer() {
    Table table = parse(file, 0);
    List<String> buffered = rows(table);

    table.store().close();

    assertThat(rows(table)).hasSize(40).isEqualTo(buffered);
  }

  @Test
  void shouldRefuseAnEndlessTableOnceItsRowsExceedTheHeap() {
    InputStream endless =
        new InputStream() {
          private long position;

          @Override
          public int read() {
            return "1,2\n".charAt((int) (position++ % 4));
          }

          @Override
          public int read(byte[] bytes, int offset, int length) {
            for (int i = 0; i < length; i++) {
              bytes[offset + i] = (byte) read();
            }
            return length;
          }
        };
    long valuesPerRow = Runtime.getRuntime().maxMemory() / 1_000_000;

    assertThatThrownBy(() -> parse(TextFile.of("f", () -> endless, "UTF-8"), valuesPerRow))
        .isInstanceOf(HeapFullException.class)
        .hasMessageMatching("f, judging by its first 2..,... rows, takes.*");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 9, 18",
    "?without=a, 6, 18",
    "?missing=drop&without=empty, 6, 12",
    // The empty column may fill later, and all of these rows are then dropped.
    "?missing=drop, 0, 0"
  })
  void shouldNotCountWhatIsDroppedTowardsTheHeap(String options, long values, long stratified) {
    byte[] text =
        "id,empty,a,b,y\n1,,5,6,7\n2,,5,NA,7\n3,,5,6,\n4,,5,6,8\n".getBytes(StandardCharsets.UTF_8);
    TableInput input = TableInput.of(TextFile.of("f", () -> new ByteArrayInputStream(text), ""));
    TableOptions parsed = TableOptions.of(SourceSpec.parse("csv:f" + options));
    TableFormat format = input.format(parsed, null);
    TableSurvey survey = new TableSurvey("f", 0, format, parsed, 4);
    input.read(format, input.allRows(column -> true, parsed.numbers(format)), survey::add);

    assertThat(survey.minValues(4, false)).isEqualTo(values);
    assertThat(survey.minValues(4, true)).isEqualTo(stratified);
  }

  @Test
  void shouldNotHoldIdentifiersIfOnlyTheTypesAreWanted() {
    StringBuilder text = new StringBuilder("patient,w,y\n");
    IntStream.range(0, 500).forEach(i -> text.append("p%d,1,%d%n".formatted(i, i % 2)));
    byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);

    try (Table table = parse(TextFile.of("f", () -> new ByteArrayInputStream(bytes), ""), 0)) {
      assertThat(table.survey(table.options(), 2).column(0).texts().size()).isEqualTo(500);
      assertThat(table.survey(table.options(), -1).column(0).texts().size()).isEqualTo(100);
    }
  }

  @Test
  void shouldCountTheNumericCodesOfAShardedTable() {
    StringBuilder text = new StringBuilder("code,y\n");
    for (int i = 0; i < 5000; i++) {
      text.append(i < 4000 ? "" + (100 + i % 200) : "V" + i).append(i % 3 == 0 ? ",a\n" : ",b\n");
    }
    byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
    TableInput input = TableInput.of(TextFile.of("f", () -> new ByteArrayInputStream(bytes), ""));
    ChunkedTable table = new ChunkedTable(input, SourceSpec.parse("csv:f"), null);
    TableScan scan = new TableScan(table, 1, table.splitPoints(1));
    ScanSurvey merged = new ScanSurvey(scan);

    merged.merge(new ScanSurvey(scan).read(0).toBytes());

    assertThat(merged.result().schema().columns().get(0).categories()).hasSize(200);
  }

  private static Table parse(TextFile text, long valuesPerRow) {
    TableOptions options = TableOptions.of(SPEC);
    return Table.parse(
        TableInput.of(text),
        TableFormatGuess.of(text, options, null),
        options,
        column -> true,
        block -> {},
        rows -> rows * valuesPerRow);
  }

  private static List<String> rows(Table table) {
    List<String> rows = new ArrayList<>();
    table.forEachBlock(block ->
        IntStream.range(0, block.rows())
            .forEach(row ->
                rows.add(
                    block.lines()[row]
                        + " "
                        + IntStream.range(0, block.width())
                            .mapToObj(i -> block.column(i).textInRow(row))
                            .toList())));
    return rows;
  }
}
