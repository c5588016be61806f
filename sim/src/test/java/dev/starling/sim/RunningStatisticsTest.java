package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nd4j.linalg.activations.Activation;

/** What becomes of the statistics of batch normalisation where learners know different classes. */
class RunningStatisticsTest {
  private static final long SEED = 7;
  private static final int PIXELS = 64;
  private static final int HIDDEN = 16;

  @TempDir private Path folder;

  @Test
  void shouldTellTheClassesOfOthersBetterWhenTheyAreMixed() throws IOException {
    MultiLayerConfiguration network =
        new NeuralNetConfiguration.Builder()
            .seed(1)
            .list()
            .layer(new DenseLayer.Builder().nIn(PIXELS).nOut(HIDDEN).build())
            .layer(new BatchNormalization.Builder().nIn(HIDDEN).nOut(HIDDEN).build())
            .layer(
                new OutputLayer.Builder()
                    .nIn(HIDDEN)
                    .nOut(10)
                    .activation(Activation.SOFTMAX)
                    .build())
            .build();
    Path file = Files.writeString(folder.resolve("network.json"), network.toJson());

    double mixed = worstAccuracy("dl4j:" + file);
    double local = worstAccuracy("dl4j:" + file + "?batch-norm=local");

    assertThat(mixed).as("mixed, while local gives %s", local).isGreaterThan(local + 0.02);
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
