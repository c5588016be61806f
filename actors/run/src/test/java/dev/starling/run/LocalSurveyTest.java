package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.Hardware;
import dev.starling.config.RunConfig;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.schema.AgreedSchema;
import dev.starling.data.schema.SchemaJson;
import dev.starling.model.ColumnEmbedding;
import dev.starling.run.shard.TableWorkers;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import dev.starling.saved.NpyFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalSurveyTest {
  private static final String TABULAR = "run.model=tabular";
  private static final String SOFTMAX = "run.model=softmax";

  @TempDir private Path folder;
  private final Map<String, TableWorkers.Node> nodes = new TreeMap<>();
  private final List<String> warnings = new ArrayList<>();
  private final List<byte[]> answers = new CopyOnWriteArrayList<>();

  /** In the held-out table, the dose is constant and no node has the ward "closed". */
  @BeforeEach
  void writeTables() throws IOException {
    write(folder.resolve("held-out.csv"), 60, row -> (row < 50 ? "east" : "closed") + ",5");
    addNode("a", 300, row -> "east," + row % 10);
    addNode("b", 5000, row -> (row < 7 ? "" : row < 8 ? "rare" : "west") + "," + (row + 0.5));
  }

  @Test
  void shouldEmbedTheCategoriesOfAllNodesWithTheirRows() {
    RunAssembly run = surveyed(TABULAR);

    assertThat(ward(run).categories())
        .containsExactly("east", "rare", "west", FeatureColumn.MISSING);
    assertThat(((ColumnEmbedding.Categorical) run.embeddings().get(0)).rows())
        .containsExactly(300, 1, 4992, 7, 0);
    assertThat(run.data().notes())
        .contains("column 'ward' takes its categories from the nodes' rows: 3");
    assertThat(warnings).isEmpty();
  }

  @Test
  void shouldSpreadTheKnotsOverAllRowsOfANumberThatIsConstantInTheHeldOutTable() {
    RunAssembly run = surveyed(TABULAR);

    Scale scale = run.data().schema().columns().get(1).scales().get(0);
    float[] knots = ((ColumnEmbedding.Numeric) run.embeddings().get(1)).knots();
    assertThat(scale.undo(knots[0])).isZero();
    assertThat(scale.undo(knots[knots.length - 1])).isEqualTo(4999.5);
    // The median of the 5,300 doses is 2,350, and the knots are about 32 rows apart.
    assertThat(scale.undo(((ColumnEmbedding.Numeric) run.embeddings().get(1)).median()))
        .isBetween(2340.0, 2360.0);
    assertThat(knots).hasSizeGreaterThan(150);
  }

  @Test
  void shouldGiveEveryNodeTheSubmittersModelEvenIfItHasNoLearners() {
    RunAssembly submitted = surveyed(TABULAR);

    for (String name : List.of("a", "b", "joined")) {
      RunAssembly onNode = onNode(submitted, name);
      assertThat(onNode.data().schema()).isEqualTo(submitted.data().schema());
      assertThat(onNode.embeddings()).usingRecursiveComparison().isEqualTo(submitted.embeddings());
    }
  }

  @Test
  void shouldExtendTheKnotsOfAStartModelOverTheRowsOfAllNodes() throws IOException {
    RunAssembly first = surveyed(TABULAR);
    DataSchema schema = first.data().schema();
    int dose = first.embeddings().get(1).feature();
    List<ColumnEmbedding> narrow =
        List.of(
            first.embeddings().get(0),
            new ColumnEmbedding.Numeric(dose, 1, new float[] {0, 1}, 0, 1));
    ModelDescription start = ModelDescription.of("test", "tabular", schema, narrow);
    Files.writeString(folder.resolve("model.json"), ModelJson.write(start));
    NpyFile.write(folder.resolve("model.npy"), new float[start.parameters()]);

    RunAssembly run = surveyed("run.from=\"" + folder.resolve("model.npy") + "\"");

    float[] knots = ((ColumnEmbedding.Numeric) run.embeddings().get(1)).knots();
    assertThat(run.data().schema()).isEqualTo(schema);
    assertThat(schema.columns().get(1).scales().get(0).undo(knots[knots.length - 1]))
        .isEqualTo(4999.5);
    assertThat(knots).hasSizeGreaterThan(150);
    assertThat(onNode(run, "a").start().orElseThrow()).isEqualTo(run.start().orElseThrow());
  }

  @Test
  void shouldPoolTheRarerCategoriesBeyondTheLimit() {
    RunAssembly run = surveyed(TABULAR, source("?max-categories=2"));

    assertThat(ward(run).categories()).containsExactly("east", "west", FeatureColumn.MISSING);
    assertThat(ward(run).isPooled()).isTrue();
  }

  @Test
  void shouldNameTheNodeAndTheColumnButNoCategoryAndKeepTheRunOfAnotherModel() {
    RunAssembly opened = RunAssembly.open(config(SOFTMAX).describe("run"));

    assertThat(LocalSurvey.apply(opened, () -> nodes, warnings::add)).isSameAs(opened);
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("node b ", "column 'ward' (4,993 rows)", "--model tabular");
    assertThat(answers)
        .hasSize(2)
        .noneMatch(answer -> new String(answer, StandardCharsets.ISO_8859_1).contains("west"));
  }

  @Test
  void shouldKeepTheCategoriesOfADeclaredSchemaAndWarn() throws IOException {
    RunAssembly plain = RunAssembly.open(config(TABULAR).describe("run"));
    Path schema = folder.resolve("schema.json");
    Files.writeString(schema, SchemaJson.write(AgreedSchema.of(plain.data().schema())));

    RunAssembly run = surveyed(TABULAR, "data.schema=\"" + schema + "\"");

    assertThat(ward(run).categories()).isEqualTo(ward(plain).categories());
    assertThat(((ColumnEmbedding.Categorical) run.embeddings().get(0)).rows())
        .containsExactly(0, 300, 5000);
    assertThat(warnings).singleElement().asString().contains("node b ", "add them to the schema");
  }

  @ParameterizedTest
  @CsvSource({"b, 1", "a b, 2"})
  void shouldNameANodeThatCannotReadItsTable(String broken, int count) throws IOException {
    for (String name : broken.split(" ", -1)) {
      Files.writeString(folder.resolve(name + "/own.csv"), "other,columns\n1,2\n");
    }

    assertThat(ward(surveyed(TABULAR)).categories()).contains("east").doesNotContain("west");
    assertThat(warnings).hasSize(count).last().asString().startsWith("node b did not summarize");
  }

  @Test
  void shouldCountTheRowsOfAllNodesAsAnEpoch() {
    assertThat(onNode(surveyed(SOFTMAX), "a").trainingRows()).isEqualTo(5300);
  }

  @ParameterizedTest
  @CsvSource({TABULAR + ", 3", SOFTMAX + ", 16"})
  void shouldGiveOnlyTabularOneLearnerPerNode(String model, int learners) {
    Hardware three = new Hardware(Collections.nCopies(3, NodeCapacity.ofThisMachine(4, 0)), true);

    assertThat(config(model).on(() -> three).describe().learners()).isEqualTo(learners);
  }

  private RunAssembly surveyed(String... keys) {
    return LocalSurvey.apply(
        RunAssembly.open(config(keys).describe("run")), () -> nodes, warnings::add);
  }

  private RunAssembly onNode(RunAssembly submitted, String name) {
    RunDescription run = submitted.description();
    return RunAssembly.open(
        run.withPlacement(
            DataPlacement.divide(run.learners(), new TreeMap<>(Map.of("a", 300, "b", 5000)))),
        new NodeData(name, Optional.of(folder.resolve(name)), Optional.empty()));
  }

  private RunConfig config(String... keys) {
    return RunConfig.load(
        Optional.empty(),
        Stream.concat(Stream.of(source(""), "data.placement=local"), Stream.of(keys)).toList());
  }

  private String source(String options) {
    return "data.source=\"csv:" + folder.resolve("held-out.csv") + options + "\"";
  }

  private static FeatureColumn ward(RunAssembly run) {
    return run.data().schema().columns().get(0);
  }

  private void addNode(String name, int rows, IntFunction<String> features) throws IOException {
    Path own = Files.createDirectory(folder.resolve(name));
    write(own.resolve("own.csv"), rows, features);
    nodes.put(
        name,
        (task, chunk) -> {
          try {
            byte[] answer = task.execute(chunk, own);
            answers.add(answer);
            return Optional.of(answer);
          } catch (DataException unreadable) {
            return Optional.empty();
          }
        });
  }

  private static void write(Path file, int rows, IntFunction<String> features) throws IOException {
    Files.writeString(
        file,
        IntStream.range(0, rows)
            .mapToObj(row -> features.apply(row) + (row % 2 == 0 ? ",yes\n" : ",no\n"))
            .collect(Collectors.joining("", "ward,dose,ill\n", "")));
  }
}
