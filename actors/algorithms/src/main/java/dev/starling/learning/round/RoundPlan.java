package dev.starling.learning.round;

import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.algorithm.RoundMixing;
import dev.starling.topology.MixingRow;
import dev.starling.topology.Topology;
import java.util.List;

/**
 * The schedule of exchanges in a membership epoch. All learners number exchanges alike, from 0. A
 * round's update is followed by the mixing steps that the algorithm requests. Mixing with
 * neighbours takes one exchange; a global average takes as many as exact averaging needs. Used by
 * one thread.
 */
final class RoundPlan {
  private final RoundAlgorithm algorithm;
  private final boolean hasSchedule;

  private RoundMembers members;
  private List<RoundMixing> mixings;
  private long round;
  private int mixing;
  private int stage;
  private long exchange;
  private long updates;

  RoundPlan(RoundAlgorithm algorithm, Topology topology) {
    hasSchedule = algorithm.hasSchedule() || topology.changes();
    this.algorithm = algorithm;
  }

  /**
   * Starts a membership epoch with the members {@code those}.
   *
   * @param isUpdated whether the update of {@code firstRound} is already done
   */
  void begin(RoundMembers those, long firstRound, boolean isUpdated) {
    members = those;
    exchange = 0;
    updates = firstRound + (isUpdated ? 1 : 0);
    enter(firstRound);
  }

  /**
   * Returns the round with which a new epoch should continue; 0 if neither the algorithm nor the
   * graph has a schedule.
   */
  long position() {
    return hasSchedule ? Math.min(updates, round) : 0;
  }

  /** Sets the position of a learner that has not begun an epoch yet. */
  void restore(long position) {
    round = position;
    updates = position;
  }

  void onUpdate() {
    updates++;
  }

  /** Whether the update that precedes the next exchange is done. */
  boolean isDue() {
    return updates > round;
  }

  /** Whether the updates that overlap the exchange are done, so that its result can be applied. */
  boolean isTakeDue() {
    return updates > round + algorithm.overlap();
  }

  /** Returns the number of the next exchange. */
  long exchange() {
    return exchange;
  }

  /** Returns the mixing step that the next exchange belongs to. */
  RoundMixing mixing() {
    return mixings.get(mixing);
  }

  /**
   * Whether the next exchange begins its mixing step, and so publishes the learner's own vector.
   */
  boolean isFirstStage() {
    return stage == 0;
  }

  /** Whether the next exchange completes its mixing step. */
  boolean isLastStage() {
    return !isAmongAll() || stage == members.roundsToMean() - 1;
  }

  /**
   * Returns the next exchange's in-neighbours, by member rank; see {@link RoundMembers#learner}.
   */
  MixingRow row() {
    return members.row(isAmongAll(), isAmongAll() ? stage : round);
  }

  /** Returns the ids of the next exchange's out-neighbours. */
  int[] readers() {
    return members.readers(isAmongAll(), isAmongAll() ? stage : round);
  }

  /** Advances past a completed exchange. */
  void advance() {
    exchange++;
    if (!isLastStage()) {
      stage++;
    } else if (mixing + 1 < mixings.size()) {
      stage = 0;
      mixing++;
    } else {
      algorithm.endRound();
      enter(round + 1);
    }
  }

  /** Lets a finished learner take part in the next round without an update. */
  void skipUpdate() {
    updates = round + 1;
  }

  private boolean isAmongAll() {
    return mixing().among() == RoundMixing.Among.EVERYBODY;
  }

  /** Advances to the first round, starting at {@code next}, that has a mixing step. */
  private void enter(long next) {
    round = next;
    mixing = 0;
    stage = 0;
    mixings = algorithm.mixings(round);
    while (mixings.isEmpty()) {
      round++;
      mixings = algorithm.mixings(round);
    }
  }
}
