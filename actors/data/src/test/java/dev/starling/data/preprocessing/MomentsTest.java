package dev.starling.data.preprocessing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MomentsTest {
  private static final long SEED = 7;
  private static final int ROWS = 500;

  @Test
  void shouldRoundColumnsInTurnAsEachAlone() {
    Random random = new Random(SEED);
    List<Moments> inTurn = Stream.generate(Moments::new).limit(3).toList();
    List<Moments> alone = Stream.generate(Moments::new).limit(3).toList();
    for (int block = 0; block < 4; block++) {
      SampleBlock.Values[] columns = new SampleBlock.Values[inTurn.size()];
      Arrays.setAll(columns, any -> column(random));
      int[] rows = IntStream.range(0, ROWS).filter(any -> random.nextBoolean()).toArray();

      Moments.add(inTurn, columns, rows);
      for (int i = 0; i < columns.length; i++) {
        Arrays.stream(rows).mapToDouble(columns[i]::get).forEach(alone.get(i)::add);
      }
    }

    assertThat(inTurn).as("seed %d", SEED).usingRecursiveComparison().isEqualTo(alone);
    assertThat(inTurn).allMatch(moments -> moments.count() > ROWS);
  }

  private static SampleBlock.Values column(Random random) {
    double[] entries = random.doubles(20, -1e3, 1e6).toArray();
    entries[0] = Double.NaN;
    char[] codes = new char[ROWS];
    for (int row = 0; row < ROWS; row++) {
      codes[row] = (char) random.nextInt(entries.length);
    }
    return new SampleBlock.Values(codes, entries);
  }
}
