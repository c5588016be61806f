package dev.starling.run.shard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.config.RunConfig;
import dev.starling.data.DataFingerprint;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.LoadProgress;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.ShardedTable;
import dev.starling.model.Models;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.ModelScore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardedTableTest {
  private static final long SEED = 5;
  private static final int PARTS = 6;
  private static final int ROWS = 6_000;

  @TempDir private Path folder;
  private String source;

  /**
   * The parts are sorted by class and date. Only the last has the shop "late" and missing values.
   */
  @BeforeEach
  void writeParts() throws IOException {
    for (int part = 0; part < PARTS; part++) {
      StringBuilder text = new StringBuilder("id,x,shop,day,y\n");
      for (int row = part * ROWS / PARTS; row < (part + 1) * ROWS / PARTS; row++) {
        String shop = row < ROWS - 40 ? "s" + row % 3 : row % 2 == 0 ? "late" : "";
        text.append(
            "%d,%d,%s,%s,c%d\n"
                .formatted(row, 2 * row, shop, LocalDate.ofEpochDay(row / 6), part / 2));
      }
      Files.writeString(part(part), text);
    }
    source = folder + "?sharded=yes";
  }

  private Path part(int number) {
    return folder.resolve("part-0000" + number + ".csv");
  }

  private ShardedTable table() {
    return ShardedTable.open(DataSource.parse(source), SEED, null);
  }

  private TablePlan plan() {
    return TablePlan.of(table(), TableWorkers.NONE.survey(DataSource.parse(source), SEED, null));
  }

  @Test
  void shouldInferTheFeaturesOfTheWholeTable() {
    // The classes follow the day, so only the whole table would be split by it.
    DataSchema whole = DataSources.open(folder + "?holdout-by=none", SEED).schema();

    assertThat(plan().schema().columns())
        .extracting(FeatureColumn::name)
        .containsExactly("x", "shop", "day");
    assertThat(plan().schema())
        .usingRecursiveComparison()
        .ignoringFields("columns.scales", "columns.imputedValue")
        .isEqualTo(whole);
    DataSet train = table().readSet(StratifiedHoldOut.TRAIN, plan().points(), plan().schema());
    Long[] ofClasses = {0L, 0L, 0L};
    IntStream.range(0, train.size()).forEach(row -> ofClasses[(int) train.target(row)]++);
    assertThat(plan().rowsOfClasses()).containsExactly(ofClasses);
  }

  @Test
  void shouldGiveEachRowToOneLearnerOrSetAndMixSortedParts() {
    DataSchema schema = plan().schema();
    LearnerRows rows = new LearnerRows(table().scan(plan().points()), plan(), 2);
    List<DataSet> sets =
        List.of(
            rows.load(0, new LoadProgress()).join(),
            rows.load(1, new LoadProgress()).join(),
            table().readSet(StratifiedHoldOut.VALIDATION, plan().points(), schema),
            table().readSet(StratifiedHoldOut.TEST, plan().points(), schema));

    List<Float> xs =
        sets.stream()
            .flatMap(set -> IntStream.range(0, set.size()).mapToObj(row -> set.feature(row, 0)))
            .toList();
    assertThat(xs).hasSize(ROWS).doesNotHaveDuplicates();
    assertThat(plan().trainingRows()).isEqualTo(sets.get(0).size() + sets.get(1).size());
    assertThat(
            xs.stream()
                .limit(plan().trainingRows())
                .mapToDouble(x -> x * x)
                .average()
                .orElseThrow())
        .isCloseTo(1, within(1e-4));
    // The mean of the classes 0, 1 and 2 has a standard error of 0.03 in the smallest set.
    assertThat(sets)
        .as("seed %d", SEED)
        .allSatisfy(set ->
            assertThat(
                    IntStream.range(0, set.size()).mapToDouble(set::target).average().orElseThrow())
                .isCloseTo(1, within(0.1)));
  }

  @Test
  void shouldReadTheChunksThatAFailedNodeLeaves() {
    List<Integer> asked = new ArrayList<>();
    TableWorkers.Node failsAtThird =
        (task, chunk) -> {
          asked.add(chunk);
          return chunk < 2 ? Optional.of(task.execute(chunk, null)) : Optional.empty();
        };

    DataSplit merged =
        new TableWorkers(List.of(failsAtThird))
            .survey(DataSource.parse(source), SEED, null)
            .sample();

    assertThat(asked).containsExactly(0, 1, 2);
    assertThat(DataFingerprint.of(merged, true))
        .isEqualTo(DataFingerprint.of(table().readSample(plan().points(), plan().schema()), true));
  }

  @Test
  void shouldScoreEachTestRowOnce() {
    DataSet test = table().readSet(StratifiedHoldOut.TEST, plan().points(), plan().schema());
    float[] theta = new float[3 * (test.features() + 1)];
    theta[0] = 1;
    ModelScore whole =
        new EvaluationSet(test, plan().schema().target()).evaluate(Models.parse("softmax"), theta);

    TestPredictions streamed =
        TestPredictions.collect(
            SourceSpec.parse(source),
            SEED,
            plan(),
            new TableTask.Predict("softmax", List.of(), theta),
            TableWorkers.NONE);

    assertThat(streamed.total().samples())
        .isEqualTo(test.size())
        .isEqualTo(streamed.targets().length);
    assertThat(streamed.total().accuracy()).isEqualTo(whole.accuracy());
    assertThat(streamed.total().loss()).isCloseTo(whole.loss(), within(1e-6));
  }

  @Test
  void shouldNameThePartAndRowOfAStrayCell() throws IOException {
    Files.writeString(part(4), Files.readString(part(4)).replace("4001,8002,", "4001,oops,"));

    assertThatThrownBy(this::plan).hasMessageContainingAll("row 3 of part-00004.csv", "'oops'");
  }

  @Test
  void shouldCountRowsWithoutATarget() throws IOException {
    Files.writeString(part(5), Files.readString(part(5)) + "6000,1,s1,1972-01-01,\n");

    assertThat(TableWorkers.NONE.survey(DataSource.parse(source), SEED, null).sample().notes())
        .contains("1 row was dropped because of a missing target");
  }

  @Test
  void shouldGiveNoRowsToASubmitterWithOtherFiles() {
    assertThatThrownBy(() ->
            new TableTask(SourceSpec.parse(source), SEED, TablePlan.NONE, new TableTask.Survey())
                .execute(0, null))
        .hasMessageContaining("differ from the submitter's")
        .hasMessageNotContaining(table().digest());
  }

  @Test
  void shouldStopLoadingWhenCancelled() {
    LoadProgress progress = new LoadProgress();
    progress.cancel();

    assertThatThrownBy(
            new LearnerRows(table().scan(plan().points()), plan(), 1).load(0, progress)::join)
        .isInstanceOf(CancellationException.class);
  }

  @Test
  void shouldStateTheHeapBeforeLoadingAShareThatCannotFit() {
    TablePlan huge =
        new TablePlan(
            "", plan().packed(), List.of(1L << 40, 1L, 1L), List.of(), false, plan().points(), 0);

    assertThatThrownBy(
            new LearnerRows(table().scan(plan().points()), huge, 3).load(0, new LoadProgress())
                ::join)
        .hasMessageContainingAll("1 of the 3 learners", "add nodes", "-Xmx");
  }

  @Test
  void shouldRefuseASplitThatNeedsAllRows() {
    assertThatThrownBy(() ->
            RunConfig.load(
                Optional.empty(),
                List.of("data.source=" + folder, "data.sharded=on", "data.split=sorted")))
        .hasMessageContaining("requires data.split = iid");
  }

  @Test
  void shouldRefuseAHeldOutFileAmongTheParts() throws IOException {
    Files.copy(part(0), folder.resolve("sales_Test.csv"));

    assertThatThrownBy(this::table).hasMessageContaining("both training and held-out files");
  }

  @Test
  void shouldReadAPartWhoseNameOnlyStartsLikeALicence() throws IOException {
    Files.move(part(0), folder.resolve("licensed.csv"));

    assertThat(plan().rowsOfSets().stream().mapToLong(Long::longValue).sum()).isEqualTo(ROWS);
  }

  @Test
  void shouldNoticeAChangedCellInTheMiddleOfAFile() throws IOException {
    String half = "1,a\n".repeat(20_000);
    Path one = Files.writeString(folder.resolve("one.csv"), "x,y\n" + half + "2,b\n" + half);
    Path other = Files.writeString(folder.resolve("other.csv"), "x,y\n" + half + "3,b\n" + half);

    assertThat(ShardedTable.open(DataSource.parse(one.toString()), SEED, null).digest())
        .isNotEqualTo(ShardedTable.open(DataSource.parse(other.toString()), SEED, null).digest());
  }

  @Test
  void shouldCountTheTrainingRowsOfEachCategory() throws IOException {
    Files.writeString(part(5), Files.readString(part(5)) + "6000,1,s1,1972-01-01,\n".repeat(9));
    source += "&without=id,x,day&categorical=shop&max-categories=2";
    DataSet train = table().readSet(StratifiedHoldOut.TRAIN, plan().points(), plan().schema());
    int[] expected = new int[train.features()];
    IntStream.range(0, train.size()).forEach(row -> expected[(int) train.storedRows()[row]]++);

    assertThat(plan().rowsOfFeatures()).hasSize(4).doesNotContain(0).isEqualTo(expected);
  }

  @Test
  void shouldSendTheSampleOnlyToNodesWithTheFilesAndSpareThemAPass() throws IOException {
    List<TableTask.Work> refused = new ArrayList<>();
    TableWorkers.Node lacksFiles =
        (task, chunk) -> {
          refused.add(task.work());
          return Optional.empty();
        };
    DataSplit surveyed = TableWorkers.NONE.survey(DataSource.parse(source), SEED, null).sample();
    ShardedTable table = table();

    new TableWorkers(List.of(lacksFiles, (task, chunk) -> Optional.of(task.execute(chunk, null))))
        .shareSample(DataSource.parse(source), SEED, null);
    Files.delete(part(0));

    assertThat(refused).containsExactly(new TableTask.KeepSample(List.of()));
    assertThat(DataFingerprint.of(table.readSample(table.points(), surveyed.schema()), true))
        .isEqualTo(DataFingerprint.of(surveyed, true));
  }
}
