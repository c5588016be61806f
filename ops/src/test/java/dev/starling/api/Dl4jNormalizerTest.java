package dev.starling.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.config.RunConfig;
import dev.starling.data.DataSet;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.HeldOutData;
import dev.starling.data.source.OwnData;
import dev.starling.ops.Capture;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.inputs.InputType;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.util.ModelSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.dataset.MultiDataSet;
import org.nd4j.linalg.dataset.api.preprocessor.DataNormalization;
import org.nd4j.linalg.dataset.api.preprocessor.ImagePreProcessingScaler;
import org.nd4j.linalg.dataset.api.preprocessor.MultiNormalizerStandardize;
import org.nd4j.linalg.dataset.api.preprocessor.Normalizer;
import org.nd4j.linalg.dataset.api.preprocessor.NormalizerMinMaxScaler;
import org.nd4j.linalg.dataset.api.preprocessor.NormalizerStandardize;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.learning.config.Sgd;
import org.nd4j.linalg.lossfunctions.LossFunctions.LossFunction;

/** Data are scaled in Starling as they are in DL4J, on the way in and on the way out. */
@Tag("system")
@Tag("concurrent")
final class Dl4jNormalizerTest {
  private static final int ROWS = 40;
  private static final int FEATURES = 3;
  private static final int PIXELS = 64;

  private static StarlingNode node;

  @TempDir private Path folder;

  @BeforeAll
  static void start() {
    node = StarlingNode.start();
  }

  @AfterAll
  static void close() {
    node.close();
  }

