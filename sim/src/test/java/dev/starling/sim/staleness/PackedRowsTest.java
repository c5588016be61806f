package dev.starling.sim.staleness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class PackedRowsTest {
  private static final int ROWS = 3;
  private static final int[] LIMITS = {127, 128, 32_767, 32_768, Integer.MAX_VALUE};

  @Test
  void shouldHoldWhatPlainArraysHoldWhileCountsOutgrowTheirBits() {
    for (int seed = 0; seed < 1000; seed++) {
      RandomStream random = RandomStream.named(seed, "rows", 0);
      int width = 1 + random.nextInt(20);
      PackedRows[] packed = {new PackedRows(ROWS, width, 8), new PackedRows(ROWS, width, 8)};
      int[][] plain = new int[2 * ROWS][width];
      for (int limit : LIMITS) {
        for (int turn = 0; turn < 40; turn++) {
          change(packed, plain, limit, random);
        }
        int[][] read = new int[2 * ROWS][width];
        for (int row = 0; row < read.length; row++) {
          packed[row / ROWS].read(row % ROWS, read[row]);
        }
        assertThat(read).as("seed %d, up to %d", seed, limit).isDeepEqualTo(plain);
      }
    }
  }

  private static void change(PackedRows[] packed, int[][] plain, int limit, RandomStream random) {
    int to = random.nextInt(plain.length);
    int from = random.nextInt(plain.length);
    PackedRows target = packed[to / ROWS];
    switch (random.nextInt(10)) {
      case 0 -> {
        target.clear(to % ROWS);
        Arrays.fill(plain[to], 0);
      }
      case 1 -> {
        target.copy(to % ROWS, packed[from / ROWS], from % ROWS);
        plain[to] = plain[from].clone();
      }
      case 2, 3, 4 -> {
        target.raise(to % ROWS, packed[from / ROWS], from % ROWS);
        Arrays.setAll(plain[to], column -> Math.max(plain[to][column], plain[from][column]));
      }
      default -> {
        int column = random.nextInt(plain[to].length);
        plain[to][column] = random.nextInt(4) == 0 ? limit : random.nextInt(limit);
        target.set(to % ROWS, column, plain[to][column]);
      }
    }
  }
}
