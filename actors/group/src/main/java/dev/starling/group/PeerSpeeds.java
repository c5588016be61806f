package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Compares a member's steps with those that its peers report in their heartbeats. Used by one
 * thread.
 */
final class PeerSpeeds {
  /** A member that is slower than a peer by more than this factor counts as absent. */
  static final int MAX_RATIO = 16;

  /** The steps of a peer that an absent member may miss and still exchange. */
  static final int MAX_MISSED_STEPS = 32;

  /** Heartbeats may arrive in a burst, which must not look like an absence. */
  private static final int BURST_HEARTBEATS = 2;

  /** All counts are halved once the slowest partner has made this many steps. */
  private static final int MEMORY_STEPS = 128;

  /** By member id. A peer that falls silent is kept, because this member may be the absent one. */
  private final Map<Long, History> histories = new LinkedHashMap<>();

  /** By slot: the recent steps of this member and of its partners. */
  private final double[] recentSteps = new double[ExternalLearner.SLOTS];

  private long countedSlots;
  private long countedOwnSteps;

  private static final class History {
    long steps;
    long ownSteps;

    /** The peer's steps beyond {@link #MAX_RATIO} times the own; negative for a reserve. */
    long missed;
  }

  /**
   * Takes the latest heartbeats.
   *
   * @param partners the slots that exchange, as a bit mask that includes {@code ownSlot}
   */
  void update(PeerTable peers, long partners, int ownSlot, long ownSteps) {
    recentSteps[ownSlot] += (double) (ownSteps - countedOwnSteps);
    countedOwnSteps = ownSteps;
    for (Peer peer : peers.view().members()) {
      recentSteps[peer.slot()] += (double) advance(peer, ownSteps);
    }
    if (partners != countedSlots) {
      countedSlots = partners;
      Arrays.fill(recentSteps, 0);
    }
    if (slots().allMatch(slot -> recentSteps[slot] >= MEMORY_STEPS)) {
      slots().forEach(slot -> recentSteps[slot] /= 2);
    }
    Iterator<Long> oldest = histories.keySet().iterator();
    while (histories.size() > 2 * ExternalLearner.SLOTS) {
      oldest.next();
      oldest.remove();
    }
  }

  /** Returns the peer's steps since its previous heartbeat. */
  private long advance(Peer peer, long ownSteps) {
    History history = histories.get(peer.id());
    long steps = 0;
    if (history == null) {
      history = new History();
      history.missed = Long.MIN_VALUE / 2;
      histories.put(peer.id(), history);
    } else if (peer.heartbeat().steps() <= history.steps) {
      return 0;
    } else {
      steps = peer.heartbeat().steps() - history.steps;
      long missed = history.missed + steps - MAX_RATIO * (ownSteps - history.ownSteps);
      history.missed = Math.max(missed, -BURST_HEARTBEATS * steps);
    }
    history.steps = peer.heartbeat().steps();
    history.ownSteps = ownSteps;
    return steps;
  }

  /** Whether a peer has trained so far alone that averaging with this member would set it back. */
  boolean isFarBehind(Peer peer) {
    History history = histories.get(peer.id());
    return history != null && history.missed > MAX_MISSED_STEPS;
  }

  /** Forgets the missed steps, because the member has taken a current model. */
  void onCaughtUp() {
    histories.clear();
  }

  /** Returns, by slot, a weight that is inversely proportional to the holder's speed. */
  double[] inverseSpeeds() {
    double fastest = slots().mapToDouble(slot -> recentSteps[slot]).max().orElse(0);
    return Arrays.stream(recentSteps)
        .map(steps -> Math.max(1, Math.min(MAX_RATIO, (fastest + 1) / (steps + 1))))
        .toArray();
  }

  private IntStream slots() {
    return IntStream.range(0, recentSteps.length).filter(slot -> (countedSlots >> slot & 1) != 0);
  }
}
