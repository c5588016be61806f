package dev.starling.cluster.joining;

import dev.starling.cluster.NodeException;

/**
 * The cluster downed a node before the node was up, typically because the node had joined a
 * minority that was about to down itself. A new attempt can succeed.
 */
public final class DownedWhileJoining extends NodeException {
  private static final long serialVersionUID = 1L;

  public DownedWhileJoining() {
    super("the cluster that this node was joining has shut down or removed it", null);
  }
}
