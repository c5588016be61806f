package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.Setting;
import dev.starling.params.ParameterVector;

/**
 * SWIFT: a learner sends its model to all neighbours after each update, and mixes in their newest
 * models every H updates.
 *
 * <pre>  x_i ← w_ii·x_i + Σ_j w_ij·x̂_j</pre>
 *
 * <p>The sum runs over the neighbours heard from since the last mixing step. The other neighbours'
 * weights go to x_i, so the model is unchanged if nothing has arrived. H is {@code
 * algorithm.sync-period}. W is doubly stochastic, so learners of equal speed preserve the average
 * in expectation; faster learners get more weight. Memory: one model per neighbour.
 *
 * <p>Source: umd-huang-lab/SWIFT, Communicators/AsyncCommunicator.py, in the variant that keeps no
 * old models. There, neighbours negotiate the weights; here the graph defines them.
 */
public final class Swift extends NeighbourMixing {
  public static final Setting SYNC_PERIOD =
      Setting.ofInt("sync-period", 1, "[1, inf)", "H: updates between two mixings.");

  private final int every;

  public Swift(AlgorithmSetup setup) {
    super(setup);
    every = setup.settings().getInt(SYNC_PERIOD);
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    if (update % every == 0) {
      mixInto(theta);
      newest.clear();
    }
  }
}
