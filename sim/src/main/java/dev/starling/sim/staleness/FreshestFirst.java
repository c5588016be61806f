package dev.starling.sim.staleness;

import dev.starling.random.RandomStream;

/**
 * The "freshest takes all" scheme: between two consecutive updates in the network, the holders of
 * the latest update share the whole gossip capacity and forward only that version. At each tick a
 * random holder sends to a random neighbour, even one that already has the update. Not thread-safe.
 */
final class FreshestFirst implements Transmission {
  private final Population population;
  private final PeerDraw peers;
  private final RandomStream turns;
  private final int[] holders;
  private final int[] heldInWindow;
  private int count;
  private int window;

  FreshestFirst(Population population, PeerDraw peers, RandomStream turns) {
    this.population = population;
    this.peers = peers;
    this.turns = turns;
    holders = new int[population.versions().learners()];
    heldInWindow = new int[holders.length];
  }

  @Override
  public void onUpdate(int learner) {
    window++;
    count = 0;
    hold(learner);
  }

  @Override
  public void transmit(int ignoredSource, int ignoredTarget, double time) {
    if (count == 0) {
      // No learner has made an update yet.
      return;
    }
    int source = holders[turns.nextInt(count)];
    int target = peers.next(source);
    population.push(source, target, holders[0], time);
    if (heldInWindow[target] != window) {
      hold(target);
    }
  }

  private void hold(int learner) {
    holders[count++] = learner;
    heldInWindow[learner] = window;
  }
}
