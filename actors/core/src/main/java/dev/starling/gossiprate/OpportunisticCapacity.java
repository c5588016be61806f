package dev.starling.gossiprate;

/**
 * Opportunistic gossip schemes, used as baselines for the staleness-target policy: they show the
 * gossip rate needed for the same staleness. All rates are means, in events per second per learner.
 *
 * <pre>  scheme          a learner pushes            versions carried    staleness
 *   OWN_MODEL       at all times, at λ          the sender's        r·(n−1)/λ
 *   FRESHEST        in its window, at n·λ       the sender's        r·(n−1)/λ
 *   LAST_UPDATER    in its window, at n·λ       all                 r·H(n−1)/λ</pre>
 *
 * <p>All three are our derivations for the model of Mitra and Ulukus (arXiv 2404.19749). Their
 * lower bound of Ω(n) for opportunistic schemes holds if each message refreshes one origin: then λ
 * must grow like n. It does not hold if a message carries the whole mixed model, as the third
 * scheme shows.
 *
 * <p><em>A push with only the sender's version</em> is accounted for by {@link
 * dev.starling.learning.mixing.MixedModel}: the receiver raises the source's version and no other.
 * θ is mixed as usual, since a model cannot be unmixed, so it may contain updates that its versions
 * do not count. The versions are then a lower bound, and staleness counts direct contacts only.
 *
 * <p><em>The window</em> is, in theory, the time from a learner's update to the next update by any
 * learner, during which the holders of the freshest version share the total rate n·λ. A learner
 * cannot observe its peers' updates, so it samples its window: the window ends at the learner's own
 * next update, or after an exponential time of rate (n−1)·r̂, whichever comes first. With Poisson
 * updates this is exactly the window's distribution, but the learners' windows are independent and
 * may overlap or leave gaps. Also, only the updater itself pushes in its window. Neither difference
 * affects FRESHEST: each push goes to a uniformly drawn peer, whoever sends it, and the staleness
 * of a pair depends only on that origin's windows, so P(S = 0) = λ/(λ + r·(n−1)) and E[S] are
 * exact. For LAST_UPDATER the overlaps make the formula approximate: simulated at λ = ln n, the
 * staleness is within 1 % of the value above at n = 4, 10, 32 and 64. With natural (free-running)
 * clocks, updates are not Poisson and all of these results are approximate.
 *
 * <p>With a target S*, λ follows from the last column; there is no feedback. A learner without
 * peers has λ = 0. Used by one thread.
 */
final class OpportunisticCapacity implements CapacityController {
  private final CapacitySettings.Opportunistic settings;
  private final int readersPerEvent;

  OpportunisticCapacity(CapacitySettings.Opportunistic settings, int readersPerEvent) {
    this.settings = settings;
    this.readersPerEvent = readersPerEvent;
  }

  @Override
  public double rate(double updateRate, int live) {
    if (live < 2) {
      return 0;
    }
    if (settings.rate() > 0) {
      return settings.rate();
    }
    double factor = relaysVersions() ? StalenessLaw.harmonic(live - 1) : live - 1;
    return updateRate * factor / (settings.target() * readersPerEvent);
  }

  @Override
  public boolean isWindowed() {
    return settings.scheme() != CapacitySettings.Scheme.OWN_MODEL;
  }

  @Override
  public boolean relaysVersions() {
    return settings.scheme() == CapacitySettings.Scheme.LAST_UPDATER;
  }
}
