package dev.starling.ops.bench.lan;

/** A program that trains a {@link LanWorkload} on its own {@link ShapedLan}. Used by one thread. */
interface LanTrainer extends AutoCloseable {
  /**
   * Trains a new model.
   *
   * @param hasStraggler whether the last node runs at a quarter of its speed
   * @return seconds from the first step to the target accuracy; {@code limitSeconds} if the target
   *     is not reached by then
   */
  double secondsToTarget(int seed, boolean hasStraggler, double limitSeconds);

  @Override
  void close();
}
