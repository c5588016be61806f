package dev.starling.model;

import dev.starling.params.ParameterVector;
import java.util.function.IntFunction;

/**
 * An inference-only view of a pipelined network that holds one stage in memory at a time. Every
 * batch reloads the parameters of each stage, so use large batches. Used by one thread at a time.
 */
public final class StagedModel implements Model {
  private final Network whole;
  private final int[] cut;
  private final IntFunction<float[]> stages;

  /**
   * @param whole a model that can be split into stages; the caller keeps ownership
   * @param cut the model's {@link Models#cut}
   * @param stages supplies θ for a stage index
   */
  public StagedModel(Model whole, int[] cut, IntFunction<float[]> stages) {
    this.whole = (Network) whole;
    this.stages = stages;
    this.cut = cut.clone();
  }

  /** Returns 0: the caller holds no parameters. */
  @Override
  public int parameters() {
    return 0;
  }

  @Override
  public int outputs() {
    return whole.outputs();
  }

  @Override
  public boolean classifies() {
    return whole.classifies();
  }

  @Override
  public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
    throw new UnsupportedOperationException(
        "a single pipeline stage cannot be trained as a whole model");
  }

  @Override
  public void predict(ParameterVector theta, Batch batch, float[] outputs) {
    float[] values = batch.features().toArray();
    for (int stage = 0; stage + 1 < cut.length; stage++) {
      values = forward(stage, values, batch.rows());
    }
    System.arraycopy(values, 0, outputs, 0, values.length);
    whole.toPredictions(outputs, batch.rows());
  }

  private float[] forward(int stage, float[] values, int rows) {
    float[] parameters = stages.apply(stage);
    try (NetworkStage network = whole.stage(cut[stage], cut[stage + 1], rows, null);
        ParameterVector theta = ParameterVector.allocate(parameters.length);
        ParameterVector inputs = ParameterVector.allocate(values.length);
        ParameterVector outputs = ParameterVector.allocate(rows * network.outputs())) {
      theta.copyFrom(parameters);
      inputs.copyFrom(values);
      network.forward(theta, inputs, rows, outputs);
      return outputs.toArray();
    }
  }
}
