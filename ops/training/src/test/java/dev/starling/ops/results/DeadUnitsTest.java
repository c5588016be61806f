package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSet;
import dev.starling.model.Layer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DeadUnitsTest {
  private static final List<Layer> LAYERS =
      List.of(
          new Layer(1, 3, Layer.End.RELU, 0, 3),
          new Layer(3, 1, Layer.End.RELU, 6, 9),
          new Layer(1, 1, Layer.End.LINEAR, 10, 11));

  /** The first layer is relu(x), relu(−x) and relu(x − 5); the second is relu(h₁ − h₂ − 1). */
  private static final float[] THETA = {1, -1, 1, 0, 0, -5, 1, -1, 0, -1, 1, 0};

  @Test
  void shouldNameEachLayerInWhichMostUnitsNeverFire() {
    assertThat(note(2, 3).orElseThrow()).contains(": 2 of 3 in hidden layer 1;");
    assertThat(note(-1, 0.75f).orElseThrow()).contains(": 1 of 1 in hidden layer 2;");
  }

  @Test
  void shouldCountAUnitAsAliveIfOneSampleActivatesIt() {
    assertThat(note(2, 2, 2, -1)).isEmpty();
  }

  private static Optional<String> note(float... samples) {
    return DeadUnits.note(
        LAYERS, THETA, new DataSet("d", 1, 0, samples, new float[samples.length]));
  }
}
