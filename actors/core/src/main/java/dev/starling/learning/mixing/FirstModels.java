package dev.starling.learning.mixing;

import dev.starling.learning.settings.GossipSettings;

/**
 * Bootstraps a learner that restarted without its model, from the mean of the first {@value
 * #WANTED} models pushed to it (or one per peer, if there are fewer). A single model has just been
 * trained on one peer's data, and with non-IID data it may be many points worse than the lost one.
 * Gathering ends {@value #MAX_GATHERING_NS} ns after the first model. A proposal of this project.
 * Used by one thread.
 */
public final class FirstModels {
  /** Timeout for the first model. */
  public static final long MAX_AWAIT_NS = 30_000_000_000L;

  public static final int WANTED = 8;
  public static final long MAX_GATHERING_NS = 2_000_000_000;

  /** Value of {@link #donor()} if no peer has supplied a model. */
  public static final int NOBODY = -1;

  private final int wanted;
  private int taken;
  private boolean gathering;
  private long deadlineNs;
  private int donor = NOBODY;

  public FirstModels(GossipSettings gossip) {
    // An exchange conserves the sum of two models, so the learner cannot choose its weights. In
    // synchronous rounds all models are close, so one is enough.
    wanted = gossip.protocol() == GossipSettings.Protocol.PUSH ? WANTED : 1;
  }

  /**
   * Starts gathering.
   *
   * @return the deadline for the first model
   */
  public long begin(long nowNs) {
    gathering = true;
    deadlineNs = nowNs + MAX_AWAIT_NS;
    return deadlineNs;
  }

  /** Whether the next model counts toward the mean. */
  boolean isGathering() {
    return gathering;
  }

  /** Whether no model has been gathered yet. */
  public boolean isEmpty() {
    return taken == 0;
  }

  /** Returns the mixing weight w that gives the next model the same share as each earlier one. */
  double nextWeight() {
    return 1.0 / (taken + 1);
  }

  /**
   * Records that one more complete model was mixed in.
   *
   * @param peers number of reachable peers
   * @return the deadline for the next model; {@code nowNs} if there are enough
   */
  public long take(int source, int peers, long nowNs) {
    donor = source;
    taken++;
    if (taken == 1) {
      deadlineNs = nowNs + MAX_GATHERING_NS;
    }
    return taken >= Math.min(wanted, peers) ? nowNs : deadlineNs;
  }

  /** Stops gathering. */
  public void end() {
    gathering = false;
  }

  /** Returns the peer that supplied the last model. */
  public int donor() {
    return donor;
  }
}
