package dev.starling.algorithm.async;

import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.params.ParameterVector;

/** Base class of algorithms that buffer each neighbour's newest model, and mix them later. */
abstract class NeighbourMixing extends AsyncAlgorithm {
  final NeighbourModels newest;

  NeighbourMixing(AlgorithmSetup setup) {
    super(setup);
    newest = saved(new NeighbourModels(setup));
  }

  @Override
  public void take(ParameterVector theta, int source, Contents message, Outbox out) {
    newest.set(source, message);
  }

  @Override
  public void forget(int learner) {
    newest.forget(learner);
    dropped(learner);
  }

  @Override
  public void onReturned() {
    newest.clear();
  }

  @Override
  public final boolean keepsForLater() {
    return true;
  }
}
