package dev.starling.learning;

import dev.starling.gossiprate.GossipPlan;
import dev.starling.gossiprate.ShortRun;
import dev.starling.gossiprate.StalenessLaw;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.topology.Topology;
import dev.starling.version.VersionVector;
import java.util.function.IntPredicate;

/**
 * Decides whether a free-running learner waits for stragglers, and how long, as in stale
 * synchronous parallel (SSP) training. Lanes that share cores run in bursts, and a learner training
 * alone would pull the consensus model toward its local data. The learner may be ahead of a third
 * of its peers by
 *
 * <pre>  ⌈configured lead × expected age of a known version⌉ × the plan's lead factor</pre>
 *
 * <p>updates. Other machines under a paired exchange may be steadily slower, so they count only
 * once they have fallen silent. Used by one thread.
 *
 * <p>In a {@link ShortRun} whose plan {@link GossipPlan#holdsBack holds back}, a learner also waits
 * for other machines that are behind, or that it has not heard from yet. It then makes as many
 * updates per second as its lead, so a run without a working link still ends within seconds.
 *
 * <p>A learner that trains in only some of its updates also waits if it is twice as far ahead of
 * any one peer; the oldest known version is about twice the expected age. Its other updates take no
 * time, so a majority of such learners would otherwise run through the schedule before the few with
 * most of the rows have trained.
 *
 * <p>The other machines have fallen silent if nothing has arrived from any of them for {@value
 * #STALL_LENGTHS} updates, times the staleness target if that is above 1, and times the
 * controller's update length. Where learners push to other machines, the lead applies between
 * machines too.
 *
 * <p>The large lead of few learners tolerates versions that are old by chance. It would also let
 * stalling lanes take turns, each with up to twice the lead in updates on one partition. With
 * pushes on the complete graph, a learner that has used up such a lead therefore expects more
 * stalls: it then also waits whenever it has received nothing for a quarter of the lead. Chance
 * causes such gaps too, at a cost of about 5 % of the time, so this lasts only for {@value
 * #CAUTIOUS_LEADS} times the lead.
 */
final class StalenessBound {
  /**
   * Initial wait. Only half of {@link UpdateTimer#MAX_HOLD_NS}, because waiting does not speed up
   * stragglers on a separate, slower machine.
   */
  static final long MIN_WAIT_NS = 10_000_000;

  /**
   * Longest wait. In a run with an update limit, the wait doubles each time the learner's lead
   * doubles: the run lasts until the slowest learner finishes anyway, and stragglers left to train
   * alone at the end would pull the consensus model toward their local data.
   */
  private static final long MAX_WAIT_NS = 32 * MIN_WAIT_NS;

  /**
   * Multiples of the expected staleness without a move after which other machines count as stalled.
   */
  private static final long STALL_LENGTHS = 16;

  /** The allowed lead over the number of updates that a learner may make without a push. */
  private static final int LEAD_PER_SILENCE = 4;

  private static final int CAUTIOUS_LEADS = 64;

  private static final long SECOND_NS = 1_000_000_000;

  private final VersionVector versions;
  private final LivePeers peers;
  private final IntPredicate isLive;
  private final IntPredicate isLiveNeighbour;
  private final IntPredicate isLiveElsewhere;
  private final boolean hasUpdateLimit;
  private final boolean skipsUpdates;
  private final double versionAge;

  /** The allowed lead before the plan's factor; 0 for no bound. */
  private final int leadUpdates;

  /** The allowed updates without a push, before the plan's factors; 0 for no bound. */
  private final long silentUpdates;

  /** The allowed lead over other machines in a short run; 0 in any other run. */
  private final long remoteLeadUpdates;

  private long updatesSincePush;

  /** The updates for which {@link #silentUpdates} still applies. */
  private long cautiousUpdates;

  private GossipPlan plan = GossipPlan.NONE;

  /** Own updates since the last move between machines; negative before the first move. */
  private long updatesSinceMove = -1;

