package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.partition.Partitions;
import dev.starling.data.sample.NearDuplicates;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientDataTest {

  private static final long SEED = 7;

  @TempDir Path folder;

  private Path write(String name, String header, int rows, IntFunction<String> row)
      throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(
        file,
        header + "\n" + IntStream.range(0, rows).mapToObj(row).collect(Collectors.joining("\n")));
  }

  private static String patient(int row) {
    return (20 + row * 7 % 50) + "," + (row % 3 == 0 ? "ill" : "well");
  }

  private Path site(String name, int rows) throws IOException {
    return write(name, "age,state", rows, ClientDataTest::patient);
  }

  private static List<Integer> sizes(DataSplit data) {
    Partitions partitions =
        Partitioners.parse("sites").partition(data, data.clients().names().size(), SEED);
    return IntStream.range(0, partitions.learners()).mapToObj(partitions::size).toList();
  }

  private static List<String> columns(DataSplit data) {
    return data.schema().columns().stream().map(FeatureColumn::name).toList();
  }

  /** Returns the distinct values of the first feature. */
  private static Set<Float> firstFeature(DataSet set) {
    return IntStream.range(0, set.size())
        .mapToObj(row -> set.featureArray()[row * set.features()])
        .collect(Collectors.toSet());
  }

  @Test
  void shouldMakeOnePartitionPerValueOfAColumnThatIsNoFeature() throws IOException {
    Path file =
        write(
            "all.csv",
            "site,age,state",
            240,
            i -> (i < 150 ? "north," : i < 210 ? "east," : "west,") + patient(i));

    DataSplit data = DataSources.open(file + "?by=site", SEED);

    assertThat(data.clients().names()).containsExactly("east", "north", "west");
    assertThat(sizes(data)).containsExactly(42, 105, 21);
    assertThat(data.clients().testRows(0)).hasSize(12);
    assertThat(columns(data)).containsExactly("age");
    assertThat(
            Partitioners.parse("by:site")
                .partition(data, 3, SEED)
                .toTable(data.schema().target(), 80))
        .contains("north       1     105");
    assertThatThrownBy(() -> Partitioners.parse("by:site").partition(data, 4, SEED))
        .hasMessageContaining("each of 3 clients, but run.learners is 4");
  }

  @Test
  void shouldJoinAFolderOrGlobOfTablesWhateverTheirDialects() throws IOException {
    write("clinic-a.csv", "age,state", 60, i -> "1.5," + (i % 2 == 0 ? "ill" : "well"));
    write("clinic-b.csv", "state;age", 30, i -> (i % 2 == 0 ? "ill" : "well") + ";2,5");
    site("other.csv", 10);

    assertThat(sizes(DataSources.open(folder.toString(), SEED))).containsExactly(42, 21, 7);
    DataSplit data = DataSources.open(folder + "/clinic-*.csv?scale=none", SEED);
    assertThat(data.clients().names()).containsExactly("clinic-a", "clinic-b");
    assertThat(firstFeature(data.train().subset(data.clients().trainRows(1))))
        .containsExactly(2.5f);
  }

  @Test
  void shouldKeepTheSpellingOfCodesInFilesWithDecimalCommas() throws IOException {
    List<String> codes = List.of("007", "7", "12345678901234567891");
    write("a.csv", "dose,code,state", 30, i -> "1.5," + codes.get(i % 3) + ",s" + i % 2);
    write("b.csv", "dose;code;state", 30, i -> "1.002,5;" + codes.get(i % 3) + ";s" + i % 2);

    DataSplit data = DataSources.open(folder + "?categorical=code&scale=none", SEED);

    assertThat(data.schema().columns().get(1).categories())
        .containsExactlyInAnyOrderElementsOf(codes);
    assertThat(firstFeature(data.train())).containsExactlyInAnyOrder(1.5f, 1002.5f);
  }

  @Test
  void shouldTestOnExactlyTheTestFilesOfSubfolders() throws IOException {
    site("a/train.csv", 40);
    site("a/test.csv", 5);
    site("b/train.csv", 20);
    site("b/test.csv", 9);

    DataSplit data = DataSources.open(folder.toString(), SEED);

    assertThat(sizes(data)).containsExactly(36, 18);
    assertThat(data.clients().testRows(0)).hasSize(5);
    assertThat(data.clients().testRows(1)).hasSize(9);
    assertThat(
            DataFingerprint.of(
                DataSources.open(DataSource.parse(folder.toString()), SEED, data.schema()), true))
        .isEqualTo(DataFingerprint.of(data, true));
  }

  @Test
  void shouldFindTheSitesOfASeparateTestFile() throws IOException {
    Path train = write("all.csv", "site,age,state", 40, i -> "s" + i % 2 + "," + patient(i));
    Path test = write("new.csv", "age,state,site", 6, i -> patient(i) + ",s" + (1 + i / 4));

    DataSplit data = DataSources.open(train + "?by=site&test=" + test, SEED);

    assertThat(data.clients().testRows(0)).isEmpty();
    assertThat(data.clients().testRows(1)).containsExactly(0, 1, 2, 3);
    assertThat(data.notes()).contains("clients with test rows only, which get no learner: 1");
  }

  @Test
  void shouldMakeOnePartitionPerUserOfLeaf() throws IOException {
    String user =
        "{\"x\": ["
            + "[1.5, 2], [3, 4.5], ".repeat(4)
            + "[0, 1], [2, 2]], \"y\": [0,1,0,1,0,1,0,1,0,1]}";
    Path file =
        Files.writeString(
            folder.resolve("leaf.json"),
            "{\"users\": [\"u0\", \"u1\"], \"user_data\": {\"u0\": "
                + user
                + ", \"u1\": "
                + user
                + "}}");

    DataSplit data = DataSources.open(file.toString(), SEED);

    assertThat(data.clients().names()).containsExactly("u0", "u1");
    assertThat(sizes(data)).containsExactly(7, 7);
    assertThat(data.train().features()).isEqualTo(2);
    Files.writeString(file, "{\"user_data\": {\"u0\": {\"x\": [\"to be\"], \"y\": [\"o\"]}}}");
    assertThatThrownBy(() -> DataSources.open(file.toString(), SEED))
        .hasMessageContaining("sample 1 of user 'u0' must have numbers in x");
  }

  @Test
  void shouldNameTheFileOfASiteThatDoesNotFit() throws IOException {
    site("a.csv", 20);
    write("b.csv", "age,state", 20, i -> i == 4 ? "?,ill" : patient(i));
    assertThatThrownBy(() -> DataSources.open(folder + "?missing=refuse", SEED))
        .hasMessageContaining("row 6 of " + folder.resolve("b.csv"));

    write("b.csv", "years,state", 20, ClientDataTest::patient);
    assertThatThrownBy(() -> DataSources.open(folder.toString(), SEED))
        .hasMessageContaining("b.csv lacks the column 'age'");

    site("test.csv", 20);
    assertThatThrownBy(() -> DataSources.open(folder.toString(), SEED))
        .hasMessageContaining("--test test.csv");
  }

  @Test
  void shouldStratifyByClassAndKeepEverySiteInTraining() throws IOException {
    Path rare = write("rare.csv", "age,state", 200, i -> i % 9 + (i < 10 ? ",ill" : ",well"));
    Path tiny =
        write("tiny.csv", "site,age,state", 40, i -> "s" + Math.min(i, 12) + "," + patient(i));

    for (long seed = 0; seed < 10; seed++) {
      DataSet test = DataSources.open(rare.toString(), seed).test();
      assertThat(IntStream.range(0, test.size()).filter(row -> test.target(row) == 0))
          .as("seed %d", seed)
          .hasSize(2);
      assertThat(DataSources.open(tiny + "?by=site", seed).clients().names())
          .as("seed %d", seed)
          .hasSize(13);
    }
  }

  @Test
  void shouldReadLeafAsPythonWritesItAndLoseNoUser() throws IOException {
    String user =
        "\"u\": {\"x\": ["
            + "[NaN, 2], [3, 4], ".repeat(5)
            + "[0, 1]], \"y\": [0,1,0,1,0,1,0,1,0,1,0]}";
    String json = "{\"user_data\": {" + user + "}}";
    Path file = Files.writeString(folder.resolve("leaf.json"), "\uFEFF" + json);

    assertThat(DataSources.open(file.toString(), SEED).train().features()).isEqualTo(2);
    Files.writeString(file, json + json);
    assertThatThrownBy(() -> DataSources.open(file.toString(), SEED))
        .hasMessageContaining("goes on after");
    Files.writeString(file, "{\"user_data\": {" + user.replace("\"y\"", "\"y\": [], \"y\"") + "}}");
    assertThatThrownBy(() -> DataSources.open(file.toString(), SEED))
        .hasMessageContaining("Duplicate Object property \"y\"");
  }

  @Test
  void shouldReadOrRefuseDamagedLeafFiles() throws IOException {
    String valid =
        "{\"users\":[\"u\"],\"user_data\":{\"u\":{\"y\":[0,1,0,1,0,1],\"z\":{},\"x\":["
            + "[[1.5],[null]],[[2e1],[3]],".repeat(2)
            + "[4,5],[6,7]]}}}";
    Path file = Files.writeString(folder.resolve("leaf.json"), valid);
    assertThat(DataSources.open(file.toString(), SEED).train().features()).isEqualTo(2);

    int refused = 0;
    for (int at = 10; at < valid.length(); at++) {
      for (String rest : List.of("", valid.substring(at + 1), "[]" + valid.substring(at + 1))) {
        Files.writeString(file, valid.substring(0, at) + rest);
        try {
          DataSources.open(file.toString(), SEED);
        } catch (DataException expected) {
          refused++;
        }
      }
    }
    assertThat(refused).isGreaterThan(2 * (valid.length() - 10));
  }

  @Test
  void shouldKeepNominalAttributesCategoricalInAFolderOfArffFiles() throws IOException {
    String header = "@relation r\n@attribute ward {1,2,3}\n@attribute dose {0.5,1.5}\n@data";
    write("sites/a.arff", header, 30, i -> (1 + i % 3) + "," + i % 2 + ".5");
    write("sites/b.arff", header, 30, i -> (1 + i % 3) + "," + i % 2 + ".5");

    DataSplit data = DataSources.open(folder.resolve("sites").toString(), SEED);

    assertThat(data.schema().columns().get(0).categories()).containsExactly("1", "2", "3");
    assertThat(data.schema().target().classes()).containsExactly("0.5", "1.5");
  }

  @Test
  void shouldTakeCategoriesFromTheTrainingRowsAlone() throws IOException {
    Path file =
        write(
            "wards.csv",
            "day,ward,age,state",
            100,
            i -> i + (i < 90 ? ",old," : i < 95 ? ",new," : ",,") + patient(i));

    for (String options : List.of("", "&categorical=ward", "&categorical=ward&max-categories=1")) {
      DataSplit data = DataSources.open(file + "?holdout-by=time:day" + options, SEED);

      assertThat(data.schema().columns().get(1).categories()).containsExactly("old");
      assertThat(data.notes())
          .contains("categorical columns are one-hot encoded; categories: 1 in column 'ward'");
    }
  }

  @Test
  void shouldWarnOfNearDuplicatesUnlessTheyAreHeldOutTogether() throws IOException {
    for (int visits : new int[] {1, 3, 8}) {
      RandomStream random = RandomStream.named(SEED, "table", 0);
      double[] centre = new double[6];
      Path file =
          write(
              "visits.csv",
              "who,a,b,c,d,e,f,state",
              400,
              i -> {
                StringBuilder row = new StringBuilder().append(i / visits + 100).append(',');
                for (int column = 0; column < centre.length; column++) {
                  centre[column] = i % visits == 0 ? random.nextGaussian() : centre[column];
                  row.append(centre[column] + 0.05 * random.nextGaussian()).append(',');
                }
                return row + (i / visits % 2 == 0 ? "ill" : "well");
              });
      DataSplit together = DataSources.open(file + "?holdout-by=who", SEED);

      assertThat(NearDuplicates.clusterRows(together.train(), together.schema())).isEqualTo(visits);
      assertThat(together.notes()).noneMatch(note -> note.contains("near duplicates"));
      assertThat(DataSources.open(file + "?without=who", SEED).notes())
          .filteredOn(note -> note.contains("near duplicates"))
          .hasSize(visits == 1 ? 0 : 1);
    }
  }

  @Test
  void shouldKeepTheRowsOfAPersonInOneSet() throws IOException {
    Path file =
        write(
            "visits.csv",
            "person,height,state",
            400,
            i -> (100 + i / 8) + "," + i / 8 + ".5," + (i / 8 % 2 == 0 ? "ill" : "well"));

    DataSplit data = DataSources.open(file + "?holdout-by=person", SEED);

    assertThat(columns(data)).containsExactly("height");
    assertThat(firstFeature(data.test()))
        .hasSize(10)
        .doesNotContainAnyElementsOf(firstFeature(data.train()));
    assertThat(firstFeature(data.validation()))
        .hasSize(5)
        .doesNotContainAnyElementsOf(firstFeature(data.train()));
    assertThat(DataSources.open(file.toString(), SEED).notes())
        .anyMatch(note -> note.contains("'person' are held out together"));
    assertThatThrownBy(() -> DataSources.open(file + "?target=state&holdout-by=state", SEED))
        .hasMessageContaining("is the target");
  }

  @Test
  void shouldHoldOutTheLatestRowsOfATimeColumn() throws IOException {
    Path file =
        write(
            "days.csv",
            "day,date,sales",
            20,
            i ->
                (19 - i)
                    + ".5,"
                    + LocalDate.of(2024, 2, 20).plusDays(19 - i)
                    + ","
                    + i % 7
                    + ".25");

    for (String column : List.of("date", "time:day")) {
      DataSplit data = DataSources.open(file + "?scale=none&holdout-by=" + column, SEED);

      assertThat(firstFeature(data.test())).containsOnly(16.5f, 17.5f, 18.5f, 19.5f);
      assertThat(firstFeature(data.validation())).containsOnly(14.5f, 15.5f);
    }
  }

  @Test
  void shouldWarnOfLeaksIdentifiersAndMissingClasses() throws IOException {
    Path file =
        write(
            "leak.csv",
            "order_id,paid,age,state",
            120,
            i -> (5000 + i * 37 % 1009) + "," + (i % 3 == 0 ? "no," : "yes,") + patient(i));
    Path test = write("new.csv", "order_id,paid,age,state", 4, i -> i + ",yes,30,well");

    assertThat(DataSources.open(file + "?test=" + test, SEED).notes())
        .filteredOn(note -> note.startsWith("warning"))
        .satisfiesExactly(
            note -> assertThat(note).contains("test set has no samples of class 'ill'"),
            note -> assertThat(note).contains("'order_id' seems to identify rows"),
            note -> assertThat(note).contains("'paid' alone predicts the target"));
  }

  @Test
  void shouldWarnOfANumberThatLeaksInAllButAFewRows() throws IOException {
    Path file =
        write(
            "dose.csv",
            "dose,noise,state",
            3000,
            i -> i * 0.5 + "," + i * 37 % 1009 + (i < 1500 == (i % 1000 != 7) ? ",ill" : ",well"));

    assertThat(DataSources.open(file.toString(), SEED).notes())
        .filteredOn(note -> note.contains("alone predicts"))
        .singleElement()
        .asString()
        .contains("'dose'");
  }
}
