package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.message.LearnerCounter;

/**
 * Writes what the trainer reads about its group into the shared header: rank, size, the step limit,
 * the peers' metrics and the statistics. Used by one thread.
 */
final class MemberGauges {
  /** Weight of a new sample in the moving averages. */
  private static final double SMOOTHING = 0.25;

  private final SharedModel shared;
  private final ExternalLearner learner;
  private final GroupProgress progress;
  private final MetricTables metrics;
  private final long maxLead;

  /** By slot: the heartbeat from which staleness was last sampled. */
  private final MemberReport[] sampled = new MemberReport[ExternalLearner.SLOTS];

  private final double[] staleness = new double[ExternalLearner.SLOTS];
  private final long[] written = new long[LearnerCounter.COUNT];
  private double recentPushes;
  private double recentSteps;

  MemberGauges(SharedModel shared, ExternalLearner learner, GroupProgress progress, long maxLead) {
    this.progress = progress;
    metrics = new MetricTables(shared);
    this.shared = shared;
    this.learner = learner;
    this.maxLead = maxLead;
  }

  /**
   * Samples staleness when a heartbeat arrives, which tells the peer's true step count. Heartbeats
   * are independent of steps and pushes, so the samples see the time average.
   */
  @SuppressWarnings("ReferenceEquality") // Each heartbeat is a new object.
  void sampleStaleness(PeerTable peers, MemberExchange exchange) {
    double sum = 0;
    long others = others(peers);
    for (int slot = 0; slot < sampled.length; slot++) {
      if ((others & 1L << slot) == 0 || peers.at(slot).state().isDiverged()) {
        staleness[slot] = 0;
      } else if (peers.at(slot).heartbeat() != sampled[slot]) {
        sampled[slot] = peers.at(slot).heartbeat();
        long lacking = peers.at(slot).heartbeat().steps() - learner.meanStepsOf(slot);
        exchange.onStaleness(slot, Math.max(0, lacking));
        staleness[slot] += SMOOTHING * ((double) Math.max(0, lacking) - staleness[slot]);
      }
      sum += staleness[slot];
    }
    shared.setDouble(HeaderWord.STALENESS_STEPS, sum / Math.max(1, Long.bitCount(others)));
  }

  /** Writes the peers' metrics, and how many of them have this member's first gradient. */
  void writeReports(GroupView view) {
    metrics.writePeers(view);
    long own = shared.get(HeaderWord.FINGERPRINT);
    shared.set(
        HeaderWord.TWINS,
        view.peers().stream()
            .filter(peer -> own != 0 && peer.heartbeat().trainer().fingerprint() == own)
            .count());
  }

  /** Writes the rank and the size. */
  void writePosition(PeerTable peers) {
    long others = others(peers);
    long size = Long.bitCount(others) + 1L;
    long rank = Long.bitCount(others & ((1L << learner.id()) - 1));
    shared.set(HeaderWord.RANK_SIZE, rank << Integer.SIZE | size);
  }

  /** Returns the trainer's steps at which it leads the slowest peer by the bound. */
  long stepLimit(PeerTable peers) {
    long limit = Long.MAX_VALUE;
    for (long rest = maxLead > 0 ? others(peers) : 0; rest != 0; rest &= rest - 1) {
      int slot = Long.numberOfTrailingZeros(rest);
      if (holdsBack(peers.at(slot))) {
        limit = Math.min(limit, progress.countOf(peers, slot) + maxLead - shared.stepsBefore());
      }
    }
    return limit;
  }

  /** Adds the counts since the last call, so that the header's totals outlive a restart. */
  void writeCounts() {
    long pushes = added(LearnerCounter.PUSHES_SENT);
    shared.add(HeaderWord.PUSHES_SENT, pushes);
    shared.add(HeaderWord.PUSHES_RECEIVED, added(LearnerCounter.MESSAGES_RECEIVED));
    shared.add(HeaderWord.PUSHES_APPLIED, added(LearnerCounter.PUSHES_MIXED));
    shared.add(HeaderWord.PUSHES_REJECTED, added(LearnerCounter.PUSHES_PARTIAL));
    long steps = added(LearnerCounter.STEPS);
    // Averages over about the last 32 steps.
    double kept = StrictMath.pow(1 - 1.0 / 32, (double) steps);
    recentSteps = kept * recentSteps + (double) steps;
    recentPushes = kept * recentPushes + (double) pushes;
    shared.setDouble(HeaderWord.PUSHES_PER_STEP, recentSteps > 0 ? recentPushes / recentSteps : 0);
  }

  private long others(PeerTable peers) {
    return peers.joined() & ~(1L << learner.id());
  }

  /**
   * A peer that has finished or died would never catch up, and one of another model counts anew.
   */
  private boolean holdsBack(Peer peer) {
    return peer.state().phase().isTraining()
        && !peer.isOverdue()
        && peer.state().origin().isLike(Origin.of(shared));
  }

  private long added(LearnerCounter counter) {
    long before = written[counter.index()];
    written[counter.index()] = learner.counters().get(counter);
    return written[counter.index()] - before;
  }
}
