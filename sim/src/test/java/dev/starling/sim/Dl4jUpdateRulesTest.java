package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.config.RunConfig;
import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.run.RunAssembly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.dropout.Dropout;
import org.deeplearning4j.nn.conf.layers.BatchNormalization;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.util.ModelSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.learning.config.Adam;
import org.nd4j.linalg.learning.config.IUpdater;
import org.nd4j.linalg.learning.config.Nesterovs;
import org.nd4j.linalg.learning.config.NoOp;
import org.nd4j.linalg.learning.config.Sgd;
import org.nd4j.linalg.learning.regularization.L2Regularization;
import org.nd4j.linalg.learning.regularization.WeightDecay;
import org.nd4j.linalg.schedule.ISchedule;
import org.nd4j.linalg.schedule.MapSchedule;
import org.nd4j.linalg.schedule.ScheduleType;

/** One learner on full batches ends with the parameters that DL4J's own {@code fit} gives. */
final class Dl4jUpdateRulesTest {
  private static final int STEPS = 8;
  private static final int FEATURES = 3;
  private static final int HIDDEN = 4;
  private static final int FIRST_LAYER = (FEATURES + 1) * HIDDEN;
  private static final double RATE = 0.05;
  private static final float ROUNDING = 1e-4f;

  @TempDir private Path folder;

