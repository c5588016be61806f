package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.starling.ops.process.ExitCode;
import dev.starling.python.PythonWorker;
import dev.starling.random.RandomStream;
import dev.starling.saved.SavedModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Trains the modules of {@code torch_models.py}. The commands share this JVM and its workers. */
@Tag("system")
@Tag("concurrent")
class TorchModelsTest {
  private static final String QUICK = "--no-baselines --quiet --set output.report=false";

  @TempDir private Path folder;
  private Path code;
  private Path table;

  @BeforeAll
  static void chooseInterpreter() {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");
    System.setProperty(PythonWorker.PROPERTY, Pytest.CURRENT);
  }

  @AfterAll
  static void forgetInterpreter() {
    System.clearProperty(PythonWorker.PROPERTY);
  }

  /** The class is the sign of the first of 16 features. */
  @BeforeEach
  void writeFiles() throws IOException {
    code = folder.resolve("torch_models.py");
    Files.copy(Path.of("python/tests/torch_models.py"), code);
    RandomStream random = RandomStream.restored(1);
    StringBuilder rows = new StringBuilder("a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,y\n");
    for (int row = 0; row < 400; row++) {
      rows.append((row % 2 - 0.5) * (1 + random.nextDouble()));
      for (int column = 1; column < 16; column++) {
        rows.append(',').append(random.nextDouble() - 0.5);
      }
      rows.append(',').append(row % 2).append('\n');
    }
    table = Files.writeString(folder.resolve("rows.csv"), rows);
  }

  @Test
  void shouldRepeatItsBitsAndExportAStateDictThatPredictsTheSame() throws Exception {
    String options = "--learners 3 --updates 40 --optimizer adam --lr 0.01";
    ok(training("simulate", "Everything", "first", options));
    ok(training("simulate", "Everything", "second", options));

    assertThat(theta("second")).isEqualTo(theta("first"));
    assertThat(evaluate("first", "Everything").at("/accuracy").asDouble()).isGreaterThan(0.9);
    Process plain =
        new ProcessBuilder(Pytest.CURRENT, "" + code, folder + "/first/model.pt", "" + table)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    String[] expected = plain.inputReader().readLine().split(" ", -1);
    List<String> predicted =
        ok("predict %s/first %s --model %s".formatted(folder, table, model("Everything")))
            .out()
            .lines()
            .toList();
    assertThat(expected).hasSize(400);
    for (int row = 0; row < expected.length; row++) {
      assertThat(lastNumber(predicted.get(row + 1)))
          .isCloseTo(Double.parseDouble(expected[row]), within(1e-4));
    }
  }

