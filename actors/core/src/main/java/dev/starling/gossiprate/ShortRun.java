package dev.starling.gossiprate;

/**
 * The limits on the staleness between machines in a short run on non-IID data. Such a run may be
 * over within a few periods of the {@link ExchangeController}, or within one stall of a machine,
 * and has no further steps that would make up for either. Waiting costs it little time.
 *
 * <p>The mean staleness is bounded, so that the learners step evenly between the exchanges. That
 * bound follows measurements, which come too late for a machine that stalls or starts late, so the
 * lead over other machines is bounded too. With the lead alone, learners would step in bursts, and
 * overshoot. Paced learners have only the bound on the lead, and step evenly because they {@link
 * GossipPlan#skipsBacklog skip their backlog}.
 */
public final class ShortRun {
  private static final long MAX_UPDATES = 499;

  /** The times that the models cross the links at least. */
  private static final double MIXING_ROUNDS = 16;

  private ShortRun() {}

  /** Returns whether a limit of updates per learner makes a run short; 0 stands for no limit. */
  public static boolean is(long updates) {
    return updates > 0 && updates <= MAX_UPDATES;
  }

  /** Returns the bound on the mean staleness, in updates. */
  public static double maxStaleness(long updates) {
    return updates / MIXING_ROUNDS;
  }

  /**
   * Returns the updates by which a learner may be ahead of other machines. It is twice the bound,
   * which is itself at least twice the target, because known versions are older than the mean just
   * before an exchange.
   */
  public static long maxLead(long updates, double stalenessTarget) {
    return (long) Math.ceil(2 * Math.max(2 * stalenessTarget, maxStaleness(updates)));
  }
}
