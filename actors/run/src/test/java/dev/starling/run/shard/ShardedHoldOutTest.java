package dev.starling.run.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.LoadProgress;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.ShardedTable;
import dev.starling.data.source.UnusedData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first feature is not scaled, and tells a row's number. */
@Tag("compute")
class ShardedHoldOutTest {
  private static final long SEED = 7;
  private static final int ROWS = 3_000;
  private static final int PERSONS = 50;

  @TempDir private Path folder;
  private Path parts;
  private String source;
  private DataSchema known;

  @BeforeEach
  void writeTables() throws IOException {
    System.out.println("seed " + SEED);
    parts = Files.createDirectory(folder.resolve("parts"));
    for (int part = 0; part < 3; part++) {
      write(parts.resolve("part-0000" + part + ".csv"), part * ROWS / 3, (part + 1) * ROWS / 3);
    }
    write(folder.resolve("v.csv"), ROWS, ROWS + 200);
    write(folder.resolve("t.csv"), ROWS + 200, ROWS + 500);
  }

  private static void write(Path file, int from, int to) throws IOException {
    StringBuilder text = new StringBuilder("x,person,season,day,w,y\n");
    for (int row = from; row < to; row++) {
      text.append(
          row
              + ",p"
              + row % PERSONS
              + ",s"
              + row / 500
              + ","
              + LocalDate.ofEpochDay(row / 7)
              + ","
              + row % 4
              + ",c"
              + row % 3
              + "\n");
    }
    Files.writeString(file, text);
  }

  private ShardedTable table() {
    return ShardedTable.open(DataSource.parse(source), SEED, known);
  }

  private DataSplit sample() {
    return TableWorkers.NONE.survey(DataSource.parse(source), SEED, known).sample();
  }

  private TablePlan plan(String options) {
    source = parts + "?scale=none&" + options;
    return TablePlan.of(table(), TableWorkers.NONE.survey(DataSource.parse(source), SEED, known));
  }

  private List<DataSet> ofLearners(TablePlan plan) {
    LearnerRows rows =
        new LearnerRows(plan.open(DataSource.parse(source), SEED).scan(plan.points()), plan, 2);
    return List.of(rows.load(0, new LoadProgress()), rows.load(1, new LoadProgress())).stream()
        .map(CompletableFuture::join)
        .toList();
  }

  private static List<Integer> numbers(DataSet set) {
    return IntStream.range(0, set.size()).mapToObj(row -> (int) set.feature(row, 0)).toList();
  }

  /** Returns the rows of all learners, of the validation set, and of the test set. */
  private List<List<Integer>> sets(TablePlan plan) {
    return List.of(
        ofLearners(plan).stream().flatMap(set -> numbers(set).stream()).sorted().toList(),
        numbers(table().readSet(StratifiedHoldOut.VALIDATION, plan.points(), plan.schema())),
        numbers(table().readSet(StratifiedHoldOut.TEST, plan.points(), plan.schema())));
  }

  @ParameterizedTest
  @CsvSource({
    "validation=v.csv, 3200",
    "test=t.csv, 3300",
    "validation=v.csv&test=t.csv&holdout-by=day, 3500",
    "test=t.csv&holdout-by=person&sample-weights=w, 3300"
  })
  void shouldUseEachRowOnceAndAgreeOnTheSample(String options, int rows) {
    TablePlan plan = plan(options);
    List<List<Integer>> sets = sets(plan);
    DataSplit whole = DataSources.open(source, SEED);
    TableTask.Predict model =
        new TableTask.Predict("softmax", List.of(), new float[3 * (plan.schema().features() + 1)]);

    assertThat(sets.stream().flatMap(List::stream)).hasSize(rows).doesNotHaveDuplicates();
    assertThat(sets.get(0)).allMatch(row -> row < ROWS);
    // Four standard deviations of a binomial count.
    assertThat(sets.get(0).size()).isCloseTo(whole.train().size(), within(88));
    assertThat(sets.stream().map(set -> (long) set.size())).isEqualTo(plan.rowsOfSets());
    assertThat(
            TestPredictions.collect(SourceSpec.parse(source), SEED, plan, model, TableWorkers.NONE)
                .total()
                .samples())
        .isEqualTo(plan.testRows());
    assertThat(DataFingerprint.of(table().readSample(plan.points(), plan.schema()), true))
        .isEqualTo(DataFingerprint.of(sample(), true));
  }

  @ParameterizedTest
  @ValueSource(ints = {ROWS, 150_000})
  void shouldTrainOnNoHeldOutGroup(int rows) throws IOException {
    write(parts.resolve("part-00002.csv"), 2 * ROWS / 3, rows);
    TablePlan plan = plan("holdout-by=person");
    List<List<Integer>> persons =
        sets(plan).stream()
            .map(set -> set.stream().map(row -> row % PERSONS).distinct().toList())
            .toList();

    assertThat(persons).extracting(List::size).containsExactly(35, 5, 10);
    assertThat(persons.stream().flatMap(List::stream)).doesNotHaveDuplicates();
    assertThat(plan.schema().columns()).extracting(FeatureColumn::name).doesNotContain("person");
    assertThat(sample().test().size()).isCloseTo(Math.min(rows / 5, 10_000), within(400));
  }

