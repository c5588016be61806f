package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.ops.process.ExitCode;
import dev.starling.params.ParameterVector;
import dev.starling.saved.NpyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five learners on a ring with optima 0 to 4, of which one is five times as fast, while half of all
 * models are lost and the rest up to 200 updates late: they settle where (I − W + γ)·x = γ·optima.
 */
public class FreshGradientLimitTest {
  private static final double[] LIMIT = {1.745068, 1.758725, 2, 2.241275, 2.254932};

  @TempDir private Path folder;

  @Test
  void shouldSettleWhereNoDelayMovesItInVirtualTime() throws IOException {
    assertSettles("simulate", "network.latency", 0.004);
  }

  @Test
  @Tag("system")
  void shouldSettleWhereNoDelayMovesItInRealTime() throws IOException {
    assertSettles("train", "faults.delay", 1);
  }

  private void assertSettles(String command, String delay, double percent) throws IOException {
    Path table =
        Files.writeString(
            folder.resolve("five.csv"), "x,y\n" + "0,a\n1,b\n2,c\n3,d\n4,e\n".repeat(4));
    String line =
        """
        %s --algorithm fresh-gradient --topology ring --learners 5 --split sorted --model class:%s
        --data %s --set data.validation=%3$s --set data.test=%3$s --optimizer sgd --step-size 0.1
        --step-schedule constant --update-rate 200 --updates 0 --seconds 15
        --set clock.speeds=[1,1,1,1,5]
        --set faults.enabled=true --set faults.loss=0.5 --set %4$s=uniform:0,0.111
        --no-bounds --quiet --set output.report=false --out %5$s\
        """
            .formatted(
                command, DistanceToLabel.class.getName(), table, delay, folder.resolve("run"));

    Capture run = Capture.of(line.split("\\s+"));

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    for (int learner = 0; learner < LIMIT.length; learner++) {
      assertThat((double) NpyFile.read(folder.resolve("run/models/" + learner + ".npy"))[0])
          .isCloseTo(LIMIT[learner], withinPercentage(percent));
    }
  }

  /** ½(θ − label)², where all samples of a learner have one label. */
  public record DistanceToLabel(int features, int classes, int maxBatch) implements Model {
    @Override
    public int parameters() {
      return 1;
    }

    @Override
    public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
      gradient.set(0, theta.get(0) - batch.target(0));
      return gradient.get(0) * gradient.get(0) / 2;
    }

    @Override
    public void predict(ParameterVector theta, Batch batch, float[] outputs) {
      Arrays.fill(outputs, 0, batch.rows(), theta.get(0));
    }
  }
}
