package dev.starling.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.source.ReadSamples;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowsThatAreNoSamplesTest {
  private static final String HEADER = "town,age,pressure,state\n";
  private static final String ROWS =
      "a,31,120,ill\nb,45,135,well\na,52,141,ill\nb,28,118,well\na,60,150,ill\nb,24,116,well\n";

  @ParameterizedTest
  @ValueSource(strings = {HEADER, "\uFEFF" + HEADER, "Town,Age,Pressure,State\n"})
  void shouldDropTheHeadersOfJoinedFiles(String again) {
    ReadSamples read = ReadSamples.ofTable(HEADER + ROWS + again + ROWS + again + ROWS, "");

    assertThat(read.targets()).hasSize(18);
    assertThat(read.classes()).containsExactly("ill", "well");
    assertThat(read.schema().features()).isEqualTo(4);
    assertThat(read.notes()).contains("repetitions of the header were dropped: row 8 and 1 more");
  }

  @Test
  void shouldRefuseAJoinedFileWithItsColumnsInAnotherOrder() {
    assertThatThrownBy(
            () -> ReadSamples.ofTable(HEADER + ROWS + "town,pressure,age,state\n" + ROWS, ""))
        .hasMessageStartingWith("f: row 8 repeats the header with the columns in another order");
  }

  @Test
  void shouldDropARowOfUnits() {
    ReadSamples read = ReadSamples.ofTable(HEADER + ",years,mmHg,-\n" + ROWS, "");

    assertThat(read.features().get(0)).containsExactly(1, 0, 31, 120);
    assertThat(read.notes()).anyMatch(note -> note.contains("dropped as units: 'years mmHg -'"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Total,240,780,6", "Grand total,240,780,6", "Mean,40,130,6", ",240,780,x"})
  void shouldDropALastRowOfTotals(String total) {
    ReadSamples read = ReadSamples.ofTable(HEADER + ROWS + total, "");

    assertThat(read.targets()).hasSize(6);
    assertThat(read.notes())
        .anyMatch(note -> note.contains("were dropped: row 8 (add totals=keep"));
  }

  @Test
  void shouldDropSubtotalsUnlessAskedToKeepThem() {
    String part = ROWS + "Subtotal,240,780,ill\n";
    String table = HEADER + part + part + "Total,480,1560,ill\n";

    assertThat(ReadSamples.ofTable(table, "").targets()).hasSize(12);
    assertThat(ReadSamples.ofTable(table, "?totals=keep").targets()).hasSize(15);
    assertThat(ReadSamples.ofTable(table, "?reading=2").targets()).hasSize(15);
  }

  @Test
  void shouldKeepEveryRowOfRandomTablesWithCategoriesThatSoundLikeTotals() {
    for (int seed = 0; seed < 200; seed++) {
      RandomStream random = RandomStream.named(seed, "totals", 0);
      StringBuilder table = new StringBuilder(HEADER);
      for (int row = 0; row < 30; row++) {
        table.append(
            "%s,%d,%d,%s\n"
                .formatted(
                    List.of("total", "partial", "average").get(row % 3),
                    random.nextInt(4),
                    random.nextInt(3),
                    row % 2 == 0 ? "ill" : "well"));
      }

      assertThat(ReadSamples.ofTable(table.toString(), "").targets())
          .as("seed %d", seed)
          .hasSize(30);
    }
  }

  @Test
  void shouldRefuseAStrayQuoteInAnyCellWithItsRow() {
    List<String> lines = (HEADER + ROWS + ROWS).lines().toList();
    for (int line = 1; line < lines.size(); line++) {
      for (int column = 0; column < 4; column++) {
        String[] cells = lines.get(line).split(",", -1);
        cells[column] = "\"" + cells[column];
        List<String> broken = new ArrayList<>(lines);
        broken.set(line, String.join(",", cells));

        assertThatThrownBy(() -> ReadSamples.ofTable(String.join("\n", broken), "?target=age"))
            .as("line %d, column %d", line, column)
            .isInstanceOf(DataException.class)
            .hasMessageStartingWith("f: row " + (line + 1) + " opens a quote that is never closed");
      }
    }
  }

  @Test
  void shouldRefuseTwoStrayQuotesThatEncloseRows() {
    String table = HEADER + ROWS + "a,1,2,\"ill\n" + ROWS + "b,3,4,well\"\n" + ROWS;

    assertThatThrownBy(() -> ReadSamples.ofTable(table, ""))
        .hasMessageStartingWith("f: row 8 opens a quote that encloses the following rows");
  }

  @Test
  void shouldNumberRepeatedNamesAsPandasDoes() {
    String table = "value,value,value.1,kind\n1,5,7,a\n4,2,9,b\n3,8,1,a\n9,1,5,b\n";

    assertThat(ReadSamples.ofTable(table, "").names())
        .containsExactly("value", "value.2", "value.1");
  }

  @Test
  void shouldReadAHeaderOfMoreThan262144Characters() {
    int columns = 3_000;
    String header =
        IntStream.range(0, columns)
            .mapToObj(column -> "gene".repeat(25) + column + ",")
            .collect(Collectors.joining("", "", "kind\n"));
    String rows = "0.5,".repeat(columns) + "a\n" + "1.5,".repeat(columns) + "b\n";

    ReadSamples read = ReadSamples.ofTable(header + rows + rows, "");

    assertThat(read.names()).hasSize(columns);
    assertThat(read.decodedTargets()).containsExactly("a", "b", "a", "b");
  }
}
