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
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.inputs.InputType;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.conf.layers.SubsamplingLayer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nd4j.linalg.activations.Activation;

/** Starling's LeNets against the same networks in DL4J. */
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
        ParameterVector theta = ParameterVector.allocate(theirs.parameters())) {
      theirs.initialise(theta, RandomStream.named(side, "start", 0));
      float[] start = theta.toArray();
      ours.initialise(theta, RandomStream.named(side, "start", 0));
      assertThat(largestDifference(theta, start)).isZero();

      RandomStream random = RandomStream.named(side, "samples", 0);
      for (int i = 0; i < theta.length(); i++) {
        // The biases start at 0, which would hide their order.
        theta.set(i, start[i] + 0.01f * (float) random.nextGaussian());
      }
      assertSameResults(ours, theirs, theta, features, random);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 28, 28", "1, 12, 12", "3, 13, 19", "4, 33, 14"})
  void shouldComputeLeNet5AsDl4jDoes(int channels, int height, int width) {
    String layers =
        new NeuralNetConfiguration.Builder()
            .activation(Activation.RELU)
            .list()
            .layer(new ConvolutionLayer.Builder(5, 5).nOut(6).padding(2, 2).build())
            .layer(new SubsamplingLayer.Builder(new int[] {2, 2}, new int[] {2, 2}).build())
            .layer(new ConvolutionLayer.Builder(5, 5).nOut(16).build())
            .layer(new SubsamplingLayer.Builder(new int[] {2, 2}, new int[] {2, 2}).build())
            .layer(new DenseLayer.Builder().nOut(120).build())
            .layer(new DenseLayer.Builder().nOut(84).build())
            .layer(new OutputLayer.Builder().nOut(CLASSES).activation(Activation.SOFTMAX).build())
            .setInputType(InputType.convolutionalFlat(height, width, channels))
            .build()
            .toJson();
    int features = channels * height * width;
    String name = "lenet5:%dx%dx%d".formatted(channels, height, width);
    try (Model ours = Models.parse(name).create(features, CLASSES, MOST_ROWS);
        Model theirs = NetworkSpec.of(name, layers).create(features, CLASSES, MOST_ROWS);
        ParameterVector theta = ParameterVector.allocate(theirs.parameters())) {
      RandomStream random = RandomStream.named(width, "samples", 0);
      ours.initialise(theta, random);
      // Otherwise the gradient of the convolutions would be near the tolerance.
      Kernels.scale(2, theta);

      assertSameResults(ours, theirs, theta, features, random);
    }
  }

  /** PyTorch's Conv2d and Linear document U(−1/√fan-in, 1/√fan-in) for weights and biases. */
  @Test
  void shouldInitializeLeNet5AsPyTorchDoes() {
    int[] fanIns = {25, 150, 400, 120, 84};
    try (Model model = Models.parse("lenet5").create(784, 10, 1);
        ParameterVector theta = ParameterVector.allocate(model.parameters())) {
      model.initialise(theta, RandomStream.named(1, "start", 0));
      for (int layer = 0, at = 0; layer < fanIns.length; layer++) {
        double root = Math.sqrt(fanIns[layer]);
        int end = at + model.layerRanges().get(layer).length();
        double[] scaled = IntStream.range(at, end).mapToDouble(i -> theta.get(i) * root).toArray();
        at = end;

        assertThat(scaled).doesNotContain(0);
        assertThat(DoubleStream.of(scaled).min().orElseThrow()).isBetween(-1.000001, -0.9);
        assertThat(DoubleStream.of(scaled).max().orElseThrow()).isBetween(0.9, 1.000001);
      }
    }
  }

  private static void assertSameResults(
      Model ours, Model theirs, ParameterVector theta, int features, RandomStream random) {
    try (ParameterVector gradient = ParameterVector.allocate(theirs.parameters());
        Batch batch = Batch.allocate(MOST_ROWS, features)) {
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
