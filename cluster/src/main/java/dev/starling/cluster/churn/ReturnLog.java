package dev.starling.cluster.churn;

import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Logs lost or migrated learners and their recoveries. If a learner is lost again before it has
 * recovered, the first loss stands. If the previous coordinator had no room to list a loss, its
 * recovery is only counted. Used by one thread.
 */
public final class ReturnLog {
  /** A longer log would not fit into a message; the oldest entries are kept. */
  public static final int MAX_KEPT = 1_000;

  /** Unrecovered learners, by id. */
  private final Map<Integer, LearnerLoss> missing = new LinkedHashMap<>();

  /** The unrecovered learners that are known only from {@link UnlistedLosses}. */
  private final BitSet unlisted = new BitSet();

  private final List<LearnerReturn> kept;
  private int notKept;

  /** Continues the log of the previous coordinator. */
  ReturnLog(MembershipEvents before) {
    kept = new ArrayList<>(before.returns());
    notKept = before.notKept();
    before.missing().forEach(this::onLost);
    for (LearnerLoss loss : before.unlisted().losses()) {
      onLost(loss);
      unlisted.set(loss.learner());
    }
  }

  /** Returns the loss from which a learner has not recovered yet. */
  public Optional<LearnerLoss> lossOf(int learner) {
    return Optional.ofNullable(missing.get(learner));
  }

  public void onLost(LearnerLoss loss) {
    missing.putIfAbsent(loss.learner(), loss);
  }

  /**
   * Logs that a learner has resumed on {@code node}.
   *
   * @return empty if the notice is a duplicate, or concerns an incarnation that has since been lost
   */
  Optional<LearnerReturn> onResumed(String node, ResumedLearner back, double nowSeconds) {
    LearnerLoss lost = missing.get(back.learner());
    if (lost == null || back.incarnation() <= lost.incarnation()) {
      return Optional.empty();
    }
    missing.remove(back.learner());
    boolean isWhole =
        lost.isHandedOver()
            && back.origin() == ModelOrigin.CHECKPOINT
            && back.updates() >= lost.updates();
    LearnerReturn whole =
        new LearnerReturn(
            lost, node, isWhole ? back.from(ModelOrigin.HANDED_OVER) : back, nowSeconds);
    boolean isListed = !unlisted.get(back.learner()) && kept.size() < MAX_KEPT;
    unlisted.clear(back.learner());
    if (isListed) {
      kept.add(whole);
    } else {
      notKept++;
    }
    return Optional.of(whole);
  }

  /** Returns the recoveries in time order. */
  List<LearnerReturn> list() {
    return List.copyOf(kept);
  }

  /** Returns the first {@value #MAX_KEPT} unrecovered learners, in the order of their loss. */
  List<LearnerLoss> missing() {
    return missingByListing(true).limit(MAX_KEPT).toList();
  }

  /** Returns the unrecovered learners that {@link #missing} leaves out. */
  UnlistedLosses unlisted() {
    return UnlistedLosses.of(
        Stream.concat(missingByListing(true).skip(MAX_KEPT), missingByListing(false)).toList());
  }

  private Stream<LearnerLoss> missingByListing(boolean isListed) {
    return missing.values().stream().filter(loss -> unlisted.get(loss.learner()) != isListed);
  }

  /** Returns the number of recoveries beyond the listed ones. */
  int notKept() {
    return notKept;
  }
}
