package dev.starling.algorithm.custom;

import dev.starling.algorithm.Setting;
import dev.starling.params.ParameterVector;

/**
 * What Starling gives one learner's instance of a {@link CustomAlgorithm}. May be kept.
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
}
