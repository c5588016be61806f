package dev.starling.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.model.Batch;
import dev.starling.model.ClippedGradientSum;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.model.PartitionTask;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.apache.commons.math3.util.MathArrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DpSgdTaskTest {
  private static final long SEED = 11;
  private static final int FEATURES = 6;
  private static final int ROWS = 40;

  /** Below the number of rows, so that a sum takes several batches. */
  private static final int CAPACITY = 16;

  private final RandomStream random = RandomStream.named(SEED, "test", 0);
  private Model model;
  private Batch batch;
  private ParameterVector theta;
  private ParameterVector gradient;
  private ClippedGradientSum sum;
  private DataSet data;

  private void open(String spec, int classes) {
    model = Models.parse(spec).create(FEATURES, classes, CAPACITY);
    batch = Batch.allocate(CAPACITY, FEATURES);
    theta = ParameterVector.allocate(model.parameters());
    gradient = ParameterVector.allocate(model.parameters());
    sum = new ClippedGradientSum(model, batch);
    for (int i = 0; i < theta.length(); i++) {
      theta.set(i, (float) (0.5 * random.nextGaussian()));
    }
    float[] features = new float[ROWS * FEATURES];
    float[] targets = new float[ROWS];
    for (int row = 0; row < ROWS; row++) {
      // Rows from 0.01 to 100 in size, so that some gradients are clipped and others are not.
      double size = StrictMath.pow(10, row % 5 - 2);
      for (int i = 0; i < FEATURES; i++) {
        features[row * FEATURES + i] = (float) (size * random.nextGaussian());
      }
      targets[row] = classes == 0 ? (float) random.nextGaussian() : random.nextInt(classes);
    }
    data = new DataSet("rows", FEATURES, classes, features, targets);
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(model, batch, theta, gradient);
  }

  private double[] sumWithout(int left, double clipNorm) {
    sum.begin(theta, clipNorm);
    IntStream.range(0, ROWS).filter(row -> row != left).forEach(row -> sum.add(data, row));
    return sum.end().clone();
  }

  private DpSgdTask task(DpSgdPlan plan, StepAccount account, Optional<NoiseSource> secure) {
    int[] rows = IntStream.range(0, ROWS).toArray();
    PartitionTask plain = new PartitionTask(data, rows, model, gradient, batch, 1);
    return new DpSgdTask(plain, data, rows, sum, plan, account, secure);
  }

  @ParameterizedTest
  @CsvSource({"linear, 0", "logistic, 2", "softmax, 3", "'mlp:5,4', 3", "mlp:5:tanh, 0"})
  void shouldLetOneRowChangeTheSumByAtMostTheClipNorm(String spec, int classes) {
    open(spec, classes);
    double clipNorm = 0.7;
    double[] all = sumWithout(-1, clipNorm);

    double largest = 0;
    for (int row = 0; row < ROWS; row++) {
      largest = Math.max(largest, MathArrays.distance(all, sumWithout(row, clipNorm)));
    }

    // The slack is for the single-precision deltas of the other rows.
    assertThat(largest).as("seed %d", SEED).isCloseTo(clipNorm, within(1e-6));
  }

  @ParameterizedTest
  @CsvSource({"linear, 0", "logistic, 2", "softmax, 3", "'mlp:5,4', 3", "mlp:5:tanh, 0"})
  void shouldEqualTheSumOfGradientsThatAreClippedOneByOne(String spec, int classes) {
    open(spec, classes);
    double[] expected = new double[theta.length()];
    for (int row = 0; row < ROWS; row++) {
      batch.clear();
      batch.addRange(data, row, 1);
      model.lossAndGradient(theta, batch, gradient);
      double[] own = IntStream.range(0, expected.length).mapToDouble(gradient::get).toArray();
      double factor = Math.min(1, 1 / MathArrays.safeNorm(own));
      expected = MathArrays.ebeAdd(expected, MathArrays.scale(factor, own));
    }

    assertThat(sumWithout(-1, 1)).as("seed %d", SEED).containsExactly(expected, within(1e-4));
  }

  @ParameterizedTest
  @ValueSource(floats = {Float.NaN, Float.POSITIVE_INFINITY, Float.MAX_VALUE})
  void shouldBoundTheInfluenceOfARowThatOverflows(float value) {
    open("mlp:5", 0);
    data.featureArray()[3 * FEATURES] = value;

    assertThat(MathArrays.distance(sumWithout(-1, 1), sumWithout(3, 1))).isLessThan(1 + 1e-6);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldAddNormalNoiseOfTheStatedDeviation(boolean isSecure) {
    open("mlp:12", 3);
    int steps = 400;
    DpSgdPlan plan = new DpSgdPlan(new SampledGaussian(1, 3, steps), 0.5, 25);
    double[] exact = sumWithout(-1, plan.clipNorm());
    DpSgdTask task =
        task(
            plan,
            StepAccount.of(steps),
            isSecure ? Optional.of(NoiseSource.secure()) : Optional.empty());

    DescriptiveStatistics noise = new DescriptiveStatistics();
    for (int step = 0; step < steps; step++) {
      task.nextBatch(theta, random);
      for (int i = 0; i < exact.length; i++) {
        noise.addValue(25.0 * gradient.get(i) - exact[i]);
      }
    }

    // 49,200 draws; each bound is over six standard errors wide.
    assertThat(noise.getStandardDeviation()).isCloseTo(3 * 0.5, within(0.03));
    assertThat(noise.getMean()).isCloseTo(0, within(0.045));
    assertThat(noise.getKurtosis()).isCloseTo(0, within(0.15));
  }

  @Test
  void shouldIncludeEachRowIndependentlyAtTheSamplingRate() {
    open("linear", 0);
    // Each row adds exactly −1 to the gradient of the bias, which thus counts the batch.
    float[] targets = new float[ROWS];
    Arrays.fill(targets, 1);
    data = new DataSet("ones", FEATURES, 0, new float[ROWS * FEATURES], targets);
    theta.fill(0);
    int steps = 5_000;
    DpSgdPlan plan = new DpSgdPlan(new SampledGaussian(0.25, 0.1, steps), 1, ROWS);
    DpSgdTask task = task(plan, StepAccount.of(steps), Optional.empty());

    DescriptiveStatistics sizes = new DescriptiveStatistics();
    for (int step = 0; step < steps; step++) {
      task.nextBatch(theta, random);
      sizes.addValue(-gradient.get(FEATURES) * plan.expectedBatch());
    }

    assertThat(sizes.getMean()).as("seed %d", SEED).isCloseTo(ROWS * 0.25, within(0.15));
    assertThat(sizes.getVariance()).isCloseTo(ROWS * 0.25 * 0.75, within(0.6));
  }

  @Test
  void shouldNotDrawSecureNoiseFromTheSeed() {
    open("logistic", 2);
    DpSgdPlan plan = new DpSgdPlan(new SampledGaussian(0.5, 1, 1), 1, ROWS);
    long before = random.state();

    task(plan, StepAccount.of(1), Optional.of(NoiseSource.secure())).nextBatch(theta, random);
    float[] first = gradient.toArray();
    task(plan, StepAccount.of(1), Optional.of(NoiseSource.secure())).nextBatch(theta, random);

    assertThat(random.state()).isEqualTo(before);
    assertThat(gradient.toArray()).isNotEqualTo(first);
  }

  @ParameterizedTest
  @CsvSource({"2, 5", "5, 2"})
  void shouldStopAtThePlansStepsOrTheAccountsAndRevealNothingElse(int planned, int allowed) {
    open("logistic", 2);
    DpSgdPlan plan = new DpSgdPlan(new SampledGaussian(1, 1, planned), 1, 33);
    DpSgdTask task = task(plan, StepAccount.of(allowed), Optional.empty());

    for (int step = 0; step < 4; step++) {
      assertThat(task.nextBatch(theta, random)).isZero();
      assertThat(gradient.get(0) != 0).isEqualTo(step < 2);
    }

    assertThat(gradient.toArray()).containsOnly(0);
    assertThat(task.samples()).isEqualTo(33);
    assertThat(task.partitionHash()).isZero();
  }
}
