package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SparseDefaultsTest {
  @TempDir private Path folder;

  /** The 100 training rows have norm 1. */
  @ParameterizedTest
  @CsvSource({
    "run.model=logistic, gossip, momentum, 7.5, 0.001",
    "run.model=softmax steps.batch=64, gossip, momentum, 3.7, 0.001",
    "run.model=linear, gossip, momentum, 0.25, 0.001",
    "run.model=logistic steps.batch=8, gossip, momentum, 1.9, 0.001",
    "run.model=logistic steps.optimizer=sgd, gossip, sgd, 7.5, 0.001",
    "run.model=logistic steps.weight-decay=0, gossip, momentum, 7.5, 0",
    "run.model=logistic data.placement=local, gossip, momentum, 7.5, 0",
    "run.model=logistic algorithm.name=anchored-gossip, anchored-gossip, momentum, 2.5, 0.001",
    "run.model=logistic steps.optimizer=adam, gossip, adam, 0.01, 0.1",
    "run.model=logistic steps.size=0.1, gossip, momentum, 0.1, 0.001",
    "run.model=mlp:4, anchored-gossip, adam, 0.01, 0.1"
  })
  void shouldFitTheStepsOfALinearModelToTheRows(
      String given, String algorithm, String optimizer, double size, double weightDecay)
      throws IOException {
    Path file = folder.resolve("words.svm");
    Files.write(
        file,
        IntStream.range(0, 100).mapToObj(i -> i % 2 + " " + (i + 1) + ":0.6 200:0.8").toList());
    String source = "data.source=%s?validation=%s&test=%s ".formatted(file, file, file);

    RunDescription run = StepRulesTest.set((source + given).split(" ")).describe("run");

    RunDescription.Steps steps = run.steps();
    assertThat(run.gossip().algorithmName()).isEqualTo(algorithm);
    assertThat(steps.optimizer().rule().name()).isEqualToIgnoringCase(optimizer);
    assertThat(steps.stepSize()).isEqualTo(size);
    assertThat(steps.optimizer().weightDecay()).isEqualTo(weightDecay);
  }
}
