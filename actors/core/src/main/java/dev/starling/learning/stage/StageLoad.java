package dev.starling.learning.stage;

/**
 * What a stage asks of its machine.
 *
 * @param memoryBytes of its parameters, their gradient and the versions that it keeps
 * @param operations on floats for one pass, forward and back
 * @param sentBytes to the stages beside it for one pass
 */
public record StageLoad(long memoryBytes, double operations, double sentBytes) {
  /** Of the stage at {@code place}, with mini-batches of {@code rows} samples. */
  public static StageLoad of(StagePlace place, StageNetwork network, int rows) {
    long parameters = network.parameters();
    // Forward, by the weights and by the inputs; all but the last stage go forward once more.
    int products = place.isLast() ? 3 : 4;
    int width = (place.isFirst() ? 0 : network.inputs()) + (place.isLast() ? 0 : network.outputs());
    return new StageLoad(
        parameters * Float.BYTES * StageCut.vectors(place.stage(), place.stages()),
        2.0 * products * rows * parameters,
        (double) rows * width * Float.BYTES);
  }
}
