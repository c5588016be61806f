package dev.starling.algorithm.custom;

import dev.starling.algorithm.Setting;
import dev.starling.params.LayerRange;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import java.util.List;

/**
 * What Starling gives one learner's instance of a {@link CustomAlgorithm}. May be kept. The default
 * methods let a context in a test leave out what its class does not use.
 *
 * <p><b>Experimental:</b> may change between releases.
 */
public interface AlgorithmContext {
  /** Returns the run's value of an integer setting that the class declares. */
  int getInt(Setting setting);

  /** Returns the run's value of a setting that the class declares. */
  double getDouble(Setting setting);

  /** Returns this learner's number, from 0. */
  int learner();

  /** Returns the number of learners of the run. */
  int learners();

  /** Returns the seed of the run, which is the same on all learners. */
  long seed();

  /** Returns this learner's neighbours in the run's topology, as a new array. */
  int[] neighbours();

  /**
   * Draws distinct neighbours uniformly; all of them if there are no more than {@code count}. The
   * result depends only on the seed, the learner and the arguments, so runs are reproducible.
   */
  int[] randomNeighbours(int count, long update);

  /**
   * Allocates a vector of zeros as long as the model; only in the constructor. Starling saves it in
   * checkpoints, zeroes it when the learner's model is replaced, and frees it.
   */
  ParameterVector newVector();

  /**
   * Returns the layers that have parameters, in their order in the model, which they cover without
   * gaps. A model of a user's class counts as one layer, unless it declares its layers.
   */
  default List<LayerRange> layers() {
    return List.of();
  }

  /** Returns the tensors of the model, in their order in it, which they cover without gaps. */
  default List<NamedTensor> tensors() {
    return NamedTensor.ofLayers(layers());
  }

  /** Returns the number of the learner's own training samples. */
  default int samples() {
    return 0;
  }

  /**
   * Returns the mean loss of any parameters on the learner's own data, as an evaluation computes
   * it. The training is not affected.
   *
   * @param samples numbers below {@link #samples()}; none for the latest mini-batch
   */
  default double lossAt(ParameterVector parameters, int... samples) {
    throw new UnsupportedOperationException("this context has no data");
  }

  /**
   * Like {@link #lossAt}, but computes the training loss and writes its gradient. The latest
   * mini-batch keeps its dropout masks and its augmentation.
   */
  default double lossAndGradientAt(
      ParameterVector parameters, ParameterVector gradient, int... samples) {
    throw new UnsupportedOperationException("this context has no data");
  }

  /**
   * Returns the mean loss of the learner's latest mini-batch, before the step on it. The loss is
   * NaN until the first step after a start or a restart, and 0 under DP-SGD, which withholds it.
   */
  default double loss() {
    return Double.NaN;
  }

  /** Returns the time since the run began, which in a simulation is virtual time. */
  default double seconds() {
    return 0;
  }

  /**
   * Returns the age of the message that {@code onMessage} is handling, in updates and at least 0;
   * NaN outside that method. The age is the number of updates per learner by which the receiver's
   * model is ahead of the sender's when it wrote the message, or the updates that the sender is
   * known to have made since, if those are more. It grows with latency, and needs no synchronized
   * clocks.
   */
  default double messageAge() {
    return Double.NaN;
  }

  /**
   * Records one value of a metric that the class declares. A point of its curve is the mean since
   * the learner's previous evaluation. NaN is skipped.
   */
  default void record(Metric metric, double value) {}
}
