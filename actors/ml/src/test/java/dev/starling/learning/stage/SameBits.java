package dev.starling.learning.stage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.params.ParameterVector;
import java.util.HashMap;
import java.util.Map;

/** Looks whether the pass that is made again on the way back gives what it gave before. */
record SameBits(StageNetwork network, Map<Float, float[]> made) implements StageNetwork {
  SameBits(StageNetwork network) {
    this(network, new HashMap<>());
  }

  @Override
  public int parameters() {
    return network.parameters();
  }

  @Override
  public int inputs() {
    return network.inputs();
  }

  @Override
  public int outputs() {
    return network.outputs();
  }

  @Override
  public void forward(
      ParameterVector theta, ParameterVector inputs, int rows, ParameterVector outputs) {
    network.forward(theta, inputs, rows, outputs);
    float[] values = new float[rows * outputs()];
    outputs.copyTo(0, values, 0, values.length);
    // Random inputs: their first number tells the passes apart.
    made.put(inputs.get(0), values);
  }

  @Override
  public void backward(
      ParameterVector theta,
      ParameterVector inputs,
      int rows,
      ParameterVector outputs,
      ParameterVector gradient) {
    try (ParameterVector again = ParameterVector.allocate(rows * outputs())) {
      network.forward(theta, inputs, rows, again);
      assertThat(again.toArray()).containsExactly(made.remove(inputs.get(0)));
    }
    network.backward(theta, inputs, rows, outputs, gradient);
  }

  @Override
  public double lossAndBackward(
      ParameterVector theta, ParameterVector inputs, int rows, ParameterVector gradient) {
    return network.lossAndBackward(theta, inputs, rows, gradient);
  }

  @Override
  public void close() {
    network.close();
  }
}
