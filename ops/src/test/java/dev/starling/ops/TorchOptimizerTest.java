package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.starling.ops.process.ExitCode;
import dev.starling.python.PythonWorker;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Compares the optimizers of {@code optimizer_models.py} with a plain PyTorch loop. */
@Tag("system")
@Tag("concurrent")
class TorchOptimizerTest {
  private static final long SEED = Long.getLong("starling.fuzz.seed", 1);
  private static final String ALONE = "--learners 1 --updates 50 ";

  @TempDir private static Path folder;
  private static Process plain;

  @BeforeAll
  static void startPlainPyTorch() throws IOException {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");
    System.setProperty(PythonWorker.PROPERTY, Pytest.CURRENT);
    System.out.println("seed " + SEED);
    TorchParityTest.writeTable(folder.resolve("train.csv"), 400, RandomStream.restored(SEED));
    Path code = Path.of("python/tests/optimizer_models.py");
    plain =
        new ProcessBuilder(Pytest.CURRENT, "-B", "" + Files.copy(code, folder.resolve("net.py")))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
  }

  @AfterAll
  static void stopPlainPyTorch() {
    System.clearProperty(PythonWorker.PROPERTY);
    if (plain != null) {
      plain.destroy();
    }
  }

  @BeforeEach
  void removeLastRun() {
    IoUtil.delete(folder.resolve("run").toFile(), true);
  }

  @ParameterizedTest
  @CsvSource({
    "nesterov, cpu",
    "adamw, cpu",
    "rmsprop, cpu",
    "muon, cpu",
    "by_progress, cpu",
    "adamw, cpu:0",
    "muon, cpu:0"
  })
  void shouldFollowPlainPyTorchUnderAScheduler(String name, String device) throws IOException {
    requireOk(run("simulate", "Net?optimizer=%s&device=%s".formatted(name, device), ALONE));

    assertThat(difference(name + " 0")).isLessThan(1e-5);
  }

  @Test
  void shouldPassOnAStatedRateAndClipTheGradient() throws IOException {
    Capture run =
        run("simulate", "Net?optimizer=adamw", ALONE + "--lr 0.05 --set steps.clip-norm=0.1");

    requireOk(run);
    assertThat(difference("adamw 0.1 0.05")).isLessThan(1e-5);
    assertThat(run.err()).contains("optimizer: AdamW(", "weight_decay=0.1", "OneCycleLR");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cpu", "cpu:0"})
  void shouldGiveTheBuiltInAdamClippingBeta2AndAShortWarmUp(String device) throws IOException {
    String options =
        "--optimizer adam --lr 0.02 --step-schedule warmup-cosine --set steps.beta2=0.8"
            + " --set steps.clip-norm=0.1 --set steps.momentum=0.9 --set steps.weight-decay=0.1";

    requireOk(run("simulate", "frozen?device=" + device, ALONE + options));

    assertThat(difference("built-in 0.1 0.02")).isLessThan(1e-5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nesterov", "adamw", "rmsprop", "muon"})
  void shouldFollowPlainPyTorchAcrossAKillAndAResume(String name) throws IOException {
    Files.createFile(folder.resolve("die"));
    String options = "--update-rate 50 --set checkpoint.dir=saved --set checkpoint.interval=0.1s";
    Capture killed = run("train", "Net?device=cpu:0&optimizer=" + name, ALONE + options);
    assertThat(killed.err()).contains("exit code 7");
    Path first = Files.move(folder.resolve("0.batch"), folder.resolve("first"));

    requireOk(Capture.of("train", "--trust-code", "--resume", "" + folder.resolve("run")));

    // The move fails if the run has begun again.
    Files.move(first, folder.resolve("0.batch"));
    assertThat(difference(name + " 0")).isLessThan(1e-5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "anchored-gossip",
        "primal-gossip",
        "primal-gossip --set algorithm.max-gain=0",
        "auto --personal *bias",
        "diloco",
        "gradient-tracking"
      })
  void shouldTrainSeveralLearners(String algorithm) {
    String options = "--learners 4 --updates 60 --split iid --format json --algorithm " + algorithm;

    Capture run = run("simulate", "Net?optimizer=adamw", options);

    requireOk(run);
    assertThat(new JsonMapper().readTree(run.out()).at("/accuracy/min").asDouble())
        .isGreaterThan(0.95);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "lbfgs | --updates 5 | LBFGS needs a closure",
        "on_plateau | --updates 5 | use steps.schedule = plateau",
        "foreign | --updates 5 | a tensor that is not in the model",
        "nesterov | --seconds 5 | the run has no limit of updates",
        "nesterov | --lr 0.1 | the learning rate 0.1 would have no effect",
        "adamw | --optimizer adam | contradicts the model's option optimizer",
        "adamw | --set steps.weight-decay=0.1 | set them where that is made",
        "adamw | --algorithm savic | savic takes its own steps"
      })
  void shouldRefuseWhatItCannotFollow(String name, String options, String cause) {
    Capture run = run("simulate", "Net?optimizer=" + name, options);

    assertThat(run.exit()).isNotEqualTo(ExitCode.OK);
    assertThat(run.err()).contains(cause);
  }

  private static Capture run(String command, String model, String options) {
    return Capture.of(
        ("%s --model python:%2$s/net.py:%3$s --data %2$s/train.csv?scale=none --batch 16 --no-baselines"
                + " --set output.report=false --set run.keep-best=off --out %2$s/run %4$s")
            .formatted(command, folder, model, options)
            .strip()
            .split(" ", -1));
  }

  private static void requireOk(Capture run) {
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
  }

  private static double difference(String arguments) throws IOException {
    plain.outputWriter().append(arguments).append('\n').flush();
    String answer = plain.inputReader().readLine();
    assertThat(answer).as("the answer to " + arguments).isNotNull();
    return Double.parseDouble(answer);
  }
}
