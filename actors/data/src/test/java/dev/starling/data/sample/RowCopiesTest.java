package dev.starling.data.sample;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RowCopiesTest {
  private static final long SEED = 1;

  @TempDir Path folder;
  private final RandomStream random = RandomStream.named(SEED, "rows", 0);

  private List<String> rows(int count, Supplier<String> row) {
    return Stream.generate(row).limit(count).collect(Collectors.toCollection(ArrayList::new));
  }

  private String continuous(int label) {
    return "%s,%s,%s,s%d,%d"
        .formatted(
            random.nextDouble(),
            random.nextDouble(),
            random.nextDouble(),
            random.nextInt(300),
            label);
  }

  private String source(List<String> rows) throws IOException {
    Path file = folder.resolve("t.csv");
    Files.writeString(file, "a,b,c,d,y\n" + String.join("\n", rows) + "\n");
    return file.toString();
  }

  private List<String> twice() {
    List<String> rows = rows(1000, () -> continuous(random.nextInt(2)));
    rows.addAll(List.copyOf(rows));
    return rows;
  }

  private static long copiesInTrain(DataSplit data, DataSet set) {
    Set<Long> trained = Arrays.stream(hashes(data.train())).boxed().collect(Collectors.toSet());
    return Arrays.stream(hashes(set)).filter(trained::contains).count();
  }

  private static long[] hashes(DataSet set) {
    return Cells.of(set).hashes(row -> true, set.size(), true);
  }

  @Test
  void shouldHashTheRowsOfADataSetAsTheSumsOfTheirCells() throws IOException {
    DataSet train = DataSources.open(source(twice()), SEED).train();
    Cells whole = Cells.of(train);
    Cells single = (isWanted, sink) -> Cells.of(train).forEach(isWanted, sink);

    for (boolean includesTarget : new boolean[] {true, false}) {
      assertThat(whole.hashes(row -> row > 0, train.size() - 1, includesTarget))
          .isEqualTo(single.hashes(row -> row > 0, train.size() - 1, includesTarget));
    }
  }

  private void assertSplitAsBefore(List<String> rows) throws IOException {
    DataSplit data = DataSources.open(source(rows), SEED);
    assertThat(DataFingerprint.of(data, true))
        .as("seed %d", SEED)
        .isEqualTo(DataFingerprint.of(DataSources.open(source(rows) + "?reading=6", SEED), true));
    assertThat(Screening.of(data, true, true).warnings()).isEmpty();
  }

  @Test
  void shouldKeepCopiesInOneSetAndNameThem() throws IOException {
    DataSplit data = DataSources.open(source(twice()), SEED);
    assertThat(copiesInTrain(data, data.validation()) + copiesInTrain(data, data.test())).isZero();
    assertThat(data.test().size()).isEqualTo(400);
    assertThat(data.notes()).anyMatch(note -> note.contains("1,000 of 2,000 rows are duplicates"));
  }

  @Test
  void shouldDrawTheSameSetsUnderTheModelsSchema() throws IOException {
    String source = source(twice());
    DataSplit data = DataSources.open(source, SEED);
    assertThat(hashes(DataSources.open(DataSource.parse(source), SEED, data.schema()).test()))
        .isEqualTo(hashes(data.test()));
  }

  @Test
  void shouldKeepTheSplitOfAStoredRunWhoseCopiesAScreeningFinds() throws IOException {
    DataSplit data = DataSources.open(source(twice()) + "?reading=6", SEED);
    long copies = copiesInTrain(data, data.validation());
    Screening screening = Screening.of(data, true, true);
    assertThat(copies).isGreaterThan(100);
    assertThat(screening.validation().size()).isEqualTo(200 - (int) copies);
    assertThat(screening.warnings()).hasSize(2).allMatch(line -> line.contains("duplicates"));
  }

  @Test
  void shouldFindAnOversampledRareClass() throws IOException {
    List<String> rows = rows(2000, () -> continuous(0));
    List<String> rare = rows(40, () -> continuous(1));
    Stream.of(rare, rare, rare).forEach(rows::addAll);
    DataSplit data = DataSources.open(source(rows), SEED);
    assertThat(copiesInTrain(data, data.test())).isZero();
  }

  @Test
  void shouldLeaveAFewCopiesAlone() throws IOException {
    List<String> rows = rows(1000, () -> continuous(random.nextInt(2)));
    rows.addAll(List.copyOf(rows.subList(0, 30)));
    assertSplitAsBefore(rows);
  }

  @Test
  void shouldLeaveRowsAloneThatFewValuesMakeEqual() throws IOException {
    assertSplitAsBefore(
        rows(
            2000,
            () -> {
              int a = random.nextInt(6);
              return "%d,%d,%d,s%d,%d"
                  .formatted(a, random.nextInt(6), random.nextInt(6), random.nextInt(6), a % 2);
            }));
  }

  @Test
  void shouldLeaveRowsAloneThatDependentColumnsMakeEqual() throws IOException {
    assertSplitAsBefore(
        rows(
            2000,
            () -> {
              int city = random.nextInt(400);
              return "%d,%d,%d,s%d,%d".formatted(city, -city, 2 * city, city, random.nextInt(2));
            }));
  }

  @Test
  void shouldNumberKeysInOrderOfAppearance() {
    assertThat(RowCopies.numbered(new long[] {7, -1, 7, 0, -1})).containsExactly(0, 1, 0, 2, 1);
    assertThat(RowCopies.numbered(new long[0])).isEmpty();
  }

  @Test
  void shouldKeepTheHashesThatRunDirectoriesStore() {
    assertThat(hashes(new DataSet("one", 2, 0, new float[] {0, 1.5f}, new float[] {2})))
        .containsExactly(0xCB87885CB5A5A2E4L);
  }

  @Test
  void shouldNumberKeysThatShareBucketsAsAMapDoes() {
    long[] keys = LongStream.range(0, 5_000).map(i -> i * i % 1_009 - 500).toArray();
    Map<Long, Integer> seen = new HashMap<>();
    int[] expected =
        Arrays.stream(keys)
            .mapToInt(key -> seen.computeIfAbsent(key, any -> seen.size()))
            .toArray();

    assertThat(RowCopies.numbered(keys)).isEqualTo(expected);
  }
}
