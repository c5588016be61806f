package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.starling.ops.process.ExitCode;
import dev.starling.python.PythonWorker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs algorithms in Python from the command line, with built-in models. */
@Tag("system")
class PythonAlgorithmCommandsTest {
  private static final String RUN =
      " --data digits --model softmax --learners 4 --no-baselines --quiet --set output.report=false";

  private static final String RULES =
      """
      import pathlib, starling; SAVED = []
      pathlib.Path(__file__).with_name("has-run").touch()

      class Plain(starling.SynchronousAlgorithm):
          unused = starling.Setting(1)

      class Fails(starling.GossipAlgorithm):
          def on_message(self, model, message, sender, age):
              raise ValueError("cannot mix")

      class Counts(starling.GossipAlgorithm):
          updates = 0
          was_restored = False

          def on_message(self, model, message, sender, age):
              model += 0.5 * (message - model)

          def after_update(self, model, update):
              self.updates += 1
              assert self.updates == update
              assert self.was_restored or update < 150 or len(set(SAVED)) < 4, "crash"

          def save(self):
              SAVED.append(self.context.learner)
              return super().save()

          def restore(self, state):
              super().restore(state)
              self.was_restored = True
      """;

  @TempDir Path folder;
  private String code;

  @BeforeEach
  void writeRules() throws IOException {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");
    System.setProperty(PythonWorker.PROPERTY, Pytest.CURRENT);
    code = "python:" + Files.writeString(folder.resolve("rules.py"), RULES) + ":";
  }

  @AfterEach
  void forgetPython() {
    System.clearProperty(PythonWorker.PROPERTY);
  }

  @Test
  void shouldRunTheExampleOfTheManualInAnExperiment() throws IOException {
    ManualPage page = ManualPage.named("extending").section("Your own algorithm");
    Path source = Files.writeString(folder.resolve("rule.py"), page.blocks("python").get(0));
    Path file =
        Files.writeString(
            folder.resolve("rule.conf"),
            page.blocks("hocon").get(0).replace("class:com.example.", "python:" + source + ":"));

    succeed("experiment " + file + " --out " + folder.resolve("out"));

    List<String> lines = Files.readAllLines(folder.resolve("out/rows.csv"));
    List<String> header = List.of(lines.get(0).split(","));
    List<String[]> rows =
        lines.stream()
            .filter(line -> line.startsWith("random-push"))
            .map(line -> line.split(",", -1))
            .toList();
    assertThat(rows).hasSize(4);
    for (String[] row : rows) {
      assertThat(Double.parseDouble(row[header.indexOf("message_age")])).isBetween(0.01, 2.0);
      assertThat(Double.parseDouble(row[header.indexOf("worst_accuracy")]) > 50)
          .isEqualTo(row[header.indexOf("algorithm_mixing_weight")].equals("0.5"));
    }
  }

  @Test
  void shouldRunNoCodeThatOnlyAStoredRunNames() throws IOException {
    Path out = folder.resolve("out");
    succeed(
        "simulate --updates 10 --topology exponential --algorithm "
            + code
            + "Plain"
            + RUN
            + " --out "
            + out);
    Files.delete(folder.resolve("has-run"));
    // A file that has not changed would not run again in this JVM.
    Files.writeString(folder.resolve("rules.py"), RULES + "\n");

    succeed("evaluate " + out);
    succeed(
        "simulate --config "
            + out.resolve("config.conf")
            + " --algorithm dsgd --out "
            + folder.resolve("again"));

    assertThat(folder.resolve("has-run")).doesNotExist();
  }

  @Test
  void shouldRefuseASettingThatTheClassLacks() {
    Capture run =
        run(
            "simulate --set algorithm.unusde=2 --algorithm "
                + code
                + "Plain"
                + RUN
                + " --out "
                + folder.resolve("out"));

    assertThat(run.exit()).isNotEqualTo(ExitCode.OK);
    assertThat(run.err()).contains("has no such setting; it has algorithm.unused");
  }

  @Test
  void shouldShowTheTracebackInVirtualAndInRealTime() {
    for (String command : List.of("simulate", "train")) {
      Capture run =
          run(
              command
                  + " --updates 1000 --algorithm "
                  + code
                  + "Fails"
                  + RUN
                  + " --out "
                  + folder.resolve(command));

      assertThat(run.exit()).isNotEqualTo(ExitCode.OK);
      assertThat(run.err()).contains("rules.py\", line 9, in on_message", "ValueError: cannot mix");
    }
  }

  @Test
  void shouldResumeWithTheAttributesOfTheCheckpointOnlyIfTheCodeIsTrusted() {
    Path out = folder.resolve("out");
    String checkpoints = " --set checkpoint.dir=checkpoints --set checkpoint.interval=100ms";
    Capture crashed =
        run(
            "train --lanes 1 --update-rate 100 --updates 300 --set measuring.evaluation=100ms --algorithm "
                + code
                + "Counts"
                + checkpoints
                + RUN
                + " --out "
                + out);
    assertThat(crashed.err()).contains("AssertionError: crash");

    assertThat(run("train --resume " + out).err()).contains("--trust-code");
    Capture resumed = run("train --trust-code --resume " + out);

    assertThat(resumed.exit()).as(resumed.err()).isEqualTo(ExitCode.OK);
    assertThat(resumed.err()).contains("4 of 4 learners from their checkpoints");
  }

  private static void succeed(String words) {
    Capture run = run(words);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
  }

  private static Capture run(String words) {
    return Capture.of(Stream.of(words.split(" ")).toArray(String[]::new));
  }
}