  StalenessBound(
      LearnerSettings settings,
      Topology topology,
      int mixingPeriod,
      VersionVector versions,
      LivePeers peers) {
    this.versions = versions;
    this.peers = peers;
    isLive = peers::contains;
    isLiveNeighbour = learner -> plan.isNeighbour(learner) && peers.contains(learner);
    isLiveElsewhere = learner -> !plan.isNeighbour(learner) && peers.contains(learner);
    hasUpdateLimit = settings.updates().limit() > 0;
    skipsUpdates = settings.objective().frequency() < 1;
    versionAge = versionAge(settings, topology.size(), mixingPeriod);
    // A diverged learner that stays out would hold up all others for good.
    int lead = settings.divergence().restartsFromPush() ? settings.updates().lead() : 0;
    leadUpdates = (int) Math.ceil(lead * versionAge);
    long ownLimit = settings.updates().isLimitShared() ? 0 : settings.updates().limit();
    remoteLeadUpdates = ShortRun.is(ownLimit) ? ShortRun.maxLead(ownLimit, versionAge) : 0;
    // Two updates without a push are common, so a small lead gets no second bound.
    boolean boundsSilence =
        lead > 2 * LEAD_PER_SILENCE
            && topology.isComplete()
            && settings.gossip().protocol() == GossipSettings.Protocol.PUSH;
    silentUpdates = boundsSilence ? (long) Math.ceil(lead * versionAge / LEAD_PER_SILENCE) : 0;
  }

  /** Returns whether known versions show a lead under the run's protocol and gossip rate. */
  boolean isMeasurable() {
    return versionAge > 0;
  }

  boolean isEnabled() {
    return leadUpdates > 0;
  }

  void follow(GossipPlan next) {
    plan = next;
  }

  void onOwnUpdate() {
    updatesSinceMove += updatesSinceMove < 0 ? 0 : 1;
    updatesSincePush++;
    cautiousUpdates--;
    if (silentUpdates > 0 && (isSilentFor(leadUpdates) || isExceeded(1))) {
      cautiousUpdates = (long) CAUTIOUS_LEADS * leadUpdates;
    }
  }

  void onPush() {
    updatesSincePush = 0;
  }

  /** Records a move between machines, which shows that they have not stalled. */
  void onMove() {
    updatesSinceMove = 0;
  }

  void onPeersChanged() {
    updatesSinceMove = -1;
  }

  boolean isExceeded() {
    return isEnabled() && (isExceeded(1) || arePeersSilent() || isAheadInShortRun());
  }

  /** The only bound on a paced learner, whose clock would otherwise ignore a stalled machine. */
  boolean isAheadInShortRun() {
    return remoteLeadUpdates > 0
        && isEnabled()
        && plan.holdsBack()
        && versions.isAheadOfManyOrUnheard(remoteLeadUpdates, isLiveElsewhere);
  }

  /** Returns the wait of a learner that {@link #isAheadInShortRun}. */
  long shortRunWaitNs() {
    return SECOND_NS / remoteLeadUpdates;
  }

  boolean arePeersSilent() {
    return cautiousUpdates > 0 && isSilentFor(silentUpdates);
  }

  private boolean isSilentFor(long updates) {
    return !plan.isLocal()
        && peers.count() > 1
        && updatesSincePush >= updates * plan.leadFactor() * plan.updateLength();
  }

  /** Returns the time after which a learner that exceeds the bound makes one more update anyway. */
  long waitNs() {
    long times = 1;
    while (hasUpdateLimit && times * MIN_WAIT_NS < MAX_WAIT_NS && isExceeded(2 * times)) {
      times *= 2;
    }
    return Math.max(times * MIN_WAIT_NS, isAheadInShortRun() ? shortRunWaitNs() : 0);
  }

  private boolean isExceeded(long times) {
    long lead = times * leadUpdates * plan.leadFactor();
    if (skipsUpdates
        && versions.isAheadOfAny(2 * lead, plan.isLocal() ? isLiveNeighbour : isLive)) {
      return true;
    }
    if (plan.isLocal()) {
      return isStalled(times) || versions.isAheadOfMany(lead, isLiveNeighbour);
    }
    return peers.areAll() ? versions.isAheadOfMany(lead) : versions.isAheadOfMany(lead, isLive);
  }

  private boolean isStalled(long times) {
    return updatesSinceMove > versionAge * times * STALL_LENGTHS * plan.updateLength()
        && hasPeerElsewhere();
  }

  private boolean hasPeerElsewhere() {
    int here = 0;
    for (int neighbour : plan.neighbours()) {
      here += peers.contains(neighbour) ? 1 : 0;
    }
    return here < peers.count();
  }

  /**
   * Returns the age in updates; 0 for rounds and fixed rates, where versions do not show a lead.
   */
  private static double versionAge(LearnerSettings settings, int learners, int mixingPeriod) {
    double target = settings.capacity().target();
    return switch (settings.gossip().protocol()) {
      case ROUNDS -> 0;
      case PUSH, EXCHANGE, COMPRESSED_PUSH, CUSTOM_PUSH -> target == 0 ? 0 : Math.max(1, target);
      // The staleness law of pushes: H(n − 1) over the messages per update, which are at least one.
      case ASYNCHRONOUS -> Math.max(1, StalenessLaw.harmonic(learners - 1)) * mixingPeriod;
    };
  }
}
