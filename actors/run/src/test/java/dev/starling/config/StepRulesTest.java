package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepRulesTest {

  @ParameterizedTest
  @CsvSource({
    "'', sgd, 0.6, 0, 0",
    "algorithm.name=gossip, sgd, 0.3, 0, 0",
    "run.model=lenet, sgd, 0.3, 0, 0",
    "run.updates=20, sgd, 0.6, 0, 0",
    "gossip.staleness-target=4, sgd, 0.6, 0, 0",
    "steps.optimizer=sgd, sgd, 0.6, 0, 0",
    "steps.optimizer=momentum, momentum, 0.03, 0.9, 0",
    "steps.optimizer=adam, adam, 0.02, 0, 0.01",
    "steps.optimizer=adam data.split=iid, adam, 0.01, 0.9, 0.1",
    "steps.optimizer=adam algorithm.name=gossip, adam, 0.01, 0.9, 0.1",
    "steps.optimizer=adam steps.size=0.001, adam, 0.001, 0, 0.01",
    "steps.optimizer=adam steps.momentum=0.5, adam, 0.01, 0.5, 0.01",
    "steps.size=0.1, sgd, 0.1, 0, 0",
    "steps.size=0.1 steps.momentum=0, sgd, 0.1, 0, 0",
    "steps.size=0.1 steps.momentum=0.5, momentum, 0.1, 0.5, 0",
    "steps.momentum=0.5, momentum, 0.03, 0.5, 0",
    "steps.momentum=0.9, momentum, 0.03, 0.9, 0",
    "algorithm.name=dmsgd, momentum, 0.3, 0.9, 0",
    "algorithm.name=dmsgd steps.optimizer=momentum, momentum, 0.3, 0.9, 0",
    "gossip.capacity=fixed gossip.rate=0, sgd, 0.6, 0, 0",
    "data.split=iid, sgd, 0.6, 0, 0",
  })
  void shouldTakeWhatBelongsToTheOptimizer(
      String given, String optimizer, double size, double momentum, double weightDecay) {
    assertSteps(given, optimizer, size, momentum, weightDecay);
  }

  @ParameterizedTest
  @CsvSource({
    "data.source=my.csv, adam, 0.01, 0.9, 0.1",
    "data.source=libsvm:data/x.gz, adam, 0.01, 0.9, 0.1",
    "data.source=my.csv data.split=quantity:1, adam, 0.01, 0.9, 0.1",
    "data.source=my.csv steps.weight-decay=0, adam, 0.01, 0.9, 0",
    "data.source=my.csv data.split=dirichlet:0.1, sgd, 0.03, 0, 0",
    "data.source=my.csv data.placement=local, sgd, 0.03, 0, 0",
    "data.source=my.csv steps.optimizer=momentum, momentum, 0.003, 0.9, 0",
    "data.source=my.csv steps.size=0.1, adam, 0.1, 0.9, 0.1",
    "data.source=my.csv steps.size=0.1 steps.momentum=0.5, adam, 0.1, 0.5, 0.1",
  })
  void shouldUseAdamForATableWithIidPartitions(
      String given, String optimizer, double size, double momentum, double weightDecay) {
    assertSteps(given, optimizer, size, momentum, weightDecay);
  }

  @ParameterizedTest
  @CsvSource({
    "data.source=digits, 16, dirichlet:0.1",
    "data.source=idx:images, 16, dirichlet:0.1",
    "data.source=synthetic:linear, 16, dirichlet:0.1",
    "data.source=csv:my.txt?target=y, 4, iid",
    "data.source=my.csv, 4, iid",
    "data.source=my.csv data.placement=local, 16, iid",
    "data.source=my.csv run.learners=8 data.split=ranges, 8, ranges",
  })
  void shouldShareATableAmongFewLearners(String given, int learners, String split) {
    RunDescription run = set(given.split(" ")).describe("run");

    assertThat(run.learners()).isEqualTo(learners);
    assertThat(run.data().split()).isEqualTo(split);
  }

  private static void assertSteps(
      String given, String optimizer, double size, double momentum, double weightDecay) {
    RunDescription.Steps steps = set(given.split(" ")).describe("run").steps();

    assertThat(steps.optimizer().rule().name()).isEqualToIgnoringCase(optimizer);
    assertThat(steps.stepSize()).isEqualTo(size);
    assertThat(steps.optimizer().momentum()).isEqualTo(momentum);
    assertThat(steps.optimizer().weightDecay()).isEqualTo(weightDecay);
  }

  @ParameterizedTest
  @CsvSource({
    "linear, 1, 1, 0.1, 0.1",
    "linear, 1, 0.02, 0.0001, 0.001",
    "mlp:64, 1, 1, 0.46, 0.46",
    "mlp:64, 1, 0.02, 0.1, 0.1",
    "mlp:64, 8, 1, 3.7, 3.7"
  })
  void shouldFitTheWeightDecayToTheNoiseAndTheIndependentRows(
      String model, int copies, double noise, double least, double most, @TempDir Path folder)
      throws IOException {
    Random random = new Random(1);
    StringBuilder text = new StringBuilder("who,a,b,c,d,y\n");
    for (int person = 0; person < 400 / copies; person++) {
      double[] x = DoubleStream.generate(random::nextGaussian).limit(4).toArray();
      double y = x[0] + noise * random.nextGaussian();
      text.append(
          ("p" + person + "," + x[0] + "," + x[1] + "," + x[2] + "," + x[3] + "," + y + "\n")
              .repeat(copies));
    }
    Path file = Files.writeString(folder.resolve("table.csv"), text);

    RunConfig config = set("data.source=" + file, "data.holdout-by=who", "run.model=" + model);

    assertThat(config.describe("run").steps().optimizer().weightDecay()).isBetween(least, most);
  }

  @Test
  void shouldRenderTheDerivedValues() {
    assertThat(set("data.source=my.csv").render().replaceAll(" *#.*\n", ""))
        .contains("run {\n  learners = 4\n")
        .contains("  split = \"iid\"\n")
        .contains("  optimizer = \"adam\"\n  size = 0.01\n")
        .contains("  momentum = 0.9\n  weight-decay = 0.1\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '§',
      value = {
        "steps.optimizer=adm § steps.optimizer = adm: must be one of sgd, momentum, adam, torch",
        "data.source=csv:my.csv?target=y&=y § data.source: data 'csv:my.csv?target=y&=y': '=y' is not an "
            + "option; the syntax is ?name=value&name=value",
        "steps.size=big § steps.size = big: must be a number, such as 0.3",
        "steps.optimizer=sgd steps.momentum=0.9 § steps.momentum = 0.9 has no effect with steps.optimizer = sgd: choose momentum, or leave the optimizer unset",
        "steps.optimizer=momentum steps.momentum=0 § steps.momentum must be above 0 for"
            + " steps.optimizer = momentum; 0.9 is typical",
      })
  void shouldTellWhatDoesNotFit(String given, String message) {
    assertThatExceptionOfType(RunConfigException.class)
        .isThrownBy(() -> set(given.split(" ")))
        .withMessage(message);
  }

  static RunConfig set(String... overrides) {
    List<String> given = Arrays.stream(overrides).filter(text -> !text.isEmpty()).toList();
    return RunConfig.load(Optional.empty(), given);
  }
}
