package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;

/** The action that a {@link Scheme} takes at a gossip tick. Not thread-safe. */
interface Transmission {

  /**
   * Executes a tick at {@code time}.
   *
   * @param source the randomly drawn sender; meaningless in opportunistic schemes
   * @param target the randomly drawn receiver; meaningless in opportunistic schemes
   */
  void transmit(int source, int target, double time);

  /** Called after {@code learner} has made an update. */
  default void onUpdate(int learner) {
    // Uniform gossip ignores updates.
  }

  /** Returns the delay-free transmission of {@code scheme}. */
  static Transmission of(Scheme scheme, Population population, PeerDraw peers, RandomStream turns) {
    return switch (scheme) {
      case PUSH, PULL -> population::push;
      case EXCHANGE -> population::exchange;
      case OWN_MODEL -> (source, target, time) -> population.push(source, target, source, time);
      case FRESHEST -> new FreshestFirst(population, peers, turns);
      case LAST_UPDATER -> new LastUpdaterFirst(population, peers);
    };
  }
}
