package dev.starling.algorithm.async;

import dev.starling.params.ParameterVector;

/**
 * Epidemic Learning without rounds: a learner sends its model to s others, which it draws anew
 * after each update, and takes the mean of its own and those that have come since its last update.
 *
 * <pre>  x_i ← (x_i + Σ_{j∈R} x_j) / (1 + |R|)</pre>
 *
 * <p>s is {@code algorithm.fanout-fraction} of the neighbours, and at least 1. The mean is taken as
 * models come, so none is kept: the m-th has the weight 1/(m + 1). Some learners get more models
 * than others, so that the mean of all stays where it is only in expectation. Source: arXiv
 * 2310.01972, whose local form tells everybody whether a model will come, and waits for all.
 */
public final class WaitFreeEpidemic extends AsyncAlgorithm {
  private final RunningMean mean = saved(new RunningMean());

  public WaitFreeEpidemic(AsyncSetup setup) {
    super(setup);
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    mean.add(message, 1, theta);
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    mean.reset();
  }
}
