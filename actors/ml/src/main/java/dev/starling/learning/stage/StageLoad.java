package dev.starling.learning.stage;

/**
 * The resource requirements of a pipeline stage.
 *
 * @param memoryBytes memory for the parameters, their gradient and the stashed versions
 * @param operations floating-point operations per micro-batch, forward and backward
 * @param sentBytes bytes sent to the adjacent stages per micro-batch
 */
public record StageLoad(long memoryBytes, double operations, double sentBytes) {
  /**
   * Estimates the load of the stage at {@code place}, for micro-batches of {@code rows} samples.
   */
  public static StageLoad of(StagePlace place, StageNetwork network, int rows) {
    long parameters = network.parameters();
    int products = products(place.stage(), place.stages());
    int width = (place.isFirst() ? 0 : network.inputs()) + (place.isLast() ? 0 : network.outputs());
    return new StageLoad(
        parameters * Float.BYTES * StageCut.vectors(place.stage(), place.stages()),
        2.0 * products * rows * parameters,
        (double) rows * width * Float.BYTES);
  }

  /** Returns the size of the parameters alone, if this is the load of the given stage. */
  public long parameterBytes(int stage, int stages) {
    return memoryBytes / StageCut.vectors(stage, stages);
  }

  /**
   * Returns the matrix products per layer and micro-batch: forward pass, weight gradient and input
   * gradient. All but the last stage also recompute the forward pass.
   */
  static int products(int stage, int stages) {
    return stage == stages - 1 ? 3 : 4;
  }
}
