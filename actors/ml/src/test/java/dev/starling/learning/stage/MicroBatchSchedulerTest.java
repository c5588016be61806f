package dev.starling.learning.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSet;
import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MicroBatchSchedulerTest {
  private static final int STAGES = 3;

  private final Model model =
      Models.parse("mlp:8,7:tanh").create(Pipeline.FEATURES, Pipeline.CLASSES, Pipeline.ROWS);

  @AfterEach
  void closeModel() {
    model.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void shouldLearnInWhateverOrderMicroBatchesArrive(long seed) {
    try (Pipeline pipeline = new Pipeline(STAGES, model, seed)) {
      for (int turn = 0; turn < 60_000; turn++) {
        pipeline.turn();
        for (MicroBatchScheduler stage : pipeline.stages) {
          assertThat(stage.versions()).isLessThanOrEqualTo(stage.ahead() + 1);
          assertThat(stage.ahead()).isLessThanOrEqualTo(STAGES - stage.place().stage());
        }
      }

      for (MicroBatchScheduler stage : pipeline.stages) {
        assertThat(stage.meanDelay()).isBetween(0.0, STAGES - 1.0 - stage.place().stage());
        assertThat(stage.lost()).isZero();
      }
      int tenth = pipeline.losses.size() / 10;
      assertThat(mean(pipeline, pipeline.losses.size() - tenth, tenth))
          .isLessThan(0.6 * mean(pipeline, 0, tenth));
    }
  }

  @Test
  void shouldBePlainSgdWithOneStage() {
    try (Pipeline pipeline = new Pipeline(1, model, 7);
        ParameterVector theta = ParameterVector.allocate(model.parameters())) {
      model.initialise(theta, RandomStream.named(7, "init", 0));
      RandomStream data = RandomStream.named(7, "data", 0);
      while (pipeline.losses.size() < 50) {
        int before = pipeline.losses.size();
        pipeline.turn();
        if (pipeline.losses.size() > before) {
          stepOf(theta, data);
        }
      }

      assertThat(pipeline.thetas[0].toArray()).containsExactly(theta.toArray());
    }
  }

  @Test
  void shouldGiveTheGradientOfTheWholeModel() {
    try (Pipeline pipeline = new Pipeline(STAGES, model, 7);
        ParameterVector theta = ParameterVector.allocate(model.parameters())) {
      model.initialise(theta, RandomStream.named(7, "init", 0));
      while (!pipeline.stages[0].canGoBack()) {
        pipeline.turn();
      }
      pipeline.stages[0].goBack(pipeline.thetas[0]);
      float[] gradient = pipeline.stages[0].gradient().toArray();

      assertThat(gradient)
          .containsExactly(
              Arrays.copyOf(gradientOf(theta, RandomStream.named(7, "data", 0)), gradient.length));
    }
  }

  private void stepOf(ParameterVector theta, RandomStream data) {
    try (ParameterVector gradient = ParameterVector.allocate(theta.length())) {
      gradient.copyFrom(gradientOf(theta, data));
      Kernels.axpy(-Pipeline.STEP, gradient, theta);
    }
  }

  private float[] gradientOf(ParameterVector theta, RandomStream data) {
    try (ParameterVector drawn = ParameterVector.allocate(Pipeline.ROWS * (Pipeline.FEATURES + 1));
        Batch batch = Batch.allocate(Pipeline.ROWS, Pipeline.FEATURES);
        ParameterVector gradient = ParameterVector.allocate(theta.length())) {
      Pipeline.fill(drawn, data);
      float[] all = drawn.toArray();
      int features = Pipeline.ROWS * Pipeline.FEATURES;
      batch.addRange(
          new DataSet(
              "drawn",
              Pipeline.FEATURES,
              Pipeline.CLASSES,
              Arrays.copyOf(all, features),
              Arrays.copyOfRange(all, features, all.length)),
          0,
          Pipeline.ROWS);
      model.lossAndGradient(theta, batch, gradient);
      return gradient.toArray();
    }
  }

  private static double mean(Pipeline pipeline, int from, int count) {
    return pipeline.losses.subList(from, from + count).stream()
        .mapToDouble(Double::doubleValue)
        .average()
        .orElseThrow();
  }
}