  /** The last feature is always 0, so its weights have no gradient. */
  @BeforeEach
  void writeTable() throws IOException {
    Random random = new Random(1);
    StringBuilder text = new StringBuilder();
    for (int row = 0; row < 40; row++) {
      text.append(row % 2).append(" 1:").append(random.nextGaussian() + row % 2);
      text.append(" 2:").append(random.nextGaussian()).append(" 3:0\n");
    }
    Files.writeString(folder.resolve("data.svm"), text);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldDecoupleWeightDecayFromAdam(boolean timesRate) throws IOException {
    requireSame(network(new Adam(RATE), layer -> layer.weightDecay(0.1, timesRate)), "adam");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldDecayWeightsUnderSgd(boolean timesRate) throws IOException {
    requireSame(network(new Sgd(RATE), layer -> layer.weightDecay(0.1, timesRate)), "sgd");
  }

  @Test
  void shouldKeepL1AndL2InTheGradientOfAdam() throws IOException {
    requireSame(network(new Adam(RATE), layer -> layer.l2(0.1).l1(0.01)), "adam");
  }

  /** DL4J's momentum is Nesterov's, so only weights without a gradient can be compared. */
  @Test
  void shouldDecoupleWeightDecayFromMomentum() throws IOException {
    MultiLayerNetwork theirs = network(new Nesterovs(RATE, 0.9), layer -> layer.weightDecay(0.5));
    float[] ours = trainBoth(theirs, "momentum");
    // Weights are stored in column-major order.
    for (int i = FEATURES - 1; i < FEATURES * HIDDEN; i += FEATURES) {
      assertThat(ours[i]).isCloseTo(theirs.params().getFloat(i), within(ROUNDING));
    }
  }

  @Test
  void shouldNotTrainALayerWithRateZeroEvenWithTheOptimizersOwnDecay() throws IOException {
    MultiLayerNetwork theirs = network(new Adam(RATE), layer -> layer.updater(new Sgd(0)).l2(0.1));
    float[] ours = trainBoth(theirs, "adam", "steps.weight-decay=0.1");
    assertThat(ours).startsWith(Arrays.copyOf(theirs.params().toFloatVector(), FIRST_LAYER));
  }

  @Test
  void shouldFreezeBiasesAndWeightsSeparately() throws IOException {
    requireSame(network(new Adam(RATE), layer -> layer.biasUpdater(new Adam(0))), "adam");
    requireSame(
        network(new Adam(RATE), layer -> layer.updater(new Adam(0)).biasUpdater(new Adam(RATE))),
        "adam");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldDecayALayerWithRateZeroOnlyIfTheDecayIgnoresTheRate(boolean timesRate)
      throws IOException {
    requireSame(
        network(new Sgd(RATE), layer -> layer.updater(new Sgd(0)).weightDecay(0.1, timesRate)),
        "sgd");
  }

  @Test
  void shouldTrainALayerOnceItsScheduleLeavesRateZero() throws IOException {
    IUpdater late = new Sgd(switching(ScheduleType.ITERATION, 0, RATE));
    requireSame(network(new Sgd(RATE), layer -> layer.updater(late)), "sgd");
  }

  @Test
  void shouldTrainANoOpLayerLikeSgdWithRateOne() throws IOException {
    requireSame(network(new Sgd(1), layer -> layer.updater(new NoOp())), "sgd", "steps.size=1");
  }

  @Test
  void shouldUpdateTheRunningStatisticsOfBatchNormalizationWithRateZero() throws IOException {
    MultiLayerNetwork theirs =
        new MultiLayerNetwork(
            settings(new Sgd(RATE))
                .list()
                .layer(hidden().build())
                .layer(
                    new BatchNormalization.Builder()
                        .nIn(HIDDEN)
                        .nOut(HIDDEN)
                        .updater(new Sgd(0))
                        .build())
                .layer(output())
                .build());
    theirs.init();
    requireSame(theirs, "sgd");
  }

  @ParameterizedTest
  @EnumSource(ScheduleType.class)
  void shouldFollowSchedulesOfDecayAndL2FromTheSavedCounts(ScheduleType type) throws IOException {
    MultiLayerNetwork theirs =
        network(
            new Sgd(RATE),
            layer ->
                layer.setRegularization(
                    new ArrayList<>(
                        List.of(
                            new WeightDecay(switching(type, 0, 0.5), true),
                            new L2Regularization(switching(type, 0.1, 0.3))))));
    theirs.setIterationCount(1);
    theirs.setEpochCount(2);
    requireSame(theirs, "sgd", "steps.tau=2", "run.updates=" + STEPS / 2);
  }

  /** A retain probability of 1 or almost 0 makes dropout independent of the random numbers. */
  @Test
  void shouldFollowAScheduleOfDropout() throws IOException {
    Dropout dropout = new Dropout(switching(ScheduleType.ITERATION, 1, 1e-12));
    requireSame(network(new Sgd(RATE), layer -> layer.dropOut(dropout)), "sgd");
  }

  @Test
  void shouldApplyTheSameRulesToAGraph() throws IOException {
    ComputationGraph theirs =
        new ComputationGraph(
            settings(new Adam(RATE))
                .graphBuilder()
                .addInputs("in")
                .addLayer("frozen", hidden().updater(new Sgd(0)).build(), "in")
                .addLayer(
                    "decayed",
                    hidden()
                        .nIn(HIDDEN)
                        .regularization(
                            new ArrayList<>(
                                List.of(
                                    new WeightDecay(
                                        switching(ScheduleType.ITERATION, 0.1, 0.5), true))))
                        .build(),
                    "frozen")
                .addLayer("out", output(), "decayed")
                .setOutputs("out")
                .build());
    theirs.init();
    ModelSerializer.writeModel(theirs, zip().toFile(), false);
    RunAssembly run = open("adam");
    for (int step = 0; step < STEPS; step++) {
      theirs.fit(fullBatch(run));
    }
    assertThat(train(run)).containsExactly(theirs.params().toFloatVector(), within(ROUNDING));
  }

  private void requireSame(MultiLayerNetwork theirs, String optimizer, String... keys)
      throws IOException {
    float[] ours = trainBoth(theirs, optimizer, keys);
    assertThat(ours).containsExactly(theirs.params().toFloatVector(), within(ROUNDING));
  }

  /** Trains {@code theirs} in DL4J and returns the parameters that Starling reaches. */
  private float[] trainBoth(MultiLayerNetwork theirs, String optimizer, String... keys)
      throws IOException {
    ModelSerializer.writeModel(theirs, zip().toFile(), false);
    RunAssembly run = open(optimizer, keys);
    for (int step = 0; step < STEPS; step++) {
      theirs.fit(fullBatch(run));
      theirs.incrementEpochCount();
    }
    return train(run);
  }

  private RunAssembly open(String optimizer, String... more) {
    List<String> keys =
        new ArrayList<>(
            List.of(
                "data.source=libsvm:" + folder.resolve("data.svm"),
                "run.model=dl4j:" + zip(),
                "run.seed=1",
                "run.learners=1",
                "run.updates=" + STEPS,
                "steps.tau=1",
                "steps.batch=64",
                "steps.schedule=constant",
                "steps.size=" + RATE,
                "steps.optimizer=" + optimizer));
    keys.addAll(List.of(more));
    return RunAssembly.open(RunConfig.load(Optional.empty(), keys).describe("dl4j"));
  }

  private static float[] train(RunAssembly run) {
    List<float[]> models = new ArrayList<>();
    VirtualRun.run(
        run,
        VirtualOptions.DEFAULT,
        new VirtualRunListener() {
          @Override
          public void onStopped(Learner learner) {
            models.add(learner.parameters().toArray());
          }
        });
    return models.get(0);
  }

  private static org.nd4j.linalg.dataset.DataSet fullBatch(RunAssembly run) {
    DataSet train = run.data().train();
    INDArray labels = Nd4j.zeros(train.size(), 2);
    for (int row = 0; row < train.size(); row++) {
      labels.putScalar(row, (int) train.target(row), 1);
    }
    return new org.nd4j.linalg.dataset.DataSet(
        Nd4j.create(train.featureArray(), new int[] {train.size(), FEATURES}, 'c'), labels);
  }

  private Path zip() {
    return folder.resolve("network.zip");
  }

  private static ISchedule switching(ScheduleType type, double first, double later) {
    return new MapSchedule(type, Map.of(0, first, STEPS / 2, later));
  }

  private static MultiLayerNetwork network(IUpdater updater, Consumer<DenseLayer.Builder> first) {
    DenseLayer.Builder hidden = hidden();
    first.accept(hidden);
    MultiLayerNetwork network =
        new MultiLayerNetwork(
            settings(updater).list().layer(hidden.build()).layer(output()).build());
    network.init();
    return network;
  }

  private static NeuralNetConfiguration.Builder settings(IUpdater updater) {
    return new NeuralNetConfiguration.Builder()
        .seed(1)
        .activation(Activation.TANH)
        .updater(updater);
  }

  private static DenseLayer.Builder hidden() {
    return new DenseLayer.Builder().nIn(FEATURES).nOut(HIDDEN);
  }

  private static OutputLayer output() {
    return new OutputLayer.Builder().nIn(HIDDEN).nOut(2).activation(Activation.SOFTMAX).build();
  }
}
