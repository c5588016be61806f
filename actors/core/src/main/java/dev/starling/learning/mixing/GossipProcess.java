package dev.starling.learning.mixing;

import dev.starling.gossiprate.BackPressureLimiter;
import dev.starling.gossiprate.CapacityController;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.gossiprate.PushStatistics;
import dev.starling.gossiprate.StalenessLaw;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.Wake;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.random.RandomStream;

/**
 * Schedules a learner's pushes on a Poisson clock. For each interval, the gossip-rate controller
 * chooses the rate λ from the estimated update rate and the number of live learners; back-pressure
 * then limits λ to what the link and the lane sustain. Used by one thread.
 */
public final class GossipProcess {
  private static final double NS_PER_SECOND = 1e9;

  /** Effectively never. */
  private static final double LONGEST_NS = 1e18;

  private final GossipClock clock;
  private final CapacityController capacity;
  private final UpdateRateEstimator rates;
  private final LivePeers peers;
  private final LearnerCounters counters;
  private final boolean followsLaw;
  private final double readersPerEvent;
  private final BackPressureLimiter clamp = new BackPressureLimiter();
  private final PushStatistics pushes = new PushStatistics();
  private RandomStream windows;
  private long windowEndNs;

  private GossipPlan plan = GossipPlan.NONE;

  private double updateRate;
  private double gossipRate;

  /**
   * @param windows random stream for the gossip windows, if the rate policy uses windows
   * @param followsLaw whether the staleness law holds on this topology
   * @param readersPerEvent number of learners that receive a model per tick: 1 or 2
   */
  public GossipProcess(
      GossipClock clock,
      CapacityController capacity,
      UpdateRateEstimator rates,
      LivePeers peers,
      LearnerCounters counters,
      RandomStream windows,
      boolean followsLaw,
      double readersPerEvent) {
    this.clock = clock;
    this.capacity = capacity;
    this.rates = rates;
    this.peers = peers;
    this.counters = counters;
    this.windows = windows;
    this.followsLaw = followsLaw;
    this.readersPerEvent = readersPerEvent;
  }

  /** Whether a push is scheduled. */
  public boolean isArmed() {
    return clock.isArmed();
  }

  /** Starts the clock, unless it is already running, the policy uses windows, or λ is 0. */
  public void arm(long nowNs, LearnerEffects effects) {
    if (!clock.isArmed() && !capacity.isWindowed()) {
      clock.arm(nowNs, decide(nowNs));
      wake(nowNs, effects);
    }
  }

  /**
   * Adjusts the rate after a local update, and opens a gossip window if the policy uses windows.
   */
  public void onOwnUpdate(long nowNs, LearnerEffects effects) {
    if (!capacity.isWindowed()) {
      if (clock.isArmed() && clock.retime(nowNs, decide(nowNs))) {
        wake(nowNs, effects);
      }
      arm(nowNs, effects);
      return;
    }
    double rate = decide(nowNs);
    double endsPerSecond = updateRate * (peers.count() - 1);
    windowEndNs = nowNs + (long) Math.min(LONGEST_NS, drawNs(endsPerSecond));
    clock.arm(nowNs, rate);
    wake(nowNs, effects);
  }

  /** Takes λ from the node's plan, in place of the learner's own gossip-rate policy. */
  public void follow(GossipPlan next, long nowNs, LearnerEffects effects) {
    plan = next;
    if (clock.isArmed() && clock.retime(nowNs, decide(nowNs))) {
      wake(nowNs, effects);
    }
  }

  /** Returns how many configured updates count as one; see {@link GossipPlan}. */
  int updateLength() {
    return plan.updateLength();
  }

  /** Returns the weight of a model from {@code source}; see {@link GossipPlan#importance}. */
  double importance(int source) {
    return plan.importance(source, peers.count());
  }

  /** Records a tick; {@code busy} means that its push is skipped. */
  public void onTick(boolean busy, long nowNs) {
    counters.increment(LearnerCounter.GOSSIP_TICKS);
    if (busy) {
      counters.increment(LearnerCounter.PUSHES_BUSY);
    }
    clamp.onTick(busy, nowNs - clock.deadlineNs(), gossipRate, nowNs);
    pushes.onTick(busy, clamp.isHolding());
  }

  /**
   * Reports a mixed model to {@link CapacityController#onMixed}. Under back-pressure the staleness
   * is withheld, because it does not reflect the requested rate.
   */
  void onMixed(double staleness, double weight, double sourceIntegral) {
    capacity.onMixed(
        clamp.isHolding() || plan.isActive() ? Double.NaN : staleness / plan.updateLength(),
        weight,
        sourceIntegral);
  }

  /** See {@link CapacityController#onLag}. */
  void onLag(double updates, boolean isDelayed) {
    if (clamp.isHolding()) {
      capacity.onQueued();
    } else {
      capacity.onLag(updates / plan.updateLength(), isDelayed);
    }
  }