  @ParameterizedTest
  @ValueSource(strings = {"day", "time:x", "day&validation=v.csv", "4&test=t.csv"})
  void shouldHoldOutTheLatestRowsAndTheirCategoriesAsTheWholeTableDoes(String column) {
    TablePlan plan = plan("holdout-by=" + column);
    DataSplit whole = DataSources.open(source, SEED);

    assertThat(sets(plan))
        .containsExactly(
            numbers(whole.train()), numbers(whole.validation()), numbers(whole.test()));
    assertThat(plan.schema()).isEqualTo(whole.schema());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "&validation=v.csv"})
  void shouldWeighEachRowAsTheWholeTableDoes(String options) {
    TablePlan plan = plan("holdout-by=day&sample-weights=w" + options);
    DataSplit whole = DataSources.open(source, SEED);

    for (DataSet own : ofLearners(plan)) {
      assertThat(own.weights())
          .containsExactly(
              whole.train().subset(numbers(own).stream().mapToInt(row -> row).toArray()).weights(),
              within(1e-6f));
    }
    assertThat(sample().validation().weights()).containsExactly(whole.validation().weights());
    assertThat(sample().test().weights()).isNull();
  }

  @Test
  void shouldMatchAValidationFileByNamesAndSayThatItLacksWeights() throws IOException {
    Files.writeString(
        folder.resolve("v.csv"), "y;day;season;x\nc1;1970-01-01;s0;77\nc0;1970-01-02;s1;78\n");
    plan("validation=v.csv&sample-weights=w&holdout-by=person");

    assertThat(numbers(sample().validation())).containsExactly(77, 78);
    assertThat(sample().notes()).contains(SampleWeights.UNWEIGHTED_VALIDATION);
  }

  @Test
  void shouldKeepTheSchemaAndTargetOfAContinuedModel() {
    known = DataSources.open(folder.resolve("t.csv") + "?target=person", SEED).schema();
    TablePlan plan = plan("holdout-by=day");

    assertThat(plan.schema()).isEqualTo(known);
    assertThat(DataFingerprint.of(sample(), true))
        .isEqualTo(
            DataFingerprint.of(DataSources.open(DataSource.parse(source), SEED, known), true));
    assertThat(plan.rowsOfClasses()).hasSize(PERSONS).containsOnly(42L);
    assertThat(UnusedData.notes(DataSource.parse(source + "&sharded=yes"), sample()))
        .anyMatch(note -> note.contains("2,100 in 'season'"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "parts/part-00001.csv | 1,,s0,1970-01-01,1,c0 | holdout-by=person | needs a value in every row",
        "parts/part-00001.csv | 1,p1,s0,,1,c0 | holdout-by=day | needs a date in every row",
        "parts/part-00001.csv | 1,p1,s0,1970-01-01,-1,c0 | sample-weights=w | row 1002 of part-00001.csv has the sample weight",
        "t.csv | 1,p1,s0,1970-01-01,1,c9 | test=t.csv | t.csv: row 302 has the label",
        "t.csv | '' | holdout-by=time:person | needs a date or a number",
        "t.csv | '' | holdout-by=y&target=y | is the target"
      })
  void shouldRefuseInvalidRowsBeforeTraining(
      String file, String row, String options, String message) throws IOException {
    Files.writeString(folder.resolve(file), row + "\n", StandardOpenOption.APPEND);

    assertThatThrownBy(() -> plan(options)).hasMessageContaining(message);
  }

  @Test
  void shouldNeedNeitherGroupNorWeightInARowWithoutATarget() throws IOException {
    Files.writeString(
        parts.resolve("part-00001.csv"),
        "1,,s0,1970-01-01,,\n".repeat(100),
        StandardOpenOption.APPEND);

    assertThat(plan("holdout-by=person&sample-weights=w").rowsOfSets())
        .containsExactly(2100L, 300L, 600L);
  }

  @Test
  void shouldRefuseANodeWithAnotherTestFile() throws IOException {
    TablePlan plan = plan("test=t.csv");
    write(folder.resolve("t.csv"), 0, 10);

    assertThatThrownBy(() -> plan.open(DataSource.parse(source), SEED))
        .hasMessageContaining("differ from the submitter's");
  }

  @Test
  void shouldKeepAGroupTogetherThatOnePartStoresAsFloats() throws IOException {
    for (int part = 0; part < 3; part++) {
      Path file = parts.resolve("part-0000" + part + ".csv");
      Files.writeString(
          file, Files.readString(file).replaceAll(",p(\\d+)", part == 1 ? ",$1.0" : ",$1"));
    }

    assertThat(sets(plan("holdout-by=person")))
        .extracting(set -> set.stream().map(row -> row % PERSONS).distinct().count())
        .containsExactly(35L, 5L, 10L);
  }

  @ParameterizedTest
  @CsvSource({
    "sample-weights=w, all training samples have the weight 0",
    "holdout-by=g, needs at least 3 different values",
    "test=absent.csv, absent.csv"
  })
  void shouldRefuseOptionsThatLeaveASetEmpty(String options, String message) throws IOException {
    parts =
        Files.writeString(
            folder.resolve("few.csv"), "x,g,w,y\n" + "1,a,0,no\n2,b,0,yes\n".repeat(50));

    assertThatThrownBy(() -> plan(options)).hasMessageContaining(message);
  }
}
