package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.starling.ops.process.ExitCode;
import dev.starling.python.PythonWorker;
import dev.starling.random.RandomStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares the modules of {@code parity_models.py} with a plain PyTorch loop in another process.
 */
@Tag("system")
@Tag("concurrent")
class TorchParityTest {
  private static final long SEED = Long.getLong("starling.fuzz.seed", 1);

  @TempDir private static Path folder;
  private static Process plain;

  @BeforeAll
  static void startPlainPyTorch() throws IOException {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");
    System.setProperty(PythonWorker.PROPERTY, Pytest.CURRENT);
    System.out.println("seed " + SEED);
    RandomStream random = RandomStream.restored(SEED);
    writeTable(folder.resolve("train.csv"), 400, random);
    writeTable(folder.resolve("test.csv"), 100, random);
    Path code = Files.copy(Path.of("python/tests/parity_models.py"), folder.resolve("models.py"));
    plain =
        new ProcessBuilder(Pytest.CURRENT, "-B", "" + code)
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

  /** The class is the sign of the first of 16 features. */
  static void writeTable(Path file, int count, RandomStream random) throws IOException {
    StringBuilder rows = new StringBuilder("a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,y\n");
    for (int row = 0; row < count; row++) {
      rows.append((row % 2 - 0.5) * (1 + random.nextDouble()));
      for (int column = 1; column < 16; column++) {
        rows.append(',').append(random.nextDouble() - 0.5);
      }
      rows.append(',').append(row % 2).append('\n');
    }
    Files.writeString(file, rows);
  }

  static Stream<String> unusualModules() {
    return Stream.of(
        "assigned",
        "merging",
        "merged_on_arrival",
        "pruned",
        "skipping",
        "observing",
        "reparametrized",
        "scripted",
        "one_probability",
        "mean_probabilities",
        "small_logits",
        "more_outputs");
  }

  static Stream<String> modelsOfLibraries() {
    return Stream.of("regnet", "convnext", "vision_transformer", "bert", "gpt2", "lora");
  }

  @ParameterizedTest
  @MethodSource("unusualModules")
  void shouldFollowSgdWithMomentumAndWeightDecay(String name) throws IOException {
    assertThat(differenceAfter20Steps(name, "", 0.05, 0.9, 0.01)).isLessThan(1e-5);
  }

  /** PyTorch would decay shared memory once for each of its parameters. */
  @Test
  void shouldFollowSgdWithWeightsThatAreTiedByMemory() throws IOException {
    assertThat(differenceAfter20Steps("tied", "", 0.05, 0.9, 0)).isLessThan(1e-5);
  }

  /** The device cpu:0 takes the path of any other device. */
  @ParameterizedTest
  @ValueSource(strings = {"assigned", "tied", "observing", "reparametrized", "skipping"})
  void shouldFollowSgdOnAnotherDevice(String name) throws IOException {
    assertThat(differenceAfter20Steps(name, "?device=cpu:0", 0.05, 0.9, 0)).isLessThan(1e-5);
  }

  @ParameterizedTest
  @MethodSource("modelsOfLibraries")
  void shouldFollowSgdWithTheModelOfALibrary(String name) throws IOException {
    assertThat(differenceAfter20Steps(name, "", 0.01, 0, 0)).isLessThan(1e-5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tied", "merging", "observing", "one_probability", "lora"})
  void shouldSaveAModelThatGivesTheReportedLoss(String name) throws IOException {
    requireReportedLoss(name);
  }

  @ParameterizedTest
  @Tag("long")
  @MethodSource({"unusualModules", "modelsOfLibraries"})
  void shouldSaveEveryModelSoThatItGivesTheReportedLoss(String name) throws IOException {
    requireReportedLoss(name);
  }

  private static void requireReportedLoss(String name) throws IOException {
    simulate(name, "", "--learners 4 --updates 5 --lr 0.05");
    Capture evaluated =
        starling("evaluate %s --format json --trust-code".formatted(folder.resolve(name)));
    double reported = new JsonMapper().readTree(evaluated.out()).at("/loss").asDouble();

    assertThat(ask("loss_of_saved %s %s".formatted(name, folder.resolve("test.csv"))))
        .isCloseTo(reported, within(1e-5));
  }

  private static double differenceAfter20Steps(
      String name, String options, double rate, double momentum, double decay) throws IOException {
    simulate(
        name,
        options,
        ("--learners 1 --algorithm gossip --updates 20 --step-schedule constant --lr %s --optimizer %s"
                + " --set steps.momentum=%s --set steps.weight-decay=%s --set run.keep-best=off")
            .formatted(rate, momentum > 0 ? "momentum" : "sgd", momentum, decay));
    return ask("difference_from_plain_loop %s %s %s %s".formatted(name, rate, momentum, decay));
  }

  private static void simulate(String name, String modelOptions, String options) {
    File out = folder.resolve(name).toFile();
    IoUtil.delete(out, true);
    Capture run =
        starling(
            ("simulate --model python:%1$s/models.py:%2$s --data %1$s/train.csv?scale=none --test %1$s/test.csv"
                    + " --batch 16 --no-baselines --quiet --set output.report=false --out %3$s %4$s")
                .formatted(folder, name + modelOptions, out, options));
    assertThat(run.err()).doesNotContain("not compared");
  }

  private static Capture starling(String command) {
    Capture run = Capture.of(command.split(" ", -1));
    assertThat(run.exit()).as("%s: %s", command, run.err()).isEqualTo(ExitCode.OK);
    return run;
  }

  private static double ask(String call) throws IOException {
    plain.outputWriter().append(call).append('\n').flush();
    String answer = plain.inputReader().readLine();
    assertThat(answer).as("the answer to " + call).isNotNull();
    return Double.parseDouble(answer);
  }
}
