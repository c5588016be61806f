package dev.starling.ops.nodes;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.LanDiscovery;
import dev.starling.ops.terminal.Console;
import java.util.List;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Multicast discovery of the LAN's nodes that share a name. Nodes that start together choose by
 * address which of them bootstraps the cluster. Not thread-safe.
 */
public final class NearbyNodes implements AutoCloseable {
  private static final long LOOK_UP_MILLIS = 3_000;

  private final LanDiscovery discovery;
  private final List<HostPort> seeds;

  private NearbyNodes(LanDiscovery discovery, List<HostPort> seeds) {
    this.discovery = discovery;
    this.seeds = seeds;
  }

  /** Announces {@code self} until the result is closed, and listens for other nodes for 3 s. */
  public static NearbyNodes find(String name, HostPort self, Console console)
      throws InterruptedException {
    console.result().println("starling: looking for nodes of cluster " + name);
    console.result().flush();
    LanDiscovery discovery = LanDiscovery.open(name, self.host(), SystemNanoClock.INSTANCE);
    try {
      discovery.announce(self);
      List<HostPort> seeds = LanDiscovery.seeds(self, discovery.lookUp(LOOK_UP_MILLIS));
      console
          .result()
          .println(
              seeds.size() == 1
                  ? "starling: found no other node yet. If others are running, this network blocks multicast, as most clouds do: use --join"
                  : "starling: found " + (seeds.size() - 1) + " besides this node");
      return new NearbyNodes(discovery, seeds);
    } catch (RuntimeException | InterruptedException fault) {
      discovery.close();
      throw fault;
    }
  }

  /**
   * Returns the seed nodes, including this one; the first bootstraps the cluster if none exists.
   */
  public List<HostPort> seeds() {
    return seeds;
  }

  @Override
  public void close() {
    discovery.close();
  }
}