  /** Records that a push was sent completely, {@code tookNs} after it was requested. */
  public void onSent(long tookNs) {
    clamp.onSent();
    pushes.onSent(tookNs);
  }

  /** Records that a push was skipped after its tick, because of back-pressure. */
  public void onRefused() {
    pushes.onRefused();
  }

  /**
   * Records the remaining network delay of the last push; see {@link PushStatistics#delaySeconds}.
   */
  public void noteTransit(long transitNs) {
    pushes.onTransit(transitNs);
  }

  /** Schedules the next tick. */
  public void next(long nowNs, LearnerEffects effects) {
    if (plan.skipsBacklog()) {
      clock.skipBacklog(nowNs);
    }
    clock.advance(decide(nowNs));
    wake(nowNs, effects);
  }

  public void disarm() {
    clock.disarm();
  }

  /** Returns the last requested λ, in pushes per second. */
  public double gossipRate() {
    return gossipRate;
  }

  /**
   * Whether the link or the lane sustains less than λ; see {@link PushStatistics#isBackPressured}.
   */
  public boolean isClamped() {
    return pushes.isBackPressured();
  }

  /** Returns the achieved gossip rate, at most λ, in pushes per second. */
  public double clampedRate() {
    return clamp.isHolding()
        ? Math.min(gossipRate, clamp.carriedRate())
        : gossipRate * (1 - pushes.skippedShare());
  }

  /**
   * Returns the mean staleness in updates that the staleness law predicts from the current {@link
   * #clampedRate()} and push delay, assuming that all learners behave like this one. Ignores lost
   * pushes. NaN unless the graph is complete and no node's plan applies.
   */
  public double predictedStaleness() {
    double rate = readersPerEvent * clampedRate();
    if (!followsLaw || plan.isActive()) {
      return Double.NaN;
    }
    return relaysVersions()
        ? StalenessLaw.mean(
            updateRate / plan.updateLength(), peers.count(), rate, pushes.delaySeconds())
        : StalenessLaw.meanFirstHand(updateRate, peers.count(), rate);
  }

  /** Whether a push carries the versions of all origins, rather than only the sender's. */
  boolean relaysVersions() {
    return capacity.relaysVersions();
  }

  /** Returns the rate controller's integral term I, piggybacked on each model. */
  public double integral() {
    return capacity.integral();
  }

  /** Returns the last estimate r̂ of updates per second per learner; 0 before the first. */
  public double updateRate() {
    return updateRate;
  }

  /** Prefetches the fields that every input reads; see {@code LearnerPrefetcher}. */
  public long prefetch() {
    return windowEndNs
        + clock.deadlineNs()
        + (clamp.isHolding() ? 1 : 0)
        + (capacity.isWindowed() ? 1 : 0);
  }

  /** Prefetches the additional fields that a tick reads. */
  public long prefetchClock() {
    return clock.prefetch() + clamp.prefetch() + pushes.prefetch();
  }

  /** Saves the clock and the integral term. A restarted learner measures its link again. */
  public void save(StateWriter out, long nowNs) {
    clock.save(out, nowNs);
    out.putLong(windows.state());
    out.putLong(windowEndNs - nowNs);
    out.putDouble(updateRate);
    out.putDouble(gossipRate);
    out.putDouble(capacity.integral());
  }

  /** Restores the saved state; {@link #resume} then schedules the next tick. */
  public void restore(StateReader in, long nowNs) {
    clock.restore(in, nowNs);
    windows = RandomStream.restored(in.getLong());
    windowEndNs = nowNs + in.getLong();
    updateRate = in.getDouble();
    gossipRate = in.getDouble();
    capacity.restoreIntegral(in.getDouble());
  }

  /** Schedules the next tick, if one is due. */
  public void resume(long nowNs, LearnerEffects effects) {
    if (clock.isArmed()) {
      wake(nowNs, effects);
    } else {
      arm(nowNs, effects);
    }
  }

  private double drawNs(double ratePerSecond) {
    return windows.nextExponential() * NS_PER_SECOND / ratePerSecond;
  }

  private double decide(long nowNs) {
    updateRate = rates.perSecond(nowNs);
    gossipRate =
        plan.isActive() && peers.count() > 1
            ? updateRate * plan.pushes()
            : capacity.rate(updateRate / plan.updateLength(), peers.count());
    return clamp.limit(gossipRate) * (capacity.isWindowed() ? peers.count() : 1);
  }

  private void wake(long nowNs, LearnerEffects effects) {
    if (capacity.isWindowed() && clock.deadlineNs() > windowEndNs) {
      clock.disarm();
    }
    if (!clock.isArmed()) {
      return;
    }
    if (clock.deadlineNs() < nowNs) {
      counters.increment(LearnerCounter.TICKS_BEHIND);
    }
    effects.wakeAt(Wake.GOSSIP, clock.deadlineNs());
  }
}
