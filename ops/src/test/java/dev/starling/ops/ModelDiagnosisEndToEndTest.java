package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.RunSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the summary says about models of generated tables. */
class ModelDiagnosisEndToEndTest {
  private final Random random = new Random(1);

  @TempDir private Path folder;
  private String text;

  @Test
  void shouldAcceptABalancedModelWhoseAccuracyIsBelowTheMajorityShare() throws IOException {
    RunSummary run =
        train(
            "a",
            table("x,y", 3000, x -> x + "," + (x + random.nextGaussian() > 2.5)),
            "--updates 200 --class-weights balanced");

    assertThat(run.accuracy().median()).isLessThan(run.classes().largestShare());
    assertThat(run.weighted().lossOfConstant()).isCloseTo(StrictMath.log(2), within(1e-9));
    assertThat(run.weighted().loss()).isLessThan(0.55);
    assertThat(run.problems()).isNull();
    assertThat(run.notes()).isNull();
  }

  @Test
  void shouldStillReportAWeightedModelThatHasLearntNothing() throws IOException {
    RunSummary run =
        train(
            "a",
            table("x,y", 3000, x -> x + "," + (random.nextInt(20) == 0)),
            "--updates 200 --class-weights balanced");

    assertThat(run.problems().get(0).what()).contains("no better than guessing", "weighted loss");
  }

  @Test
  void shouldAcceptARegressionThatIgnoresRowsOfWeightZero() throws IOException {
    Path data = table("x,w,y", 1000, x -> random.nextBoolean() ? x + ",1," + x : x + ",0," + -x);
    RunSummary run = train("a", data, "--updates 200 --sample-weights w");

    assertThat(run.r2().median()).isNegative();
    assertThat(run.weighted().loss()).isLessThan(run.weighted().lossOfConstant() / 10);
    assertThat(run.problems()).isNull();
  }

  @Test
  void shouldNameOverfittingThatTheAccuracyHides() throws IOException {
    Path data =
        table(
            "x,a,b,y",
            2000,
            x ->
                x
                    + ",a"
                    + random.nextInt(40)
                    + ",b"
                    + random.nextInt(40)
                    + ","
                    + (x + 2 * random.nextGaussian() > 3.7));
    RunSummary run = train("a", data, "--updates 1000 --set steps.weight-decay=0");

    assertThat(run.fit().training() - run.fit().test()).isLessThan(0.1);
    assertThat(run.problems().get(0).cause()).startsWith("overfitting: the log loss");
    assertThat(text).contains("overfitted", "--patience");
  }

  @Test
  void shouldNoteTheModelForLargeTables() throws IOException {
    Path data = table("x,y", 10_000, x -> x + "," + (x > 0));
    RunSummary run = train("a", data, "--updates 50");

    assertThat(run.problems()).isNull();
    assertThat(run.notes()).hasSize(1);
    assertThat(text).containsOnlyOnce("--model tabular");
    assertThat(train("b", data, "--updates 50 --lr 0.01 --optimizer adam --model logistic").notes())
        .isNull();
  }

  @Test
  void shouldNoteUnitsThatAHighLearningRateHasKilled() throws IOException {
    Path data = table("x,y", 500, x -> x + "," + (x + random.nextGaussian() > 0));
    train(
        "a",
        data,
        "--updates 200 --model mlp:16,16 --optimizer adam --lr 0.5 --set steps.weight-decay=0");

    assertThat(text).containsPattern("note +dead ReLU units.* of 16 in hidden layer 2");
  }

  @Test
  void shouldNoteWhatAContinuedModelCannotUse() throws IOException {
    Path old = table("x,c,y", 200, x -> x + (x > 1 ? ",red," : ",blue,") + (x > 0));
    train("a", old, "--updates 50");
    String options = "--updates 50 --from " + folder.resolve("a");
    assertThat(train("b", old, options).notes()).isNull();

    Path later =
        table("price,w,x,c,y", 200, x -> x + ",1," + x + (x > 1 ? ",green," : ",blue,") + (x > 0));
    assertThat(train("c", later, options + " --sample-weights w").notes())
        .satisfiesExactly(
            note -> assertThat(note).endsWith("not trained with: 'price'"),
            note -> assertThat(note).contains("column 'c'", "contain 'green'"));
  }

  private Path table(String header, int rows, DoubleFunction<String> ofGaussian)
      throws IOException {
    List<String> lines = new ArrayList<>(List.of(header));
    for (int row = 0; row < rows; row++) {
      lines.add(ofGaussian.apply(random.nextGaussian()));
    }
    return Files.write(Files.createTempFile(folder, "table", ".csv"), lines);
  }

  private RunSummary train(String name, Path data, String options) {
    String command =
        "simulate --learners 1 --no-baselines --set output.report=false --quiet " + options;
    Path run = folder.resolve(name);
    Capture done =
        Capture.of(
            Stream.concat(
                    Stream.of(command.split(" ")),
                    Stream.of("--data", data.toString(), "--out", run.toString()))
                .toArray(String[]::new));
    assertThat(done.exit()).as(done.err()).isEqualTo(ExitCode.OK);
    text = done.out();
    return RunDirectory.open(run).readSummary();
  }
}
