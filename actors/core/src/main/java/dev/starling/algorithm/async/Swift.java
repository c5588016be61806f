package dev.starling.algorithm.async;

import dev.starling.algorithm.Setting;
import dev.starling.params.ParameterVector;

/**
 * SWIFT: a learner sends its model to all neighbours after each update, and after every H-th mixes
 * it with the newest of theirs.
 *
 * <pre>  x_i ← w_ii·x_i + Σ_j w_ij·x̂_j</pre>
 *
 * <p>over the neighbours that have sent something since it mixed last; the weight of the others
 * goes to x_i, so that where nothing has come nothing changes. H is {@code algorithm.sync-period}.
 * As a matrix W keeps the mean, and so do events of learners that are equally fast, on average;
 * fast ones count for more. Memory: a model of each neighbour.
 *
 * <p>Source: umd-huang-lab/SWIFT, Communicators/AsyncCommunicator.py, in its variant that keeps no
 * old models. The weights there are worked out between neighbours; here they are those of the
 * graph.
 */
public final class Swift extends AsyncAlgorithm {
  public static final Setting SYNC_PERIOD =
      Setting.ofInt("sync-period", 1, "[1, inf)", "H: updates between two mixings.")
          .withAlias("every");

  private final NeighbourModels newest;
  private final int every;

  public Swift(AsyncSetup setup) {
    super(setup);
    newest = saved(new NeighbourModels(setup));
    every = setup.settings().getInt(SYNC_PERIOD);
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    newest.set(source, message);
  }

  @Override
  protected void finish(ParameterVector theta, long update) {
    if (update % every == 0) {
      newest.mixInto(theta, this::mixed);
      newest.clear();
    }
  }

  @Override
  public void forget(int learner) {
    newest.forget(learner);
    dropped(learner);
  }

  @Override
  public boolean keepsForLater() {
    return true;
  }
}
