package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.random.RandomStream;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.ClassScore;
import dev.starling.summary.RunSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the diagnostics that a run prints for models trained on a user's table. */
class RunDiagnosisTest {
  @TempDir private Path folder;

  @Test
  void shouldSayFirstThatATableTaughtNothing() throws IOException {
    RandomStream random = RandomStream.named(7, "table", 0);
    StringBuilder table = new StringBuilder("a,b,<b>bought</b>\n");
    for (int row = 0; row < 400; row++) {
      String label = random.nextDouble() < 0.8 ? "no <b>" : "yes";
      table.append("%s,%s,%s%n".formatted(random.nextDouble(), random.nextDouble(), label));
    }

    Capture run = train(table, "--learners", "2", "--updates", "100", "--model", "softmax");

    assertThat(run.out())
        .containsSubsequence(
            "problem     no better than guessing: ", "'no <b>'", "likely  ", "try  ", "accuracy  ");
    assertThat(run.err()).contains("starling: no better than guessing: ");
    RunDirectory results = RunDirectory.open(folder.resolve("run"));
    RunSummary summary = results.readSummary();
    assertThat(summary.problems()).hasSize(1);
    assertThat(summary.target()).isEqualTo("<b>bought</b>");
    assertThat(summary.classes().rows())
        .extracting(ClassScore::name)
        .containsExactlyInAnyOrder("no <b>", "yes");
    assertThat(results.report()).content().contains("<h1>The run ended with a problem</h1>");
    assertThat(results.split()).content().contains(" no <b> ", "  yes");
  }

  @Test
  void shouldTellTheErrorOfNumbersInTheirUnit() throws IOException {
    StringBuilder table = new StringBuilder("area,price\n");
    for (int row = 0; row < 400; row++) {
      int noise = row % 2 == 0 ? 500 : -500;
      table.append("%d,%d%n".formatted(50 + row, 1000 * (50 + row) + noise));
    }

    Capture run = train(table, "--learners", "1", "--updates", "1500", "--model", "linear");

    assertThat(run.out()).contains("rmse        min ", "  in units of price\nR²          ");
    RunSummary summary = RunDirectory.open(folder.resolve("run")).readSummary();
    assertThat(summary.problems()).isNull();
    assertThat(summary.accuracy()).isNull();
    assertThat(summary.rmse().min()).as("the noise is 500").isBetween(400.0, 5000.0);
    assertThat(summary.r2().min()).isGreaterThan(0.95);
  }

  private Capture train(CharSequence table, String... more) throws IOException {
    Path data = Files.writeString(folder.resolve("table.csv"), table);
    List<String> arguments = new ArrayList<>(List.of("simulate", "--data", data.toString()));
    arguments.addAll(List.of("--no-bounds", "--out", folder.resolve("run").toString()));
    arguments.addAll(List.of(more));
    Capture run = Capture.of(arguments.toArray(String[]::new));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run;
  }
}
