package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SummaryJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The summary of four simulated machines whose links need some 20 steps' time for one model. */
@Tag("compute")
class SlowLinkSummaryTest {
  private static final String SLOW = "--set machines.bandwidth=[2.5e5]";

  @TempDir private Path folder;

  @Test
  void shouldSayThatTheLinkSetTheStalenessAndGiveItInStepsFirst() throws IOException {
    String text = simulate(SLOW + " --set output.report=true");

    assertThat(text)
        .containsPattern("staleness +[0-9.]+ SGD steps, set by the link; [0-9.]+ gossip periods of")
        .contains("a machine that pauses looks like a slow link")
        .containsPattern("the link's bandwidth .* set the staleness")
        .contains("--max-staleness STEPS")
        .doesNotContain("learners waited", "adapted");
    assertThat(summary().staleness().steps()).isGreaterThan(10);
    assertThat(Files.readString(folder.resolve("report.html")))
        .contains("SGD steps; set by the link", "--max-staleness bounds it");
  }

  @Test
  void shouldHoldTheBoundAndSayThatLearnersWaitedForIt() throws IOException {
    String text = simulate(SLOW + " --max-staleness 20");

    assertThat(text)
        .containsPattern("staleness +[0-9.]+ SGD steps \\(bound 20")
        .containsPattern("learners waited .* for fresher models \\(--max-staleness 20.0\\)")
        .doesNotContain("set the staleness", "set by the link");
    assertThat(summary().staleness().steps()).isBetween(10.0, 22.0);
  }

  @Test
  void shouldNotBlameALinkThatKeptUp() {
    assertThat(simulate("--set machines.latency=0s"))
        .contains("the link kept up", "target 1")
        .doesNotContain("--max-staleness", "set by the link");
  }

  @Test
  void shouldNotBlameTheLinkForAMachineWhoseCrashWentUndetected() {
    String text =
        simulate(
            "--set machines.latency=0s --set churn.detection=3.5s",
            "--set",
            "churn.events=0.3s crash 2");

    assertThat(text).contains("a lost node delayed the exchange").doesNotContain("the link");
  }

  @Test
  void shouldDescribePushesAsBefore() throws IOException {
    assertThat(simulate(SLOW + " --algorithm gossip"))
        .contains("learners waited; adapted to")
        .doesNotContain("--max-staleness", "in pairs");
    assertThat(Files.readString(folder.resolve("summary.json"))).doesNotContain("exchanged");
  }

  private String simulate(String options, String... more) {
    String command =
        "simulate --data digits --model mlp:64 --learners 4 --seconds 4 --seed 1 --no-bounds"
            + " --set machines.count=4 --set output.report=false "
            + options;
    List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
    arguments.addAll(List.of(more));
    arguments.addAll(List.of("--out", folder.toString()));
    Capture run = Capture.of(arguments.toArray(String[]::new));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run.out();
  }

  private RunSummary summary() throws IOException {
    return SummaryJson.read(Files.readString(folder.resolve("summary.json")));
  }
}
