package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.source.DataSources;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.ModelJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The contract of every built-in network, on a table with categories, missing values and weights.
 */
@ParameterizedClass(name = "{0} on {1} classes, seed " + NetworkContractTest.SEED)
@CsvSource(
    delimiter = '|',
    value = {
      "linear|0",
      "logistic|2",
      "softmax|4",
      "mlp:6|0",
      "mlp:6|2",
      "mlp:6|4",
      "mlp:7,4|4",
      "mlp:6:tanh|0",
      "mlp:7,4,3:tanh|3",
      "tabular:6|0",
      "tabular:6|2",
      "tabular:7,4,3|4"
    })
final class NetworkContractTest {
  static final long SEED = 7;
  private static final int SAMPLES = 9;

  /** Float32 sums carry about 1e-7, which the difference quotient multiplies by 1/(2·STEP). */
  private static final float STEP = 2e-3f;

  private static final double TOLERANCE = 5e-4;

  private final String name;
  private final int classes;
  private DataSet train;
  private ModelDescription description;
  private Model model;
  private Batch batch;
  private ParameterVector theta;
  private ParameterVector gradient;

  NetworkContractTest(String name, int classes) {
    this.name = name;
    this.classes = classes;
  }

  @BeforeEach
  void create(@TempDir Path folder) throws IOException {
    RandomStream random = RandomStream.named(SEED, name, classes);
    DataSplit data =
        DataSources.open(
            Files.writeString(folder.resolve("t.csv"), table(random)).toString(), SEED);
    float[] weights = new float[data.train().size()];
    for (int row = 0; row < weights.length; row++) {
      weights[row] = row % 3;
    }
    train = data.train().withWeights(weights);
    description =
        ModelDescription.of(
            "1",
            name,
            data.schema(),
            ModelTraits.of(name).embedsColumns()
                ? EmbeddingFit.of(data.schema(), train, true)
                : List.of());
    model = description.create(SAMPLES);
    batch = Batch.allocate(SAMPLES, train.features());
    batch.addRange(train, 0, SAMPLES);
    gradient = ParameterVector.allocate(model.parameters());
    theta = ParameterVector.allocate(model.parameters());
    theta.fill(Float.NaN);
    do {
      model.initialise(theta, random);
      // Also moves what starts at zero, so that no derivative is 0 by symmetry.
      for (int i = 0; i < theta.length(); i++) {
        theta.set(i, theta.get(i) + (float) (0.2 * random.nextGaussian()));
      }
    } while (isNearAKink());
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(model, batch, theta, gradient);
  }

  @Test
  void shouldCoverAllParametersWithItsLayers() {
    int end = 0;
    for (LayerRange layer : model.layerRanges()) {
      assertThat(layer.offset()).isEqualTo(end);
      end += layer.length();
    }
    assertThat(end).isEqualTo(model.parameters());
  }

  @Test
  void shouldMatchFiniteDifferencesOfTheLossAndThePrior() {
    gradient.fill(Float.NaN);
    trainingLoss();
    float[] computed = gradient.toArray();
    double[] penalties = new double[computed.length];
    int offset = 0;
    for (ColumnEmbedding column : description.embeddings()) {
      int end = offset + (int) column.parameters();
      // The prior of docs/tabular.md.
      Arrays.fill(
          penalties,
          offset,
          end,
          column instanceof ColumnEmbedding.Categorical ? 3.0 / train.size() : 0);
      offset = end;
    }
    for (int i = 0; i < computed.length; i++) {
      assertThat((double) computed[i])
          .as("parameter %d", i)
          .isCloseTo(slope(i) + penalties[i] * theta.get(i), within(TOLERANCE));
    }
  }

  @Test
  void shouldPredictARowAlikeInAnyBatchAndAfterTraining() {
    float[] all = predictions(model);
    trainingLoss();
    for (int row = 0; row < SAMPLES; row++) {
      batch.clear();
      batch.addRange(train, row, 1);
      assertThat(predictions(model))
          .containsExactly(
              Arrays.copyOfRange(all, row * model.outputs(), (row + 1) * model.outputs()),
              within(1e-5f));
    }
  }

  @Test
  void shouldPredictTheSameBitsFromItsSavedDescription() {
    try (Model restored = ModelJson.read(ModelJson.write(description)).create(SAMPLES)) {
      assertThat(predictions(restored)).containsExactly(predictions(model));
    }
  }

  @Test
  void shouldPredictTheSameBitsOnceItIsFrozen() {
    float[] before = predictions(model);

    Models.freeze(model, theta);

    assertThat(predictions(model)).containsExactly(before).containsExactly(predictions(model));
  }

  @Test
  void shouldClipAndCutAllOfItsParametersOrRefuse() {
    if (!description.embeddings().isEmpty()) {
      assertThatIllegalArgumentException().isThrownBy(() -> new ClippedGradientSum(model, batch));
      assertThatIllegalArgumentException().isThrownBy(() -> Models.cut(model, 2, List.of()));
      return;
    }
    assertThat(Arrays.stream(Models.layerParameters(model)).sum()).isEqualTo(model.parameters());
    ClippedGradientSum sum = new ClippedGradientSum(model, batch);
    sum.begin(theta, 1e-3);
    sum.add(train, 1);
    assertThat(Math.sqrt(Arrays.stream(sum.end()).map(x -> x * x).sum()))
        .isCloseTo(1e-3, within(1e-9));
  }

  /** A difference quotient across the kink of a ReLU is no derivative. */
  private boolean isNearAKink() {
    return IntStream.range(0, theta.length())
        .anyMatch(i -> zeroActivations(i, STEP) != zeroActivations(i, -STEP));
  }

  private int zeroActivations(int index, float shift) {
    float value = theta.get(index);
    theta.set(index, value + shift);
    ((Network) model).backpropagate(theta, batch);
    theta.set(index, value);
    int zeros = 0;
    for (int layer = 0; layer < description.layers().size(); layer++) {
      for (float activation : ((Network) model).activations(layer)) {
        zeros += activation == 0 ? 1 : 0;
      }
    }
    return zeros;
  }

  private float[] predictions(Model of) {
    float[] outputs = new float[batch.rows() * of.outputs()];
    of.predict(theta, batch, outputs);
    return outputs;
  }

  /** Every call has the same dropout. */
  private double trainingLoss() {
    model.beforeBatch(RandomStream.named(SEED, "dropout", 0));
    return model.lossAndGradient(theta, batch, gradient);
  }

  private double slope(int index) {
    float value = theta.get(index);
    float above = value + STEP;
    float below = value - STEP;
    theta.set(index, above);
    double lossAbove = trainingLoss();
    theta.set(index, below);
    double lossBelow = trainingLoss();
    theta.set(index, value);
    return (lossAbove - lossBelow) / ((double) above - below);
  }

  private String table(RandomStream random) {
    StringBuilder text = new StringBuilder("x,colour,often missing,flag,y\n");
    for (int row = 0; row < 300; row++) {
      text.append(
          "%s,c%d,%s,%d,%s\n"
              .formatted(
                  random.nextGaussian(),
                  random.nextInt(4),
                  row % 2 == 0 ? "" : random.nextGaussian(),
                  random.nextInt(2),
                  classes == 0 ? random.nextGaussian() : "k" + random.nextInt(classes)));
    }
    return text.toString();
  }
}
