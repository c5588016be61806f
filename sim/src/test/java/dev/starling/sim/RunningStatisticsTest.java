package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.model.LibraryModel;
import dev.starling.model.Models;
import dev.starling.model.dl4j.NetworkZip;
import dev.starling.run.RunAssembly;
import dev.starling.summary.RunSummariser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.layers.BatchNormalization;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.learning.config.Sgd;

/** Tests the running statistics of batch normalization under label skew and quantization. */
@Tag("compute")
class RunningStatisticsTest {
  private static final long SEED = 7;
  private static final int SEEDS = 5;
  private static final int PIXELS = 64;
  private static final int HIDDEN = 16;
  private static final double OFFSET = 1000;

  @TempDir private Path folder;

  @Test
  void shouldTellTheClassesOfOthersBetterWhenTheyAreMixed() throws IOException {
    Path file = network(true);

    double mixed = worstAccuracy("dl4j:" + file);
    double local = worstAccuracy("dl4j:" + file + "?batch-norm=local");

    assertThat(mixed).as("mixed, while local gives %s", local).isGreaterThan(local + 0.02);
  }

  @ParameterizedTest
  @CsvSource({"anchored-gossip, dirichlet:0.5, true", "primal-gossip, iid, false"})
  @Tag("long")
  void shouldStayValidWithTheOtherFormOfTheVariance(
      String algorithm, String split, boolean keepsLogarithms) throws IOException {
    shouldStayValidWhenMachinesExchangeOnASlowLink(algorithm, split, keepsLogarithms);
  }

  @ParameterizedTest
  @CsvSource({"anchored-gossip, dirichlet:0.5, false", "primal-gossip, iid, true"})
  void shouldStayValidWhenMachinesExchangeOnASlowLink(
      String algorithm, String split, boolean keepsLogarithms) throws IOException {
    VirtualOutcome outcome =
        Configured.run(
            "algorithm.name=%s data.source=digits data.split=%s".formatted(algorithm, split)
                + " run.learners=3 run.updates=300 machines.count=3 machines.bandwidth=[3e5]"
                + " run.model=dl4j:"
                + network(keepsLogarithms));

    assertThat(outcome.counters().get(LearnerCounter.QUARANTINES)).isZero();
    assertThat(Configured.worstAccuracy(outcome)).isGreaterThan(0.85);
  }

  /**
   * Batch normalization removes an offset of its features, so a run with one must end like a run
   * without, although its running means start at 0.
   *
   * <p>Pushes need the longer run. On this link they arrive ten or more updates late, and each
   * takes the receiver half of the way back to that time. The weights and the running means then
   * advance several times more slowly than under exchanges, which add only a difference. After 300
   * updates, a run without an offset is near the floor, and a mean can still lack 2 of its 1,000.
   */
  @ParameterizedTest
  @CsvSource({"exchange, 300", "push, 900"})
  @Tag("long")
  void shouldForgetTheInitialMeansAndSurviveQuantization(String betweenMachines, int updates)
      throws IOException {
    for (int seed = 1; seed <= SEEDS; seed++) {
      String run =
          "algorithm.name=anchored-gossip data.source=digits data.split=iid run.learners=3"
              + " machines.count=3 machines.bandwidth=[3e5]"
              + " gossip.between-machines=%s run.updates=%d run.seed=%d"
                  .formatted(betweenMachines, updates, seed);

      double centred = worstAccuracyWithOffset(0, run);

      assertThat(worstAccuracyWithOffset(OFFSET, run))
          .as("seed %d", seed)
          .isGreaterThan(0.7)
          .isCloseTo(centred, within(0.02));
    }
  }

  /**
   * Trains behind a frozen layer that adds an offset to features whose standard deviation is about
   * 0.3.
   */
  private double worstAccuracyWithOffset(double offset, String run) throws IOException {
    DenseLayer.Builder frozen =
        new DenseLayer.Builder()
            .activation(Activation.IDENTITY)
            .biasInit(offset)
            .updater(new Sgd(0));
    MultiLayerNetwork network = network(frozen, false);
    Path file = Files.write(folder.resolve("network.zip"), NetworkZip.of(network));
    return Configured.worstAccuracy(Configured.run(run + " run.model=dl4j:" + file));
  }

  /**
   * Writes the configuration of an initialized network. When DL4J reads any other, it ignores
   * {@code useLogStd} and keeps logarithms.
   */
  private Path network(boolean keepsLogarithms) throws IOException {
    MultiLayerNetwork network = network(new DenseLayer.Builder(), keepsLogarithms);
    Path file =
        Files.writeString(
            folder.resolve("network.json"), network.getLayerWiseConfigurations().toJson());
    try (LibraryModel read = (LibraryModel) Models.parse("dl4j:" + file).create(PIXELS, 10, 1)) {
      assertThat(read.runningVariances()).hasSize(keepsLogarithms ? 0 : HIDDEN);
    }
    return file;
  }

  private static MultiLayerNetwork network(DenseLayer.Builder first, boolean keepsLogarithms) {
    MultiLayerConfiguration layers =
        new NeuralNetConfiguration.Builder()
            .seed(1)
            .list()
            .layer(first.nIn(PIXELS).nOut(HIDDEN).build())
            .layer(
                new BatchNormalization.Builder()
                    .useLogStd(keepsLogarithms)
                    .nIn(HIDDEN)
                    .nOut(HIDDEN)
                    .build())
            .layer(
                new OutputLayer.Builder()
                    .nIn(HIDDEN)
                    .nOut(10)
                    .activation(Activation.SOFTMAX)
                    .build())
            .build();
    MultiLayerNetwork network = new MultiLayerNetwork(layers);
    network.init();
    return network;
  }

  private static double worstAccuracy(String model) {
    RunAssembly assembly = RunAssembly.open(SmallRuns.of(model, SEED, 4, 60));
    return RunSummariser.summarise(
            VirtualRun.run(assembly, VirtualOptions.DEFAULT, VirtualRunListener.NONE).measured(),
            "test",
            null,
            null)
        .accuracy()
        .min();
  }
}