  @ParameterizedTest
  @CsvSource({
    "standardize,false",
    "standardize,true",
    "min-max,false",
    "min-max,true",
    "image,false"
  })
  void shouldPredictAsDl4jDoesWithTheUsersNormalizer(String kind, boolean fitsLabels)
      throws IOException {
    float[][] rows = rows(20);
    double[] targets = targets(rows, 0.1);
    DataNormalization normalizer =
        switch (kind) {
          case "standardize" -> new NormalizerStandardize();
          case "min-max" -> new NormalizerMinMaxScaler(-1, 2);
          default -> new ImagePreProcessingScaler(-1, 1, 7);
        };
    normalizer.fitLabel(fitsLabels);
    normalizer.fit(dataSet(Nd4j.create(rows), Nd4j.create(targets, new int[] {ROWS, 1})));
    MultiLayerNetwork network = frozenRegression();

    TrainedModel model =
        train(TrainingPlan.of(TrainingData.ofNumbers(rows, targets)).model(network, normalizer));

    DataNormalization exported = ModelSerializer.restoreNormalizerFromFile(exported());
    assertThat(exported).hasSameClassAs(normalizer);
    for (float[] row : rows) {
      double expected = predict(network, normalizer, row);
      assertThat(model.predict(row[0], row[1], row[2]).number()).isCloseTo(expected, within(1e-3));
      assertThat(predict(network, exported, row)).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({"1e-7,1e7", "1,1e-7", "1e-7,1", "1,1"})
  void shouldExportTheSamePredictionsForTinyDeviations(double deviation, double slope)
      throws IOException {
    float[][] rows = rows(deviation);
    double[] targets = targets(rows, slope);

    TrainedModel model =
        train(TrainingPlan.of(TrainingData.ofNumbers(rows, targets)).model(frozenRegression()));

    MultiLayerNetwork back = ModelSerializer.restoreMultiLayerNetwork(exported());
    DataNormalization normalizer = ModelSerializer.restoreNormalizerFromFile(exported());
    for (float[] row : rows) {
      assertThat(predict(back, normalizer, row))
          .isCloseTo(
              model.predict(row[0], row[1], row[2]).number(), within(1e-4 * deviation * slope));
    }
  }

  /** The digits are read as 4 channels of 4 × 4 here; the first pixel is constant. */
  @ParameterizedTest
  @CsvSource({"true", "false"})
  void shouldScaleImagesAsDl4jDoes(boolean perChannel) throws IOException {
    DataSet digits = DataSources.open("digits", 1).train();
    INDArray raw = matrix(digits).mul(16);
    INDArray images = perChannel ? raw.reshape('c', digits.size(), 4, 4, 4) : raw;
    NormalizerStandardize normalizer = new NormalizerStandardize();
    normalizer.fit(dataSet(images, Nd4j.zeros(digits.size(), 10)));

    RunAssembly run = RunAssembly.open(describe(zip(normalizer)));

    normalizer.transform(images);
    assertThat(run.data().train().featureArray())
        .containsExactly(images.dup('c').data().asFloat(), within(1e-3f));
  }

  @Test
  void shouldScaleTheImagesThatANodeKeepsToItself() throws IOException {
    RunAssembly run = RunAssembly.open(describe(zip(new ImagePreProcessingScaler(-1, 1, 4))));
    Path own = Files.createDirectory(folder.resolve("own"));
    Files.writeString(own.resolve("own.csv"), ("0.5,".repeat(PIXELS) + "3\n").repeat(2));
    INDArray pixel = Nd4j.create(new float[][] {{8}});
    new ImagePreProcessingScaler(-1, 1, 4).transform(pixel);

    DataSet read =
        OwnData.read(own, HeldOutData.open(DataSource.parse("digits"), 1, run.data().schema()));

    assertThat(read.featureArray()[0]).isCloseTo(pixel.getFloat(0), within(1e-6f));
  }

  @Test
  void shouldRefuseNormalizersThatCannotBeApplied() throws IOException {
    MultiNormalizerStandardize multi = new MultiNormalizerStandardize();
    multi.fit(new MultiDataSet(Nd4j.ones(2, PIXELS), Nd4j.ones(2, 10)));
    requireRefusal(multi, "is of type MULTI_STANDARDIZE");
    requireRefusal(
        new NormalizerStandardize(Nd4j.zeros(1, 2), Nd4j.ones(1, 2)),
        "was fitted to 2 features, and the data have 64");
    requireRefusal(
        new NormalizerStandardize(
            Nd4j.zeros(1, PIXELS), Nd4j.ones(1, PIXELS), Nd4j.ones(1, 10), Nd4j.ones(1, 10)),
        "rescales the labels");
  }

  @Test
  void shouldReopenARunWithTheScalingThatItBeganWith() throws IOException {
    Path zip = zip(new ImagePreProcessingScaler(-1, 1, 4));
    TrainedModel model =
        train(TrainingPlan.of(TrainingData.read("digits")).model("dl4j:" + zip).seed(1));
    assertThat(model.classes()).hasSize(10);
    Path config = folder.resolve("run/config.conf");
    assertThat(reopen(config).data().schema())
        .isEqualTo(RunAssembly.open(describe(zip)).data().schema());

    // Earlier releases wrote no such key, and did not read the normalizer.
    Files.write(
        config,
        Files.readAllLines(config).stream()
            .filter(line -> !line.strip().startsWith("normalizer"))
            .toList());

    assertThat(reopen(config).data().schema()).isEqualTo(DataSources.open("digits", 1).schema());
  }

  @ParameterizedTest
  @CsvSource({"''", "?normalizer=ignore"})
  void shouldEvaluateBareParametersWithTheScalingOfTheirTraining(String option) throws IOException {
    String model = "dl4j:" + zip(new ImagePreProcessingScaler(-1, 1, 4)) + option;
    train(TrainingPlan.of(TrainingData.read("digits")).model(model).seed(1));
    Path run = folder.resolve("run");
    Path bare = Files.createDirectory(folder.resolve("bare")).resolve("theta.npy");
    Files.copy(run.resolve("model.npy"), bare);

    Capture described = Capture.of("evaluate", run.toString(), "--format=json");
    Capture undescribed =
        Capture.of(
            "evaluate",
            bare.toString(),
            "--data=digits",
            "--model=" + model,
            "--seed=1",
            "--format=json");

    assertThat(described.code()).as(described.err()).isZero();
    assertThat(undescribed.out()).as(undescribed.err()).contains("loss").isEqualTo(described.out());
  }

  private static RunAssembly reopen(Path config) {
    return RunAssembly.open(RunConfig.load(Optional.of(config), List.of()).describe("again"));
  }

  private void requireRefusal(Normalizer<?> normalizer, String why) throws IOException {
    Path zip = zip(normalizer);
    assertThatThrownBy(() -> RunAssembly.open(describe(zip)))
        .hasMessageContainingAll("the normalizer in " + zip, why, "run.normalizer = ignore");
    assertThat(RunAssembly.open(describe(zip, "run.normalizer=ignore")).data().schema())
        .isEqualTo(DataSources.open("digits", 1).schema());
  }

  private static RunDescription describe(Path zip, String... more) {
    List<String> keys =
        new ArrayList<>(List.of("data.source=digits", "run.seed=1", "run.model=dl4j:" + zip));
    keys.addAll(List.of(more));
    return RunConfig.load(Optional.empty(), keys).describe("dl4j");
  }

  private Path zip(Normalizer<?> normalizer) throws IOException {
    MultiLayerNetwork network =
        new MultiLayerNetwork(
            new NeuralNetConfiguration.Builder()
                .seed(1)
                .list()
                .layer(new ConvolutionLayer.Builder(3, 3).nOut(2).build())
                .layer(new OutputLayer.Builder().nOut(10).activation(Activation.SOFTMAX).build())
                .setInputType(InputType.convolutional(4, 4, 4))
                .build());
    network.init();
    Path zip = folder.resolve("network.zip");
    ModelSerializer.writeModel(network, zip.toFile(), false);
    ModelSerializer.addNormalizerToModel(zip.toFile(), normalizer);
    return zip;
  }

  private TrainedModel train(TrainingPlan plan) {
    TrainingPlan brief = plan.learners(1).updates(2).set("output.report", "false");
    return node.train(brief.keepIn(folder.resolve("run"))).await().model();
  }

  private File exported() {
    return folder.resolve("run/model.dl4j.zip").toFile();
  }

  /** Training leaves this network unchanged, so its predictions depend on the scaling alone. */
  private static MultiLayerNetwork frozenRegression() {
    MultiLayerNetwork network =
        new MultiLayerNetwork(
            new NeuralNetConfiguration.Builder()
                .seed(1)
                .updater(new Sgd(0))
                .list()
                .layer(
                    new OutputLayer.Builder(LossFunction.MSE)
                        .nIn(FEATURES)
                        .nOut(1)
                        .activation(Activation.IDENTITY)
                        .build())
                .build());
    network.init();
    return network;
  }

  private static double predict(
      MultiLayerNetwork network, DataNormalization normalizer, float[] row) {
    INDArray sample = Nd4j.create(new float[][] {row});
    normalizer.transform(sample);
    INDArray output = network.output(sample);
    if (normalizer.isFitLabel()) {
      normalizer.revertLabels(output);
    }
    return output.getDouble(0);
  }

  /** The first column has the given standard deviation. */
  private static float[][] rows(double deviation) {
    Random random = new Random(1);
    float[][] rows = new float[ROWS][];
    for (int row = 0; row < ROWS; row++) {
      rows[row] =
          new float[] {
            (float) (deviation * (3 + random.nextGaussian())),
            (float) (100 + 10 * random.nextGaussian()),
            random.nextFloat()
          };
    }
    return rows;
  }

  private static double[] targets(float[][] rows, double slope) {
    return IntStream.range(0, ROWS).mapToDouble(row -> slope * rows[row][0]).toArray();
  }

  private static INDArray matrix(DataSet data) {
    return Nd4j.create(data.featureArray(), new int[] {data.size(), data.features()}, 'c');
  }

  private static org.nd4j.linalg.dataset.DataSet dataSet(INDArray features, INDArray labels) {
    return new org.nd4j.linalg.dataset.DataSet(features, labels.castTo(features.dataType()));
  }
}
