package dev.starling.learning.round;

import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.algorithm.RoundMixing;
import dev.starling.topology.MixingRow;
import java.util.List;

/**
 * Which exchange of models comes next in an epoch. Exchanges are counted from 0 on, the same for
 * all learners: after the update of a round come the mixings that the algorithm asks for; one with
 * neighbours is one exchange, one among all is as many as their mean takes. Used by one thread.
 */
final class RoundPlan {
  private final RoundAlgorithm algorithm;

  private RoundMembers members;
  private List<RoundMixing> mixings;
  private long round;
  private int mixing;
  private int stage;
  private long exchange;
  private long updates;

  RoundPlan(RoundAlgorithm algorithm) {
    this.algorithm = algorithm;
  }

  /**
   * An epoch begins among {@code those}.
   *
   * @param isUpdated whether the update of round 0 is made
   */
  void begin(RoundMembers those, boolean isUpdated) {
    members = those;
    exchange = 0;
    updates = isUpdated ? 1 : 0;
    enter(0);
  }

  /** One more own update is made. */
  void onUpdate() {
    updates++;
  }

  /** Whether the next exchange is due: the update before it is made. */
  boolean isDue() {
    return updates > round;
  }

  /** Whether enough updates are made since then to take what comes of it. */
  boolean isTakeDue() {
    return updates > round + algorithm.overlap();
  }

  /** Number of the next exchange. */
  long exchange() {
    return exchange;
  }

  /** What is mixed next. */
  RoundMixing mixing() {
    return mixings.get(mixing);
  }

  /** Whether the next exchange is the first of its mixing: what is offered is the learner's own. */
  boolean isFirstStage() {
    return stage == 0;
  }

  /** Whether the mixing is done with the next exchange. */
  boolean isLastStage() {
    return !isAmongAll() || stage == members.roundsToMean() - 1;
  }

  /** Whom the learner reads next, by places: see {@link RoundMembers#learner}. */
  MixingRow row() {
    return members.row(isAmongAll(), isAmongAll() ? stage : round);
  }

  /** The learners who read this one next. */
  int[] readers() {
    return members.readers(isAmongAll(), isAmongAll() ? stage : round);
  }

  /** The next exchange has been made. */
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

  /** A learner that has no update to make takes part in the next round all the same. */
  void skipUpdate() {
    updates = round + 1;
  }

  private boolean isAmongAll() {
    return mixing().among() == RoundMixing.Among.EVERYBODY;
  }

  /** Goes on to the first round from {@code next} on in which anything is mixed. */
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
