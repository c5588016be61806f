package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.message.LearnerCounter;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.learning.config.Sgd;

/** What becomes of the statistics of batch normalisation where learners know different classes. */
@Tag("compute")
class RunningStatisticsTest {
  private static final long SEED = 7;
  private static final int PIXELS = 64;
  private static final int HIDDEN = 16;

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

  /** A frozen layer gives features whose mean is thousands of times their standard deviation. */
  @ParameterizedTest
  @ValueSource(strings = {"exchange", "push"})
  @Tag("long")
  void shouldSurviveQuantizationExceptInAStoredRun(String betweenMachines) throws IOException {
    DenseLayer.Builder offset =
        new DenseLayer.Builder().activation(Activation.IDENTITY).biasInit(1000).updater(new Sgd(0));
    String run =
        "algorithm.name=anchored-gossip data.source=digits data.split=iid run.learners=3"
            + " run.updates=300 machines.count=3 machines.bandwidth=[3e5]"
            + " gossip.between-machines=%s run.model=dl4j:%s"
                .formatted(betweenMachines, network(offset, false));

    double latest = Configured.worstAccuracy(Configured.run(run));
    double stored = Configured.worstAccuracy(Configured.run(run + " run.behaviour=7"));

    assertThat(latest).isGreaterThan(0.7).isGreaterThan(stored + 0.2);
  }

  private Path network(boolean keepsLogarithms) throws IOException {
    return network(new DenseLayer.Builder(), keepsLogarithms);
  }

  private Path network(DenseLayer.Builder first, boolean keepsLogarithms) throws IOException {
    MultiLayerConfiguration network =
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
    return Files.writeString(folder.resolve("network.json"), network.toJson());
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
