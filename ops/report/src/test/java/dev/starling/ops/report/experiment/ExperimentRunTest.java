package dev.starling.ops.report.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.config.RunConfigException;
import dev.starling.data.text.CommaLine;
import dev.starling.ops.process.Versions;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.experiment.ExperimentFile;
import dev.starling.sim.experiment.StalenessKey;
import dev.starling.sim.experiment.SweepEngine;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.sweep.SweepRows;
import dev.starling.sim.trial.VirtualTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentRunTest {
  private static final List<String> FILES =
      List.of("rows.csv", "summary.csv", "columns.csv", "tiny.svg", "report.html");

  private static final Map<String, SweepEngine> ENGINES =
      ExperimentCatalogue.engines(new VirtualTrials());

  @TempDir Path directory;

  @Test
  void shouldEndWithTheSameBytesWhenItWasKilledInBetween() throws Exception {
    Experiment experiment = tiny(3);
    Path whole = directory.resolve("whole");
    run(experiment, whole, 1);
    Path killed = Files.createDirectory(directory.resolve("killed"));
    String rows = Files.readString(whole.resolve("rows.csv"));
    List<String> lines = rows.lines().toList();
    // Two rows in another order than planned, and one that the kill cut off.
    Files.writeString(
        killed.resolve("rows.csv"),
        lines.get(0)
            + "\n"
            + lines.get(5)
            + "\n"
            + lines.get(2)
            + "\n"
            + lines.get(3).substring(9));
    List<Integer> heard = new ArrayList<>();
    ExperimentRun.run(experiment, killed, 2, "again", (done, total, share) -> heard.add(done));
    assertThat(heard).startsWith(2).endsWith(experiment.runs());
    for (String file : FILES) {
      assertThat(killed.resolve(file)).as(file).hasSameBinaryContentAs(whole.resolve(file));
    }
  }

  @Test
  void shouldPutThePublishedFiguresBesideThoseOfTheRingBenchmark() throws Exception {
    List<String> small =
        List.of("sweep.data.source=digits", "sweep.run.model=softmax", "sweep.run.updates=4");
    Experiment ring =
        ExperimentCatalogue.open("ring-benchmark", small, OptionalInt.of(1), new VirtualTrials());
    String published = "73.9 ± 3.0 (Ghaderyan and Werner 2026)";

    assertThat(run(ring, directory, 1))
        .filteredOn(line -> line.contains(published))
        .singleElement()
        .asString()
        .startsWith("dsgd")
        .contains("equal-dirichlet:0.01", "mean-accuracy");
    for (String file : List.of("summary.csv", "results.md", "report.html")) {
      assertThat(Files.readString(directory.resolve(file))).as(file).contains(published);
    }
  }

  @Test
  void shouldRefuseRowsOfAnotherExperiment() throws Exception {
    run(tiny(2), directory, 2);
    assertThatThrownBy(() -> run(tiny(1), directory, 2))
        .isInstanceOf(RunConfigException.class)
        .hasMessageContaining("rows.csv:3: belongs to another experiment");
  }

  @Test
  void shouldGiveEveryArmTheSameSeedsAndTheTheoryBesideTheMeasurement() throws Exception {
    List<String> table = run(tiny(3), directory, 2);
    assertThat(table).hasSize(1 + 3 + 3);
    assertThat(table.get(5)).contains("clipped");
    // Closed forms: H(9)/1 = 2.82897 and H(9)/ln 10 = 1.22861; (n-1)/λ = 999,999/ln 10^6.
    assertThat(table.get(1)).contains("2.8290", "exact", "TOO COARSE");
    assertThat(table.get(2)).contains("1.2286", "exact", "TOO COARSE");
    assertThat(table.get(3)).contains("72,382.3", "CLOSED FORM");
    List<String> seeds =
        Files.readAllLines(directory.resolve("rows.csv")).stream()
            .skip(1)
            .map(line -> CommaLine.cells(line).get(StalenessKey.values().length + 1))
            .toList();
    assertThat(seeds).containsExactly("5", "6", "7", "5", "6", "7");
    assertThat(Files.readString(directory.resolve("report.html")))
        .contains("Claim under test: a &lt;claim&gt;", "<svg", "again")
        .doesNotContain("http-equiv", "<script");
  }

  @Test
  void shouldSayWhyOneSeedGivesNoVerdictAndWhatWouldRefuteTheClaim() throws Exception {
    List<String> table = run(tiny(1), directory, 1);
    assertThat(table.get(4)).startsWith("TOO COARSE: ").contains("at least 20 --seeds");
    assertThat(table.getLast()).startsWith("The claim would be refuted by: ");
    assertThat(Files.readString(directory.resolve("report.html"))).contains(table.get(4));
  }

  @Test
  void shouldLeaveOutOfTheTableWhatTheArmsSay() throws Exception {
    List<String> table = run(tiny(1), directory, 1);
    assertThat(table.get(0)).contains("arm", "learners", "metric").doesNotContain("scheme", "rate");
    assertThat(Files.readString(directory.resolve("summary.csv"))).contains("scheme", "rate");
  }

  @Test
  void shouldPutEachPointOnALineOfTheResultsPage() throws Exception {
    run(tiny(3), directory.resolve("tiny"), 2);
    String page = Files.readString(ResultsPage.write(directory, List.of("tiny")));
    assertThat(page)
        .startsWith("# Measurements and analytical predictions\n")
        .contains("\n## tiny\n\n```\nagain\n```\n\nClaim under test: a &lt;claim>\n")
        .contains("| arm | learners | mean | runs |")
        .containsPattern("\\| λ = ln n \\| 10 \\| [0-9.]{5} / 1\\.229 \\(too coarse\\) \\| 3 \\|")
        .contains("| own | 1,000,000 | – / 72,382 | 0 |");
  }

  @Test
  void shouldGoOnWithRowsThatLackTheNewestFigures() throws Exception {
    Experiment experiment = rounds("dsgd");
    run(experiment, directory.resolve("whole"), 1);
    Path stored = Files.createDirectory(directory.resolve("stored"));
    // As commit 2459f93 wrote them, whose last figure was megabytes.
    String text = Files.readString(directory.resolve("whole").resolve("rows.csv"));
    int columns = List.of(text.split(",", -1)).indexOf("megabytes_theory") + 1;
    List<String> lines =
        text.lines()
            .map(line -> String.join(",", List.of(line.split(",", -1)).subList(0, columns)))
            .toList();
    assertThat(lines.get(0)).endsWith(",megabytes_theory");
    Files.writeString(stored.resolve("rows.csv"), String.join("\n", lines) + "\n");
    run(experiment, stored, 1);
    List<String> migrated = Files.readAllLines(stored.resolve("rows.csv"));
    assertThat(migrated).hasSameSizeAs(lines).startsWith(text.lines().findFirst().orElseThrow());
    for (int row = 1; row < lines.size(); row++) {
      assertThat(migrated.get(row)).matches(Pattern.quote(lines.get(row)) + ",+0.2 or earlier,*");
    }
  }

  @Test
  void shouldKeepTheRowsOfAnEarlierReleaseButAverageThemApart() throws Exception {
    Experiment experiment = accuracy("ranking = run.model", "{ label = a }", 3);
    Path rows = directory.resolve("rows.csv");
    // The header and two of the three runs, without the column of the release.
    List<String> stored =
        Files.readAllLines(rows).stream()
            .limit(3)
            .map(line -> line.replaceFirst(",[^,]*$", ""))
            .toList();
    Files.write(rows, stored);
    Files.writeString(directory.resolve("behaviour-version.txt"), "behaviour-version 7\n");

    List<String> table = run(experiment, directory, 1);

    assertThat(Files.readAllLines(rows))
        .hasSize(4)
        .startsWith(stored.get(0) + ",release", stored.get(1) + ",0.6.0", stored.get(2) + ",0.6.0");
    assertThat(table.get(1)).containsPattern("^a \\(0.6.0\\) .* 2 +50.0 %");
    assertThat(table.get(2))
        .startsWith("a (" + Versions.starling() + ")")
        .containsPattern("worst-accuracy +1 ");
    assertThat(table).anyMatch(line -> line.contains("each arm is shown once per release"));
    assertThat(run(experiment, directory, 1)).isEqualTo(table);
  }

  @Test
  void shouldTellWhatCannotWorkBesideTheRest() throws Exception {
    List<String> table = run(rounds("d2"), directory, 1);
    assertThat(table).hasSize(1 + 1 + 1 + 2);
    assertThat(table.get(2))
        .startsWith("skipped: rounds on ring of 4: d2 needs a static graph")
        .contains("λ_min = -0.333");
    assertThat(Files.readString(directory.resolve("results.md")))
        .contains("Skipped configurations:\n\n- ");
  }

  @Test
  void shouldClipAccuracyIntervalsAndPrintTheirUnit() throws Exception {
    List<String> table = run(accuracy("", "{ label = a }", 2), directory, 1);
    assertThat(table.get(1)).endsWith("0.0 … 100.0 %");
    assertThat(table).anyMatch(line -> line.contains("clipped to the metric's range"));
    assertThat(Files.readString(directory.resolve("summary.csv"))).contains(",0.0,100.0,");
    assertThat(Files.readString(directory.resolve("results.md")))
        .contains("| worst-accuracy (%) |", "(0.000 … 100.0)");
  }

  @Test
  void shouldCountTheSeedsThatHaveAValue() throws Exception {
    Experiment experiment = accuracy("", "{ label = a }", 3);
    Path rows = directory.resolve("rows.csv");
    Files.writeString(rows, Files.readString(rows).replace(",20.0,", ",,"));

    List<String> table = run(experiment, directory, 1);

    assertThat(table.get(1)).endsWith("2 of 3");
    assertThat(Files.readString(directory.resolve("report.html")))
        .contains(">2 of 3<", "a mean needs a value from every seed");
    assertThat(Files.readString(directory.resolve("results.md")))
        .contains("| – (2 of 3 runs with a value) |");
  }

  @Test
  void shouldExplainAnExperimentWithoutAPrediction() throws Exception {
    List<String> table = run(rounds("dsgd"), directory, 1);
    // One seed gives no interval, and the table has no empty column.
    assertThat(table.get(0)).endsWith("measured");
    assertThat(String.join("\n", table))
        .contains("no analytical prediction", "The claim would be refuted by: r")
        .doesNotContain("NO THEORY");
    assertThat(Files.readString(directory.resolve("report.html")))
        .contains("no analytical prediction")
        .doesNotContain("NO THEORY", "TOO COARSE");
    assertThat(Files.readString(directory.resolve("summary.csv"))).contains(",NO THEORY,");
  }

  @Test
  void shouldPlotTheSweptNumberWithOneSeriesForEachOtherSetting() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("mine.conf"),
            """
            claim = c
            refuted-by = r
            measure = mean
            sweep { scheme = [push, pull], gossip-rate = [1, 2] }
            """);

    Experiment experiment = ExperimentFile.read(file, List.of(), OptionalInt.empty(), ENGINES);

    assertThat(experiment.across().key()).isEqualTo("gossip-rate");
    assertThat(experiment.points().stream().map(SweepChart.seriesNames(experiment, false)::get))
        .containsExactly("scheme = push", "scheme = push", "scheme = pull", "scheme = pull");
  }

  @Test
  void shouldPlotAMetricAgainstAnotherOne() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("mine.conf"),
            """
            claim = c
            refuted-by = r
            measure = [mean, age]
            sweep { learners = [3, 9], duration = 50 }
            """);
    Path out = directory.resolve("out");
    List<String> plots = new ArrayList<>();

    for (List<String> sets : List.of(List.<String>of(), List.of("against=age"))) {
      run(ExperimentFile.read(file, sets, OptionalInt.of(2), ENGINES), out, 1);
      plots.add(Files.readString(out.resolve("mine.svg")));
      plots.add(Files.readString(out.resolve("mine-age.svg")));
    }

    assertThat(plots.get(2).equals(plots.get(0))).as("the first metric's plot is kept").isFalse();
    assertThat(plots.get(3).equals(plots.get(1))).as("the x metric's own plot is kept").isTrue();
  }

  @Test
  void shouldShowALongRankingAtItsFullHeight() throws Exception {
    String arms =
        IntStream.range(0, 35)
            .mapToObj(arm -> "{ label = arm" + arm + " }")
            .collect(Collectors.joining(", "));
    run(accuracy("ranking = run.learners", arms, 1), directory, 1);
    String svg = Files.readString(directory.resolve("accuracy-2.svg"));
    // 36 px of heading, 20 px for each of 35 arms, and a margin of 10 px.
    assertThat(svg).contains(" 746\"");
    assertThat(Files.readString(directory.resolve("report.html"))).contains(svg);
  }

  /**
   * Returns an experiment with its rows already stored, so that nothing is trained: the accuracy of
   * the first seed is 20 %, that of the second 80 %.
   */
  private Experiment accuracy(String more, String arms, int seeds) throws IOException {
    Path file = directory.resolve("accuracy.conf");
    Files.writeString(
        file,
        """
        claim = c
        refuted-by = r
        engine = learners
        measure = worst-accuracy
        seed = 1
        sweep { run { learners = 2, model = softmax, updates = 1 }, data.source = digits }
        arms = [%s]
        %s
        """
            .formatted(arms, more));
    Experiment experiment = ExperimentFile.read(file, List.of(), OptionalInt.of(seeds), ENGINES);
    SweepRows.open(directory, experiment, Versions.starling());
    Path rows = directory.resolve("rows.csv");
    List<String> lines = new ArrayList<>(Files.readAllLines(rows));
    List<String> header = CommaLine.cells(lines.get(0));
    for (SweepPoint point : experiment.points()) {
      for (int seed = 1; seed <= seeds; seed++) {
        List<String> cells = new ArrayList<>(List.of(point.arm()));
        cells.addAll(point.settings(experiment.keys()));
        cells.addAll(List.of(Integer.toString(seed), "none"));
        cells.addAll(Collections.nCopies(header.size() - cells.size(), ""));
        cells.set(header.indexOf("worst_accuracy"), seed == 1 ? "20.0" : "80.0");
        cells.set(header.indexOf("release"), Versions.starling());
        lines.add(CommaLine.of(cells));
      }
    }
    Files.write(rows, lines);
    return experiment;
  }

  /** Learners on rings of 3 and 4. */
  private Experiment rounds(String algorithm) throws IOException {
    Path file = directory.resolve("rounds.conf");
    Files.writeString(
        file,
        """
        claim = c
        refuted-by = r
        engine = learners
        measure = worst-loss
        refusals = told
        seeds = 1
        sweep {
          run { learners = [3, 4], model = softmax, updates = 2, topology = ring }
          data { source = digits, split = iid }
          algorithm.name = %s
        }
        arms = [{ label = rounds }]
        """
            .formatted(algorithm));
    return ExperimentFile.read(file, List.of(), OptionalInt.empty(), ENGINES);
  }

  private List<String> run(Experiment experiment, Path out, int jobs) throws InterruptedException {
    return ExperimentRun.run(experiment, out, jobs, "again", (done, total, share) -> {});
  }

  private Experiment tiny(int seeds) throws IOException {
    Path file = directory.resolve("tiny.conf");
    Files.writeString(
        file,
        """
        claim = "a <claim>"
        refuted-by = r
        measure = mean
        seed = 5
        sweep { learners = 10, duration = 5 }
        arms = [
          { label = "λ = 1, \\"quoted\\"", gossip-rate = 1 }
          { label = "λ = ln n", gossip-rate = "ln n" }
          { label = "own", scheme = own-model, learners = 1000000, seeds = 0 }
        ]
        """);
    return ExperimentFile.read(file, List.of(), OptionalInt.of(seeds), ENGINES);
  }
}
