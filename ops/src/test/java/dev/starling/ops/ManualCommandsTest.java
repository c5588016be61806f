package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.config.SiteConfig;
import dev.starling.learning.Learner;
import dev.starling.ops.options.TrainKeyOption;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Types what README and manual say. */
class ManualCommandsTest {
  private static final Set<String> MAKING_RUNS = Set.of("train", "simulate", "local");

  /** Takes the place of the tables that the manual speaks of. */
  private static final String TABLE =
      "height,garden,price,kind\n" + "3,1,250000.5,fir\n4,0,310000.25,oak\n".repeat(20);

  @TempDir private Path folder;

  static List<ManualPage> pages() {
    return ManualPage.all();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void shouldBeUnderstood(ManualPage page) throws IOException {
    for (List<String> typed : page.commands()) {
      List<String> words = withDataFromHere(typed);
      ParseResult parsed = commandLine(words).parseArgs(words.toArray(new String[0]));
      if (parsed.hasSubcommand()
          && MAKING_RUNS.contains(words.get(0))
          && !words.contains("--sites")
          && !words.contains("--schema")) {
        requireRun(words, parsed.subcommand());
      } else if (words.contains("--sites") && words.get(0).equals("train")) {
        ParseResult train = parsed.subcommand();
        List<String> keys =
            TrainKeyOption.overrides(
                train.matchedOptionValue("--set", List.of()), TrainKeyOption.given(train));
        assertThat(SiteConfig.own(Optional.empty(), keys).warnings(RunCommand.SITES))
            .as("%s", words)
            .isEmpty();
      }
    }
  }

  /** Every setting has an effect, and all that a learner needs is there and fits together. */
  private static void requireRun(List<String> words, ParseResult parsed) {
    List<String> sets = parsed.matchedOptionValue("--set", List.of());
    RunConfig config =
        RunConfig.load(
            Optional.empty(), TrainKeyOption.overrides(sets, TrainKeyOption.given(parsed)));
    RunCommand command =
        words.contains("--cluster")
            ? RunCommand.CLUSTER
            : RunCommand.valueOf(words.get(0).toUpperCase(Locale.ROOT));
    assertThat(config.warnings(command)).as("%s", words).isEmpty();
    RunDescription run = config.describe("manual");
    if (run.data().placement().isLocal() || !run.from().isEmpty()) {
      // Its data are on the nodes, or its model comes from another run.
      return;
    }
    RunAssembly assembly = RunAssembly.open(run);
    try (Workspace workspace = assembly.newWorkspace();
        Learner learner = assembly.newLearner(0, 0, workspace)) {
      assertThat(learner.parameters().length()).isPositive();
    }
  }

  @Test
  void shouldTrainAsTheReadmeDoes() throws IOException {
    List<List<String>> commands = ManualPage.read(Path.of("../README.md")).commands();
    assertThat(commands).isNotEmpty();
    for (List<String> typed : commands) {
      if (!MAKING_RUNS.contains(typed.get(0))) {
        // These need processes of their own; shouldBeUnderstood parses them.
        continue;
      }
      List<String> words = new ArrayList<>(typed);
      words.set(0, "train");
      for (String host : List.of("--cluster", "--jvms")) {
        int option = words.indexOf(host);
        if (option > 0) {
          words.subList(option, option + 2).clear();
        }
      }
      words.replaceAll(word -> word.startsWith("runs/") ? "" + folder.resolve(word) : word);
      words.addAll(List.of("--updates", "20", "--no-baselines"));
      if (!words.contains("--out")) {
        words.addAll(List.of("--out", folder.resolve("train").toString()));
      }
      Capture run = Capture.of(words.toArray(new String[0]));
      assertThat(run.exit()).as("%s: %s", words, run.err()).isEqualTo(ExitCode.OK);
    }
    assertThat(folder.resolve("runs/local/model.onnx")).isNotEmptyFile();
    assertThat(folder.resolve("runs/local/report.html")).isNotEmptyFile();
    assertThat(folder.resolve("runs/lan/model.onnx")).isNotEmptyFile();
  }

  private List<String> withDataFromHere(List<String> typed) throws IOException {
    List<String> words = new ArrayList<>(typed);
    for (String option : List.of("--data", "--test")) {
      int data = words.indexOf(option) + 1;
      if (data > 0 && words.get(data).contains(".csv")) {
        String file = words.get(data).replaceFirst("^csv:", "").replaceFirst("\\?.*", "");
        Path table = Files.writeString(folder.resolve(file), TABLE);
        words.set(data, words.get(data).replace(file, table.toString()));
      } else if (data > 0 && words.get(data).endsWith(".parquet")) {
        words.set(data, Files.writeString(folder.resolve("table.csv"), TABLE).toString());
      } else if (data > 0 && words.get(data).equals("fashion-mnist")) {
        // Of the same kind, and on every machine.
        words.set(data, "fashion-mini");
      }
    }
    words.replaceAll(word -> word.startsWith("dl4j:") ? "mlp:4" : word);
    words.replaceAll(word -> word.equals("python:net.py:make") ? "mlp:4" : word);
    return words;
  }

  private static CommandLine commandLine(List<String> words) {
    return Starling.commandLine(
        new Console(System.out, System.err, 0), Interruption.none(), new HashSet<>(words));
  }
}
