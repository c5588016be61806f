package dev.starling.data.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.source.DataSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OwnHeldOutSetsTest {
  private static final long SEED = 7;

  @TempDir Path folder;

  @Test
  void shouldDivideEachClassAsTheTrainingSetDoes() {
    DataSplit data = DataSources.open("fashion-mini", SEED);
    Partitions partitions = Partitioners.parse("dirichlet:0.1").partition(data, 6, SEED);

    OwnHeldOutSets sets =
        OwnHeldOutSets.of(data, partitions, Optional.empty(), _ -> true).orElseThrow();

    assertThat(IntStream.range(0, 6).map(learner -> sets.test(learner).size()).sum())
        .isEqualTo(data.test().size());
    for (int learner = 0; learner < 6; learner++) {
      for (int label = 0; label < 10; label++) {
        double share = (double) partitions.classCounts(learner)[label] / count(data.train(), label);
        assertThat((double) count(sets.test(learner), label))
            .isCloseTo(share * count(data.test(), label), within(1.0));
      }
    }
  }

  @Test
  void shouldGiveALearnerTheHeldOutRowsOfItsListAndOfItsClient() throws IOException {
    // The target of a row is its number, and its client the parity of that.
    String rows =
        IntStream.range(0, 200)
            .mapToObj(row -> "%d,c%d,%d\n".formatted(row * 7 % 11, row % 2, row))
            .collect(Collectors.joining());
    Path table = Files.writeString(folder.resolve("table.csv"), "x,client,y\n" + rows);
    List<List<Integer>> byParity =
        IntStream.range(0, 2)
            .mapToObj(first -> IntStream.range(0, 100).mapToObj(i -> first + 2 * i).toList())
            .toList();
    Path file = Files.writeString(folder.resolve("rows.json"), byParity.toString());

    for (String split : List.of("file:" + file, "by:client")) {
      DataSplit data =
          DataSources.open(
              table + "?task=regression&scale=none" + (split.startsWith("by") ? "&by=client" : ""),
              SEED);
      OwnHeldOutSets sets =
          OwnHeldOutSets.of(
                  data,
                  Partitioners.parse(split).partition(data, 2, SEED),
                  PartitionsFile.of(split),
                  _ -> true)
              .orElseThrow();

      for (DataSet own : List.of(sets.validation(1), sets.test(1))) {
        assertThat(IntStream.range(0, own.size()).map(row -> (int) own.target(row) % 2))
            .as(split)
            .containsOnly(1);
      }
      assertThat(sets.validation(0).size() + sets.validation(1).size())
          .isEqualTo(data.validation().size());
    }
  }

  @Test
  void shouldLeaveOutTheValidationRowsThatTheScreeningHasDropped() {
    DataSplit data = DataSources.open("digits", SEED);
    Partitions partitions = Partitioners.parse("iid").partition(data, 2, SEED);

    OwnHeldOutSets sets =
        OwnHeldOutSets.of(data, partitions, Optional.empty(), row -> row >= 10).orElseThrow();

    assertThat(sets.validation(0).size() + sets.validation(1).size())
        .isEqualTo(data.validation().size() - 10);
  }

  @Test
  void shouldRefuseListedRowsOfASetThatIsDrawnOrThatItLacks() throws IOException {
    DataSplit data = DataSources.open("fashion-mini", SEED);
    for (String entry :
        List.of("\"validation\": [0]§no source of its own", "\"test\": [1000]§the test row 1000")) {
      String split =
          "file:"
              + Files.writeString(
                  folder.resolve("rows.json"),
                  "[{\"train\": [0, 1, 2, 3], " + entry.split("§", -1)[0] + "}]");
      Partitions partitions = Partitioners.parse(split).partition(data, 1, SEED);

      assertThatThrownBy(
              () -> OwnHeldOutSets.of(data, partitions, PartitionsFile.of(split), _ -> true))
          .hasMessageContaining(entry.split("§", -1)[1]);
    }
  }

  private static long count(DataSet set, int label) {
    return IntStream.range(0, set.size()).filter(row -> set.target(row) == label).count();
  }
}
