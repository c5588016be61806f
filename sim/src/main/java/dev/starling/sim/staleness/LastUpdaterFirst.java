package dev.starling.sim.staleness;

/**
 * Scheme in which the learner that made the network's latest update uses the whole gossip capacity
 * to send its entire mixed model to random neighbours. Not thread-safe.
 */
final class LastUpdaterFirst implements Transmission {
  private static final int NOBODY = -1;

  private final Population population;
  private final PeerDraw peers;
  private int last = NOBODY;

  LastUpdaterFirst(Population population, PeerDraw peers) {
    this.population = population;
    this.peers = peers;
  }

  @Override
  public void onUpdate(int learner) {
    last = learner;
  }

  @Override
  public void transmit(int ignoredSource, int ignoredTarget, double time) {
    if (last != NOBODY) {
      population.push(last, peers.next(last), time);
    }
  }
}
