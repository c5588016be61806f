package dev.starling.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.text.NumberText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowBufferTest {
  private static final long SEED = 46;
  private static final String ALPHABET = "0000123456789..--+e,$ aé−\uD800";

  @ParameterizedTest(name = "heap bytes {0}, decimal comma {1}, seed " + SEED)
  @CsvSource({"0, false", "300000, true", "100000000, false"})
  void shouldGiveBackTheTextAndValueOfEveryCell(long heapBytes, boolean decimalComma)
      throws IOException {
    Random random = new Random(SEED);
    NumberText numbers = NumberText.withAnyMinus(decimalComma);
    List<String> written = new ArrayList<>();
    try (RowBuffer buffer = new RowBuffer(heapBytes)) {
      for (int line = 1; line <= 5_000; line++) {
        // One row is longer than a block.
        List<String> cells =
            IntStream.range(0, line == 99 ? 30_000 : 1 + random.nextInt(20))
                .mapToObj(column -> cell(random))
                .toList();
        Row row = new Row().set(line, cells).parseNumbers(numbers);
        written.add(line + " " + row.cells() + row.cells().stream().map(numbers::of).toList());
        buffer.add(row);
      }
      for (int pass = 0; pass < 2; pass++) {
        List<String> read = new ArrayList<>();
        buffer.forEach(row -> read.add(describe(row)));
        assertThat(read).isEqualTo(written);
      }
    }
  }

  private static String cell(Random random) {
    StringBuilder cell = new StringBuilder();
    random
        .ints(random.nextInt(12), 0, random.nextBoolean() ? 17 : ALPHABET.length())
        .forEach(index -> cell.append(ALPHABET.charAt(index)));
    return cell.toString();
  }

  private static String describe(Row row) {
    return row.line()
        + " "
        + row.cells()
        + IntStream.range(0, row.size()).mapToObj(row::number).toList();
  }
}