  /** The module itself asserts that its frozen parameters and its constants never change. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "gossip",
        "primal-gossip",
        "primal-gossip --set algorithm.max-gain=0",
        "dsgd",
        "gradient-tracking",
        "push-sum"
      })
  void shouldTrainUnderEachKindOfAlgorithm(String algorithm) throws IOException {
    String options = "--learners 4 --updates 30 --lr 0.1 --set steps.weight-decay=0.01";
    ok(training("simulate", "Everything", "run", options + " --algorithm " + algorithm));

    assertThat(evaluate("run", "Everything").at("/accuracy").asDouble()).isGreaterThan(0.9);
  }

  /** The modules assert that themselves. */
  @ParameterizedTest
  @CsvSource({
    "Counting,anchored-gossip",
    "Counting,primal-gossip",
    "Counting,primal-gossip --set algorithm.max-gain=0",
    "Counting,dsgd",
    "Modes,gossip"
  })
  void shouldKeepTheStateOfEachLearnerAndTheModeOfEachPart(String name, String algorithm) {
    ok(training("simulate", name, "run", "--learners 3 --updates 20 --algorithm " + algorithm));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Drawing", "own_noise", "with_new_head", "Amplified", "channels_last"})
  void shouldTrainAnUnusualModuleTwiceInOneWorker(String name) throws IOException {
    for (String out : List.of("first", "second")) {
      ok(training("simulate", name, out, "--learners 2 --updates 60 --lr 0.1"));

      assertThat(evaluate(out, name).at("/accuracy").asDouble()).isGreaterThan(0.9);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"train", "simulate --set machines.count=2"})
  void shouldMixAVarianceAboveTheBoundOfParameters(String command) throws IOException {
    ok(training(command, "Amplified", "run", "--learners 4 --updates 60 --lr 0.1"));

    assertThat(theta("run")[theta("run").length - 37]).isGreaterThan(1e10f);
    assertThat(evaluate("run", "Amplified").at("/accuracy").asDouble()).isGreaterThan(0.9);
  }

  @Test
  void shouldTrainTheParametersOfTheLossAndUseTheModelWithoutThem() throws IOException {
    ok(training("simulate", "small?loss=Tempered", "run", "--learners 2 --updates 60 --lr 0.1"));
    String from = "--learners 2 --updates 1 --lr 1e-9 --from " + folder.resolve("run");
    ok(training("simulate", "small?loss=Tempered", "same", from));
    ok(training("simulate", "small", "without", from));

    float[] trained = theta("run");
    assertThat(trained[trained.length - 1]).isGreaterThan(0.3f);
    assertThat(evaluate("run", "small").at("/accuracy").asDouble()).isGreaterThan(0.9);
    assertThat(theta("same")).containsExactly(trained, within(1e-5f));
    assertThat(theta("without"))
        .containsExactly(Arrays.copyOf(trained, trained.length - 1), within(1e-5f));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Overlapping||does not train as in plain PyTorch: after 3 steps, \\w+ differs",
        "Resized||a saved model would lack: shift.*call the module on a batch",
        "Remembering||a saved model would lack: highest",
        "Switching||a saved model would lack: batches",
        "embedding?loss=of_prototypes||returned 7 values per sample for 2 classes",
        "Mixture?loss=binary||end the module with a sigmoid",
        "Thawing||bias was frozen when training began",
        "Forgetting||model.pt does not give the reported scores",
        "instance|--init own|run.init = own would have no effect",
        "normalized|--learners 200|The partition of learner \\d+ has only one sample"
      })
  void shouldRefuseWhatWouldGiveAWrongResult(String name, String options, String message) {
    Capture run =
        starling(
            training(
                "simulate", name, "run", "--updates 20" + (options == null ? "" : " " + options)));

    assertThat(run.exit()).isNotEqualTo(ExitCode.OK);
    assertThat(run.err()).containsPattern(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simulate", "train --set data.sharded=on"})
  void shouldMakeTheModuleUnderOneSeedWhereverItIsScored(String command) throws IOException {
    ok(training(command, "Projected", "run", "--learners 2 --updates 60 --lr 0.1 --split iid"));

    JsonNode summary = new JsonMapper().readTree(folder.resolve("run/summary.json").toFile());
    assertThat(summary.at("/accuracy/median").asDouble()).isGreaterThan(0.9);
    assertThat(summary.at("/metrics/rocAuc").asDouble()).isGreaterThan(0.95);
    assertThat(evaluate("run", "Projected").at("/accuracy").asDouble()).isGreaterThan(0.9);
  }

  /** That release untied these weights, and took the probabilities for logits. */
  @Test
  void shouldPredictWithAModelOfRelease08AsBeforeAndContinueItInTheNewLayout() throws IOException {
    Path stored = Path.of("src/test/resources/dev/starling/ops/torch-0.8.0");
    String model =
        " --model python:"
            + Files.copy(stored.resolve("net.py"), folder.resolve("net.py"))
            + ":make";

    List<String> predicted =
        ok("predict %1$s %1$s/rows.csv --only-predictions%2$s".formatted(stored, model))
            .out()
            .lines()
            .toList();
    ok(
        "simulate --from %1$s --data %1$s/rows.csv --learners 1 --updates 1 --lr 1e-9 --set run.keep-best=off --out %2$s/run %3$s%4$s"
            .formatted(stored, folder, QUICK, model));

    List<String> expected = Files.readAllLines(stored.resolve("predicted.csv"));
    assertThat(predicted).hasSameSizeAs(expected);
    for (int row = 1; row < expected.size(); row++) {
      assertThat(lastNumber(predicted.get(row)))
          .isCloseTo(lastNumber(expected.get(row)), within(1e-6));
    }
    assertThat(SavedModel.read(folder.resolve("run")).description().definition())
        .contains("0.weight", "1.num_batches_tracked[]int64")
        .doesNotContain("2.weight");
    assertThat(Arrays.copyOf(theta("run"), 15))
        .containsExactly(Arrays.copyOf(SavedModel.read(stored).theta(), 15), within(1e-6f));
  }

  private static double lastNumber(String line) {
    return Double.parseDouble(line.substring(line.lastIndexOf(',') + 1));
  }

  @Test
  void shouldTakeOneLogitWithClassWeights() throws IOException {
    ok(training("simulate", "one_logit", "run", "--updates 60 --lr 0.5 --class-weights balanced"));

    assertThat(evaluate("run", "one_logit").at("/accuracy").asDouble()).isGreaterThan(0.9);
  }

  @ParameterizedTest
  @ValueSource(strings = {"small", "small?loss=absolute", "Pair?loss=absolute_of_first"})
  void shouldFitARegression(String name) throws IOException {
    ok(training("simulate", name, "run", "--updates 200 --lr 0.1 --learners 2 --task regression"));

    assertThat(evaluate("run", name).at("/r2").asDouble()).isGreaterThan(0.8);
  }

  @Test
  void shouldRefuseALossThatComparesAllPairsOfSamples() {
    Capture run = starling(training("simulate", "small?loss=squeezed", "run", "--task regression"));

    assertThat(run.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("Using a target size");
  }

  /** The module itself asserts that. */
  @Test
  void shouldRestoreAChangedInputBeforeItTriesAnotherLayout() {
    ok(training("simulate", "InPlace", "run", "--updates 5 --learners 2"));
  }

  @Test
  void shouldStartEveryRunFromTheWeightsOfAnInstance() {
    ok(training("simulate", "instance", "first", "--updates 10 --learners 2"));
    ok(training("simulate", "instance", "second", "--updates 10 --learners 2"));

    assertThat(theta("second")).isEqualTo(theta("first"));
  }

  @Test
  void shouldRunStoredCodeOnlyIfTheUserNamesOrTrustsIt() throws IOException {
    ok(training("simulate", "small", "run", "--updates 10 --learners 2"));
    Path run = folder.resolve("run");
    // A changed file is run again, and notes that.
    Files.writeString(code, Files.readString(code) + "\n");
    Files.delete(folder.resolve("imported"));
    String again = " --updates 5 %s --out %s/again".formatted(QUICK, folder);
    List<String> commands =
        List.of(
            "predict %s %s".formatted(run, table),
            "evaluate " + run,
            "replay " + run,
            "simulate --from %s --data %s%s1".formatted(run, table, again),
            "simulate --config %s/config.conf%s2".formatted(run, again));

    for (String command : commands) {
      assertThat(starling(command).err()).as(command).contains("names Python code", "--trust-code");
    }
    assertThat(folder.resolve("imported")).doesNotExist();
    commands.forEach(command -> ok(command + " --trust-code"));
    assertThat(folder.resolve("imported")).exists();

    Files.move(code, folder.resolve("moved.py"));
    code = folder.resolve("moved.py");
    ok(training("simulate", "small", "continued", "--updates 5 --from " + run));
    ok("evaluate %s --model %s".formatted(run, model("small")));
    assertThat(starling("evaluate %s --model %s".formatted(run, model("wider"))).err())
        .contains("0.weight[9,16]", "the saved model has 0.weight[8,16]");
    Files.delete(run.resolve("model.json"));
    assertThat(starling("evaluate " + run).err()).contains("names Python code");
    Files.delete(run.resolve("versions.txt"));
    assertThat(starling("simulate --dry-run --config " + run.resolve("config.conf")).err())
        .contains("names Python code");
  }

  @ParameterizedTest
  @ValueSource(strings = {"simulate", "train"})
  void shouldReportTheTracebackOfAnExceptionAfterAPrint(String command) {
    Capture run = starling(training(command, "Failing", "run", "--updates 50 --learners 2"));

    assertThat(run.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err())
        .contains("\n  File \"" + code + "\"", "in fail\n")
        .endsWith("\nValueError: no fifth batch\n");
  }

  @Test
  void shouldEndTheRunAndTheChildrenOfAWorkerThatDies() throws IOException {
    Capture run = starling(training("train", "Dying", "run", "--updates 50 --learners 1"));

    assertThat(run.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("Python worker", "exit code 137");
    assertEnds(Files.readString(folder.resolve("child")));
  }

  private static void assertEnds(String pid) {
    // A container's first process may never reap an orphan, whose command line is then empty.
    ProcessHandle.of(Long.parseLong(pid))
        .map(left -> left.onExit().completeOnTimeout(left, 5, TimeUnit.SECONDS).join())
        .ifPresent(left -> assertThat(left.info().commandLine()).isEmpty());
  }

  @Test
  void shouldLeaveNoProcessAfterItsJvmIsKilled() throws Exception {
    Installation starling = Installation.ofBuild(folder);
    List<String> command = new ArrayList<>(List.of(starling.command().toString()));
    command.addAll(List.of(training("simulate", "Orphaned", "run", "--updates 50").split(" ", -1)));

    assertThat(starling.run(Map.of(PythonWorker.VARIABLE, Pytest.CURRENT), 120, command).code())
        .isEqualTo(137);

    for (String pid : Files.readString(folder.resolve("pids")).split(" ", -1)) {
      assertEnds(pid);
      assertThat(Path.of("/dev/shm")).isDirectoryNotContaining("glob:**_" + pid + "_*");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "absent|does not define 'absent'",
        "HERE|must be a torch.nn.Module or a function that makes one",
        "per_token|must return a tensor of the shape [32, 2] for 2 classes",
        "small?shape=3x5|shape=3x5 does not fit the 16 features",
        "small?lose=x|unknown option 'lose=x'",
        "|must name a Python file and a function or class in it"
      })
  void shouldSayWhatIsWrongWithTheCode(String name, String message) {
    Capture run =
        starling(training("simulate", name == null ? "" : name, "run", "--learners 2 --batch 32"));

    assertThat(run.err()).contains(message).doesNotContain("Traceback", "unexpected");
  }

  private String model(String name) {
    return "python:" + code + ":" + name;
  }

  private String training(String command, String name, String out, String options) {
    return "%s --model %s --data %s?scale=none --out %s %s %s"
        .formatted(command, model(name), table, folder.resolve(out), QUICK, options);
  }

  private JsonNode evaluate(String run, String name) throws IOException {
    String command = "evaluate %s --format json --model %s";
    return new JsonMapper().readTree(ok(command.formatted(folder.resolve(run), model(name))).out());
  }

  private float[] theta(String run) {
    return SavedModel.read(folder.resolve(run)).theta();
  }

  private static Capture starling(String command) {
    return Capture.of(command.split(" ", -1));
  }

  private static Capture ok(String command) {
    Capture run = starling(command);
    assertThat(run.exit()).as("%s: %s", command, run.err()).isEqualTo(ExitCode.OK);
    return run;
  }
}
