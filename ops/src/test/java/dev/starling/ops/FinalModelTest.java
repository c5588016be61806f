package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.ops.process.ExitCode;
import dev.starling.params.ParameterVector;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which model a run saves, and what it says of it, in real and in virtual time. */
class FinalModelTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"train", "simulate"})
  void shouldCallAModelThatPredictsNanDiverged(String command) throws IOException {
    Capture run = run(command + " --learners 2 --updates 5", PredictsNan.class);

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.DIVERGED);
    assertThat(run.err()).contains("diverged models: 2 of 2", "predict NaN");
    assertThat(folder.resolve("out/model.npy")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"train", "simulate"})
  void shouldSaveTheModelThatMetTheTarget(String command) throws IOException {
    RightOnlyOnce.RIGHT.set(null);

    Capture run =
        run(command + " --learners 1 --until accuracy:0.9 --seconds 60", RightOnlyOnce.class);

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(RunDirectory.open(folder.resolve("out")).readSummary().accuracy().min())
        .isEqualTo(1);
  }

  private Capture run(String command, Class<? extends Model> model) throws IOException {
    Path table =
        Files.writeString(
            folder.resolve("rows.csv"),
            IntStream.range(0, 200)
                .mapToObj(row -> (row % 2 * 2 - 1) * (1 + row / 200.0) + "," + "ab".charAt(row % 2))
                .collect(Collectors.joining("\n", "x,label\n", "\n")));
    return Capture.of(
        "%s --data %s --model class:%s --split iid --no-baselines --set output.report=false --out %s"
            .formatted(command, table, model.getName(), folder.resolve("out"))
            .split(" ", -1));
  }

  /** A classifier whose one parameter grows with each step, at a finite loss. */
  public interface Drifting extends Model {
    @Override
    default int parameters() {
      return 1;
    }

    @Override
    default boolean classifies() {
      return true;
    }

    @Override
    default double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
      gradient.fill(-0.001f);
      return 1;
    }
  }

  public record PredictsNan(int features, int classes, int maxBatch) implements Drifting {
    @Override
    public void predict(ParameterVector theta, Batch batch, float[] outputs) {
      Arrays.fill(outputs, Float.NaN);
    }
  }

  /** Is right with the first trained parameter that is evaluated, and wrong with any other. */
  public record RightOnlyOnce(int features, int classes, int maxBatch) implements Drifting {
    private static final AtomicReference<Float> RIGHT = new AtomicReference<>();

    @Override
    public void predict(ParameterVector theta, Batch batch, float[] outputs) {
      if (theta.get(0) != 0) {
        RIGHT.compareAndSet(null, theta.get(0));
      }
      boolean isRight = Float.valueOf(theta.get(0)).equals(RIGHT.get());
      for (int row = 0; row < batch.rows(); row++) {
        outputs[row] = (batch.features().get(row) > 0) == isRight ? 0.9f : 0.1f;
      }
    }
  }
}
