package dev.starling.data.table.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.text.NormalCell;
import dev.starling.data.text.NumberText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockStoreTest {
  private static final long SEED = 46;
  private static final String ALPHABET = "0000123456789..--+e,$ aé−\uD800";

  @ParameterizedTest(name = "heap bytes {0}, decimal comma {1}, seed " + SEED)
  @CsvSource({"0, false", "300000, true", "100000000, false"})
  void shouldGiveBackTheTextAndValueOfEveryCell(long heapBytes, boolean decimalComma)
      throws IOException {
    Random random = new Random(SEED);
    NumberText numbers = NumberText.withAnyMinus(decimalComma);
    List<String> written = new ArrayList<>();
    try (BlockStore store = new BlockStore(heapBytes)) {
      for (int block = 0; block < 50; block++) {
        List<String> cells =
            Stream.generate(() -> cell(random)).limit(random.nextInt(2000)).toList();
        ColumnBuilder column = new ColumnBuilder(ValueType.DECIMAL, numbers);
        cells.forEach(cell -> column.add(column.entryOf(cell)));
        store.add(
            ColumnBlock.of(LongStream.range(0, cells.size()).toArray(), 1, any -> column.build()));
        for (int row = 0; row < cells.size(); row += 2) {
          String cell = NormalCell.of(cells.get(row));
          written.add(row + " " + cell + " " + numbers.of(cell));
        }
      }
      for (int pass = 0; pass < 2; pass++) {
        List<String> read = new ArrayList<>();
        store.forEach(all -> {
          ColumnBlock block = all.select(row -> row % 2 == 0);
          Column cells = block.column(0);
          for (int row = 0; row < block.rows(); row++) {
            read.add(
                block.lines()[row]
                    + " "
                    + cells.textInRow(row)
                    + " "
                    + cells.number(cells.codes()[row]));
          }
        });
        assertThat(read).isEqualTo(written);
      }
    }
  }

  private static String cell(Random random) {
    StringBuilder cell = new StringBuilder();
    random
        .ints(random.nextInt(18), 0, random.nextBoolean() ? 17 : ALPHABET.length())
        .forEach(index -> cell.append(ALPHABET.charAt(index)));
    return cell.toString();
  }
}
