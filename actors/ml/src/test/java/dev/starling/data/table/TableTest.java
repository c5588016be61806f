package dev.starling.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.HeapFullException;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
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

      assertThat(SampleReader.split(fitted, parts, true, null, null, List.of()).train().size())
          .isEqualTo(38);
    }
    assertThat(openings).isEqualTo(2);
  }

  @Test
  void shouldParseTheTextAgainWithoutItsBuffer() {
    Table table = parse(file, 0);
    List<String> buffered = rows(table);

    table.buffer().close();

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
        .hasMessageStartingWith("f, judging by its first 524,289 rows, takes");
  }

  @ParameterizedTest
  @CsvSource({
    "'', 9, 30",
    "?without=a, 6, 30",
    "?missing=drop&without=empty, 6, 20",
    // The empty column may fill later, and all of these rows are then dropped.
    "?missing=drop, 0, 0"
  })
  void shouldNotCountWhatIsDroppedTowardsTheHeap(String options, long values, long stratified) {
    TableFormat format =
        TableFormat.declared(
            Separator.COMMA,
            List.of("id", "empty", "a", "b", "y"),
            Collections.emptySet(),
            false,
            List.of());
    TableOptions parsed = TableOptions.of(SourceSpec.parse("csv:f" + options));
    TableSurvey survey = new TableSurvey("f", format, parsed, 4);
    for (String row : List.of("1,,5,6,7", "2,,5,NA,7", "3,,5,6,", "4,,5,6,8")) {
      survey.add(
          new Row().set(1, List.of(row.split(",", -1))).parseNumbers(parsed.numbers(format)));
    }

    assertThat(survey.minValues(4, false)).isEqualTo(values);
    assertThat(survey.minValues(4, true)).isEqualTo(stratified);
  }

  private static Table parse(TextFile text, long valuesPerRow) {
    TableOptions options = TableOptions.of(SPEC);
    return Table.parse(
        TableInput.of(text),
        TableFormatGuess.of(text, options),
        options,
        row -> {},
        rows -> rows * valuesPerRow);
  }

  private static List<String> rows(Table table) {
    List<String> rows = new ArrayList<>();
    table.forEachRow(row -> rows.add(row.line() + " " + row.cells() + row.number(0)));
    return rows;
  }
}
