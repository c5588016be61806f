package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;
import dev.starling.topology.PeerSelector;
import dev.starling.topology.Topology;

/**
 * Samples a peer among a learner's neighbours, all of which are live in this simulator. Not
 * thread-safe.
 */
final class PeerDraw {
  private final PeerSelector selector;
  private final boolean complete;
  private final int others;
  private final RandomStream random;

  PeerDraw(Topology topology, RandomStream random) {
    selector = new PeerSelector(topology);
    complete = topology.isComplete();
    others = topology.size() - 1;
    this.random = random;
  }

  int next(int learner) {
    if (complete) {
      // Inlined sampling on the complete graph, because this runs for every push.
      int index = random.nextInt(others);
      return index < learner ? index : index + 1;
    }
    return selector.select(learner, random);
  }
}
