package dev.starling.ops.report.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.text.CommaLine;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.trial.VirtualTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a small sweep with the seeds 1 and 2. */
class LearningCurvesTest {
  @TempDir private Path directory;

  @Test
  void shouldWriteAndDrawTheCurvesAndResumeToTheSameBytes() throws Exception {
    Path whole = run("whole");
    Path killed = Files.createDirectory(directory.resolve("killed"));
    // The kill came while the second run's curve was written, and so before its row.
    Files.write(killed.resolve("rows.csv"), lines(whole, "rows.csv").subList(0, 2));
    String curves = Files.readString(whole.resolve("curve-rows.csv"));
    Files.writeString(killed.resolve("curve-rows.csv"), curves.substring(0, curves.length() - 9));

    run("killed");

    for (String file : List.of("curve-rows.csv", "curves.csv", "report.html")) {
      assertThat(killed.resolve(file)).as(file).hasSameBinaryContentAs(whole.resolve(file));
    }
    assertThat(column(whole, "curves.csv", "axis")).containsOnly("seconds", "steps", "megabytes");
    assertThat(column(whole, "curves.csv", "runs")).containsOnly("2");
    assertThat(column(whole, "curves.csv", "arm")).containsOnly("'=<a>");
    assertThat(Files.readString(whole.resolve("report.html")))
        .contains("Learning curves", "validation accuracy, mean over the learners")
        .doesNotContain("<a>");
    assertThat(whole.resolve("mine-curves-steps.svg")).isNotEmptyFile();
    assertThat(numbers(whole, "mean_accuracy")[0])
        .isGreaterThanOrEqualTo(numbers(whole, "worst_accuracy")[0])
        .isBetween(50.0, 100.0);
  }

  @Test
  void shouldTakeLongerToAHigherTarget() throws Exception {
    Path out =
        run(
            "targets",
            "measure=target-seconds",
            "sweep.measuring.evaluation=1h",
            "sweep.measuring.grid=1ms",
            "sweep.trial.target-accuracy=[0.2, 0.6]");

    double[] seconds = numbers(out, "target_seconds");
    assertThat(seconds[0]).as("seed 1").isPositive().isLessThan(seconds[2]);
    assertThat(seconds[2]).as("seed 1").isFinite();
    assertThat(out.resolve("curves.csv")).doesNotExist();
  }

  @Test
  void shouldTimeTheTargetOfOneLearnerAndOfAStraggler() throws Exception {
    Path out =
        run(
            "late",
            "measure=[target-seconds, seconds]",
            "sweep.measuring.evaluation=1h",
            "sweep.measuring.grid=1ms",
            "sweep.trial.target-accuracy=0.6",
            "arms=[{label=one, run.learners=1},"
                + " {label=slow, clock {speeds=[0.1,10,10], lead=0}, network.loss=1}]");

    double[] ends = numbers(out, "seconds");
    for (int run = 0; run < ends.length; run++) {
      assertThat(numbers(out, "target_seconds")[run]).isPositive().isLessThan(ends[run]);
    }
  }

  @Test
  void shouldTakeTheTargetOfARunThatEndsAtIt() throws Exception {
    Path out = run("until", "measure=[target-seconds, seconds]", "sweep.run.until=accuracy:0.4");

    assertThat(numbers(out, "target_seconds")).containsExactly(numbers(out, "seconds"));
    assertThat(Files.readString(out.resolve("report.html")))
        .contains("The target is a validation accuracy of 40 %.");
  }

  @Test
  void shouldDrawMoreCurvesThanColoursInOnePlotAndArmByArm() throws Exception {
    Path out =
        run(
            "many",
            "sweep.run.updates=25",
            "sweep.steps.size=[0.1, 0.2, 0.3, 0.4, 0.5]",
            "arms=[{label=a}, {label=b, steps.batch=4}]");

    for (String plot : List.of("steps-all", "steps", "steps-2")) {
      assertThat(out.resolve("mine-curves-" + plot + ".svg")).isNotEmptyFile();
    }
  }

  private Path run(String name, String... sets) throws IOException, InterruptedException {
    Path file =
        Files.writeString(
            directory.resolve("mine.conf"),
            """
            claim = c
            refuted-by = r
            engine = learners
            measure = [mean-accuracy, worst-accuracy]
            sweep {
              run { learners = 3, model = softmax, updates = 60 }
              data { source = digits, split = iid }
              measuring.evaluation = 10ms
            }
            arms = [{ label = "=<a>" }]
            """);
    Experiment experiment =
        ExperimentCatalogue.open(
            file.toString(), List.of(sets), OptionalInt.of(2), new VirtualTrials());
    Path out = directory.resolve(name);
    ExperimentRun.run(experiment, out, 1, "again", (done, total, share) -> {});
    return out;
  }

  private static double[] numbers(Path out, String name) throws IOException {
    return column(out, "rows.csv", name).stream().mapToDouble(Double::parseDouble).toArray();
  }

  private static List<String> column(Path out, String file, String name) throws IOException {
    List<String> lines = lines(out, file);
    int index = CommaLine.cells(lines.get(0)).indexOf(name);
    return lines.stream().skip(1).map(line -> CommaLine.cells(line).get(index)).toList();
  }

  private static List<String> lines(Path out, String file) throws IOException {
    return Files.readAllLines(out.resolve(file));
  }
}
