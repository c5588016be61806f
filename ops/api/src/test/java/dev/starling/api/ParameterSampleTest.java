package dev.starling.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.external.BufferTrainer;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import java.nio.FloatBuffer;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParameterSampleTest {
  @ParameterizedTest(name = "{0} parameters")
  @ValueSource(ints = {1, 100, 10_000})
  void shouldKeepSwappedWeightsOutOfASnapshotUntilTheOwnAreBack(int length) {
    float[] parameters = new float[length];
    Arrays.fill(parameters, 1);
    SharedModel shared = SharedModel.allocate(TensorLayout.ofVector(length));
    BufferTrainer trainer = new BufferTrainer(shared, FloatBuffer.wrap(parameters), () -> 0);
    ParameterSample sample = new ParameterSample(FloatBuffer.wrap(parameters));
    try (ExternalLearner node = new ExternalLearner(shared)) {
      long snapshot = node.mirror().beginSnapshot();
      node.mirror().flush();

      Arrays.fill(parameters, 7);
      trainer.serveSnapshot(sample::isUnchanged);
      node.poll();
      assertThat(node.mirror().hasSnapshot(snapshot)).isFalse();

      Arrays.fill(parameters, 1);
      trainer.serveSnapshot(sample::isUnchanged);
      node.poll();
      assertThat(node.mirror().hasSnapshot(snapshot)).isTrue();
      assertThat(node.parameters().get(length - 1)).isEqualTo(1);
    }
  }
}
