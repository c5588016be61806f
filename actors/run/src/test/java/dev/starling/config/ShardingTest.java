package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.run.shard.TableWorkers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardingTest {
  /** Three quarters of this heap are the 48 MB that a node needs beside its rows. */
  private static final long HEAP_WITHOUT_ROWS_BYTES = 64 << 20;

  @TempDir private Path folder;

  /** The table has 3,000 cells, and its rows take 12 to 24 kB. */
  @ParameterizedTest
  @CsvSource({
    "data.sharded=auto, 100, true",
    "data.sharded=off, 0, false",
    "data.holdout-by=g, 100, false",
    "data.holdout-by=g, 20, false",
    "data.holdout-by=g, 10, true",
    "data.sample-weights=g, 100, false",
    "data.test=rows.csv, 100, false",
    "data.validation=rows.csv, 30, true",
    "data.holdout-by=g data.sharded=on, 100, true"
  })
  void shouldKeepTheBaselinesOfATableWithHoldOutOptionsWhileItFits(
      String keys, int spareKilobytes, boolean isSharded) throws IOException {
    StringBuilder rows = new StringBuilder("x,g,y\n");
    IntStream.range(0, 1000)
        .forEach(row -> rows.append(row % 7 + "," + row % 20 + ",c" + row % 2 + "\n"));
    List<String> overrides = new ArrayList<>(List.of(keys.split(" ", -1)));
    overrides.add("data.source=" + Files.writeString(folder.resolve("rows.csv"), rows));
    Sharding.Machines machines =
        Sharding.Machines.of(
            TableWorkers.NONE, LongStream.of(0, HEAP_WITHOUT_ROWS_BYTES + 1000L * spareKilobytes));

    assertThat(
            Sharding.forNodes(Optional.empty(), overrides, 3000, () -> machines).size()
                > overrides.size())
        .isEqualTo(isSharded);
  }

  /** The first table is longer than the rows that are inspected. */
  @ParameterizedTest
  @CsvSource({
    "patient, 800000, '', group:patient",
    "day, 3000, '', time:day",
    "airline, 3000, '',",
    "patient, 3000, none,"
  })
  void shouldKeepRelatedRowsOfAShardedTableTogether(
      String column, int size, String stated, String detected) throws IOException {
    StringBuilder rows = new StringBuilder(column + ",x,y\n");
    for (int row = 0; row < size; row++) {
      Object cell =
          column.equals("day")
              ? LocalDate.ofEpochDay(row)
              : column.equals("patient") ? row / 4 : "A" + row % 7;
      rows.append(cell + "," + row % 11 + "," + row / 100 % 50 + ".5\n");
    }
    List<String> overrides =
        List.of(
            "data.sharded=on",
            "data.holdout-by=" + stated,
            "data.source=" + Files.writeString(folder.resolve("rows.csv"), rows));

    List<String> all =
        Sharding.forNodes(
            Optional.empty(),
            overrides,
            () -> Sharding.Machines.of(TableWorkers.NONE, LongStream.empty()));

    assertThat(all.subList(overrides.size(), all.size() - 1))
        .isEqualTo(detected == null ? List.of() : List.of("data.holdout-by=" + detected));
  }
}
