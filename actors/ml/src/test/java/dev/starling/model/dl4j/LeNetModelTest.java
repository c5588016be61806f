package dev.starling.model.dl4j;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starling's LeNet against DL4J's, which is {@code lenet:dl4j}. */
class LeNetModelTest {
  private static final int CLASSES = 3;
  private static final int MOST_ROWS = 7;
  private static final float[] WEIGHTS = {0.5f, 0.75f, 1.75f};

  /** Sides below 16 are padded; odd sides leave a row out of the pools, or pad it. */
  @ParameterizedTest
  @CsvSource({"1, 28", "1, 4", "1, 7", "3, 8", "1, 15", "1, 16", "3, 19"})
  void shouldStartAndComputeAsDl4jDoes(int channels, int side) {
    int features = channels * side * side;
    try (Model ours = Models.parse("lenet").create(features, CLASSES, MOST_ROWS);
        Model theirs = Models.parse("lenet:dl4j").create(features, CLASSES, MOST_ROWS);
        ParameterVector theta = ParameterVector.allocate(theirs.parameters());
        ParameterVector gradient = ParameterVector.allocate(theirs.parameters());
        Batch batch = Batch.allocate(MOST_ROWS, features)) {
      theirs.initialise(theta, RandomStream.named(side, "start", 0));
      float[] start = theta.toArray();
      ours.initialise(theta, RandomStream.named(side, "start", 0));
      assertThat(largestDifference(theta, start)).isZero();

      RandomStream random = RandomStream.named(side, "samples", 0);
      for (int i = 0; i < theta.length(); i++) {
        // The biases start at 0, which would hide their order.
        theta.set(i, start[i] + 0.01f * (float) random.nextGaussian());
      }
      for (int rows : new int[] {MOST_ROWS, 1, 2}) {
        batch.clear();
        batch.addRange(samples(random, rows, features), 0, rows);
        batch.weigh(rows == 2 ? null : WEIGHTS);
        double loss = theirs.lossAndGradient(theta, batch, gradient);
        float[] expected = gradient.toArray();
        gradient.fill(Float.NaN);
        double ourLoss = ours.lossAndGradient(theta, batch, gradient);

        assertThat(largestDifference(gradient, expected)).as("%d rows", rows).isLessThan(1e-5f);
        assertThat(ourLoss).as("%d rows", rows).isCloseTo(loss, within(1e-5));
        assertThat(predictions(ours, theta, batch))
            .containsExactly(predictions(theirs, theta, batch), within(1e-5f));
      }
    }
  }

  @Test
  void shouldWeighTheLossOfEachSampleInABatch() {
    DataSet samples = samples(RandomStream.named(1, "samples", 0), MOST_ROWS, 64);
    try (Model ours = Models.parse("lenet").create(64, CLASSES, MOST_ROWS);
        Model theirs = Models.parse("lenet:dl4j").create(64, CLASSES, 1);
        ParameterVector theta = ParameterVector.allocate(ours.parameters());
        ParameterVector gradient = ParameterVector.allocate(ours.parameters());
        ParameterVector mean = ParameterVector.allocate(ours.parameters());
        Batch batch = Batch.allocate(MOST_ROWS, 64)) {
      ours.initialise(theta, RandomStream.named(1, "start", 0));
      for (int row = 0; row < MOST_ROWS; row++) {
        batch.clear();
        batch.addRange(samples, row, 1);
        theirs.lossAndGradient(theta, batch, gradient);
        Kernels.axpy(WEIGHTS[batch.label(0)] / MOST_ROWS, gradient, mean);
      }
      batch.clear();
      batch.addRange(samples, 0, MOST_ROWS);
      batch.weigh(WEIGHTS);
      ours.lossAndGradient(theta, batch, gradient);

      assertThat(largestDifference(gradient, mean.toArray())).isLessThan(1e-5f);
    }
  }

  @Test
  void shouldReportADivergedModelAndFreeItsBuffers() {
    long before = ParameterVector.liveBytes();
    try (Model model = Models.parse("lenet").create(64, CLASSES, 2);
        ParameterVector theta = ParameterVector.allocate(model.parameters());
        ParameterVector gradient = ParameterVector.allocate(model.parameters());
        Batch batch = Batch.allocate(2, 64)) {
      batch.addRange(samples(RandomStream.named(1, "samples", 0), 2, 64), 0, 2);
      // A weight of the first convolution.
      theta.set(30, Float.NaN);

      assertThat(model.lossAndGradient(theta, batch, gradient)).isNaN();
    }
    assertThat(ParameterVector.liveBytes()).isEqualTo(before);
  }

  private static float largestDifference(ParameterVector actual, float[] expected) {
    float largest = 0;
    for (int i = 0; i < expected.length; i++) {
      largest = Math.max(largest, Math.abs(actual.get(i) - expected[i]));
    }
    return largest;
  }

  private static float[] predictions(Model model, ParameterVector theta, Batch batch) {
    float[] outputs = new float[batch.rows() * CLASSES];
    model.predict(theta, batch, outputs);
    return outputs;
  }

  private static DataSet samples(RandomStream random, int rows, int features) {
    float[] pixels = new float[rows * features];
    float[] targets = new float[rows];
    for (int i = 0; i < pixels.length; i++) {
      pixels[i] = (float) random.nextDouble();
    }
    for (int i = 0; i < rows; i++) {
      targets[i] = random.nextInt(CLASSES);
    }
    return new DataSet("images", features, CLASSES, pixels, targets);
  }
}
