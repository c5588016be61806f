package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.data.SparseRows;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SparseProductsTest {
  private static final long SEED = 11;
  private static final int ROWS = 12;
  private static final int WIDTH = 30;

  @ParameterizedTest
  @CsvSource({
    "linear, 0, 1",
    "linear, 0, 7",
    "logistic, 2, 1",
    "logistic, 2, 7",
    "softmax, 3, 7",
    "mlp:1:tanh, 0, 1",
    "'mlp:9,4', 3, 7"
  })
  void shouldGiveTheLossGradientAndPredictionsOfDenseRows(String name, int classes, int rows) {
    RandomStream random = RandomStream.named(SEED, name, rows);
    DataSet dense = dense(classes, random);
    DataSet sparse = sparse(dense);
    try (Model model = Models.parse(name).create(WIDTH, classes, rows);
        ParameterVector theta = ParameterVector.allocate(model.parameters())) {
      for (int i = 0; i < theta.length(); i++) {
        theta.set(i, (float) (0.3 * random.nextGaussian()));
      }
      for (int round = 0; round < 10; round++) {
        int[] chosen = IntStream.range(0, rows).map(i -> random.nextInt(ROWS)).toArray();

        assertThat(results(model, theta, sparse, chosen))
            .as("seed %d, rows %s", SEED, Arrays.toString(chosen))
            .containsExactly(results(model, theta, dense, chosen), within(1e-5f));
      }
    }
  }

  @Test
  void shouldGiveCustomModelsDenseRowsHoweverTheBatchWasFilled() {
    DataSet dense = dense(2, RandomStream.named(SEED, "data", 0));
    DataSet sparse = sparse(dense);
    try (Batch batch = Batch.allocate(4, WIDTH)) {
      batch.addRange(dense, 8, 4);
      batch.clear();
      batch.addRange(sparse, 0, 1);
      assertHolds(batch, dense, 0);
      batch.add(sparse, new int[] {5}, 0, 1);
      assertHolds(batch, dense, 0, 5);

      batch.clear();
      batch.addRange(sparse, 1, 1);
      batch.addRange(sparse.subset(new int[] {7, 2}), 1, 1);
      batch.addRange(dense, 3, 1);
      batch.addRange(sparse, 4, 1);
      assertHolds(batch, dense, 1, 2, 3, 4);
    }
  }

  @Test
  void shouldEvaluateAMillionFeaturesWithoutADenseBatch() {
    int width = 1_000_000;
    SparseRows rows =
        new SparseRows(width, new int[] {0, 1, 2}, new int[] {3, width - 1}, new float[] {1, 1});
    DataSet data = new DataSet("wide", 2, rows, new float[] {0, 1});
    long before = ParameterVector.liveBytes();
    try (Model model = Models.parse("logistic").create(width, 2, 256);
        Batch batch = Batch.allocate(256, width);
        ParameterVector theta = ParameterVector.allocate(model.parameters())) {
      theta.set(3, -1);
      theta.set(width - 1, 1);

      assertThat(Evaluator.evaluate(model, theta, data, batch).accuracy()).isEqualTo(1);
      assertThat(ParameterVector.liveBytes() - before).isLessThan(2 * theta.bytes());
    }
  }

  private static void assertHolds(Batch batch, DataSet dense, int... rows) {
    assertThat(Arrays.copyOf(batch.features().toArray(), batch.rows() * WIDTH))
        .containsExactly(dense.subset(rows).featureArray());
  }

  /** Returns the gradient, followed by the predictions and the loss. */
  private static float[] results(Model model, ParameterVector theta, DataSet data, int[] rows) {
    try (Batch batch = Batch.allocate(rows.length, WIDTH);
        ParameterVector gradient = ParameterVector.allocate(theta.length())) {
      batch.add(data, rows, 0, rows.length);
      gradient.fill(Float.NaN);
      double loss = model.lossAndGradient(theta, batch, gradient);
      float[] outputs = new float[rows.length * model.outputs()];
      model.predict(theta, batch, outputs);
      float[] all = Arrays.copyOf(gradient.toArray(), theta.length() + outputs.length + 1);
      System.arraycopy(outputs, 0, all, theta.length(), outputs.length);
      all[all.length - 1] = (float) loss;
      return all;
    }
  }

  /** Returns weighted samples, of which the first has no non-zero feature. */
  private static DataSet dense(int classes, RandomStream random) {
    float[] features = new float[ROWS * WIDTH];
    for (int i = WIDTH; i < features.length; i++) {
      features[i] = random.nextInt(5) == 0 ? (float) random.nextGaussian() : 0;
    }
    float[] targets = new float[ROWS];
    float[] weights = new float[ROWS];
    for (int row = 0; row < ROWS; row++) {
      targets[row] = classes == 0 ? (float) random.nextGaussian() : (float) (row % classes);
      weights[row] = (float) (2 * random.nextDouble());
    }
    return new DataSet("dense", WIDTH, classes, features, targets).withWeights(weights);
  }

  private static DataSet sparse(DataSet dense) {
    float[] all = dense.featureArray();
    int[] stored = IntStream.range(0, all.length).filter(i -> all[i] != 0).toArray();
    int[] starts = new int[ROWS + 1];
    Arrays.setAll(starts, row -> (int) Arrays.stream(stored).filter(i -> i < row * WIDTH).count());
    float[] values = new float[stored.length];
    for (int i = 0; i < values.length; i++) {
      values[i] = all[stored[i]];
    }
    float[] targets = new float[ROWS];
    for (int row = 0; row < ROWS; row++) {
      targets[row] = dense.target(row);
    }
    int[] columns = Arrays.stream(stored).map(i -> i % WIDTH).toArray();
    return new DataSet(
            "sparse", dense.classes(), new SparseRows(WIDTH, starts, columns, values), targets)
        .withWeights(dense.weights());
  }
}
