package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.params.ParameterVector;

/**
 * Asynchronous Epidemic Learning: after each update a learner sends its model to s randomly sampled
 * peers. It averages its own model with those received since its last update.
 *
 * <pre>  x_i ← (x_i + Σ_{j∈R} x_j) / (1 + |R|)</pre>
 *
 * <p>s is {@code algorithm.fanout-fraction} of the neighbours, at least 1. The average is computed
 * online, without buffering: the m-th model gets weight 1/(m + 1). In-degrees vary, so the average
 * model is preserved only in expectation. Source: arXiv 2310.01972, whose local variant tells every
 * peer whether to expect a model and waits for all of them.
 */
public final class WaitFreeEpidemic extends AsyncAlgorithm {
  private final RunningMean mean = saved(new RunningMean());

  public WaitFreeEpidemic(AlgorithmSetup setup) {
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
