package dev.starling.ops.bench.lan;

/** A program that trains a {@link LanWorkload} on its own {@link ShapedLan}. Used by one thread. */
interface LanTrainer extends AutoCloseable {
  /**
   * The cost of reaching the target accuracy, or of training until the time limit.
   *
   * @param seconds the time since the first step; at most the limit
   * @param sentBytes the bytes that all nodes sent since the run was started, with packet headers
   */
  record Cost(double seconds, long sentBytes) {}

  /**
   * Trains a new model.
   *
   * @param hasStraggler whether the last node runs at a quarter of its speed
   */
  Cost costToTarget(int seed, boolean hasStraggler, double limitSeconds);

  @Override
  void close();
}
