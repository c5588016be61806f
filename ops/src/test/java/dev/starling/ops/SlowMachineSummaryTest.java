package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The summary of three simulated machines, one of which runs for a tenth of the time. */
@Tag("compute")
class SlowMachineSummaryTest {
  @TempDir private Path folder;

  @Test
  void shouldSayThatAStragglerTrainedOnAloneUnderAFixedNumberOfUpdates() {
    assertThat(simulate("--updates 1000"))
        .contains("\nproblem ")
        .contains("slow learners trained on alone", "--seconds");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--seconds 2", "--updates auto", "--updates 1000 --split iid"})
  void shouldSeeNoProblemIfAllStopTogetherOrTheDataAreIid(String options) {
    assertThat(simulate(options)).contains("\naccuracy ").doesNotContain("\nproblem ");
  }

  @Test
  void shouldNotDiagnoseModelsThatEarlyStoppingDiscards() {
    assertThat(simulate("--updates 1000 --patience 1000"))
        .contains("\naccuracy ")
        .doesNotContain("\nproblem ");
  }

  private String simulate(String options) {
    String command =
        "simulate --learners 3 --seed 1 --no-baselines --set virtual.bursts=[0.1,1,1]"
            + " --set output.report=false "
            + options;
    List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
    arguments.addAll(List.of("--out", folder.toString()));
    Capture run = Capture.of(arguments.toArray(String[]::new));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run.out();
  }
}
