package dev.starling.cluster.churn;

import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.membership.Membership;
import dev.starling.summary.NodeDeparture;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;

/**
 * Keeps the record of the nodes that a run has lost, and of how their learners came back. Times are
 * seconds of run time. Used by one thread.
 */
public final class DepartureLog {
  /** Longer records would not fit a message; the oldest stay. */
  static final int MAX_KEPT = 100;

  private final List<Gone> all = new ArrayList<>();
  private int notKept;

  /**
   * @param before what the coordinator before this one has recorded
   */
  DepartureLog(MembershipEvents before) {
    before.departures().forEach(gone -> all.add(new Gone(gone, learnersOf(gone, before))));
    notKept = before.departuresNotKept();
  }

  /** Learners that one of the departures before is not yet made up for; none if not all listed. */
  private static BitSet learnersOf(NodeDeparture gone, MembershipEvents before) {
    BitSet missing = new BitSet();
    before.missing().stream()
        .filter(loss -> !loss.isHandedOver() && loss.node().equals(gone.node()))
        .filter(loss -> Double.compare(loss.atSeconds(), gone.atSeconds()) == 0)
        .forEach(loss -> missing.set(loss.learner()));
    return missing.cardinality() == gone.learners() - gone.live() ? missing : new BitSet();
  }

  /**
   * A node has gone.
   *
   * @param absence as the coordinator's node has it
   * @param runSeconds run time of a moment of the node's clock; NaN of {@link Membership#NEVER}
   * @param decidedSeconds when its learners were given up; NaN when nobody here saw it
   * @param homeless its learners
   * @return as it stands in the record; empty when that is full
   */
  Optional<NodeDeparture> add(
      String node,
      Membership.Absence absence,
      LongToDoubleFunction runSeconds,
      double decidedSeconds,
      BitSet homeless) {
    if (all.size() == MAX_KEPT) {
      notKept++;
      return Optional.empty();
    }
    double lastWordSeconds = runSeconds.applyAsDouble(absence.heardNs());
    double unreachableSeconds = runSeconds.applyAsDouble(absence.unreachableNs());
    NodeDeparture gone =
        new NodeDeparture(
            node,
            absence.cause(),
            decidedSeconds,
            Math.max(0, unreachableSeconds - lastWordSeconds),
            decidedSeconds - unreachableSeconds,
            Double.NaN,
            homeless.cardinality(),
            0,
            0,
            0);
    all.add(new Gone(gone, (BitSet) homeless.clone()));
    return Optional.of(gone);
  }

  /**
   * A learner is live again: it has a model and goes on with it.
   *
   * @return the departures that are made up for with it
   */
  List<NodeDeparture> onLive(int learner, ModelOrigin origin, double nowSeconds) {
    return all.stream()
        .filter(gone -> gone.takeBack(learner, origin, nowSeconds))
        .map(gone -> gone.departure)
        .toList();
  }

  /** Departures beyond the {@value #MAX_KEPT} that are kept. */
  int notKept() {
    return notKept;
  }

  public List<NodeDeparture> list() {
    return all.stream().map(gone -> gone.departure).toList();
  }

  /** One departure, and which of its learners are still missing. */
  private static final class Gone {
    private NodeDeparture departure;
    private final BitSet missing;

    Gone(NodeDeparture departure, BitSet missing) {
      this.departure = departure;
      this.missing = missing;
    }

    /** Returns whether this learner was the last that was missing. */
    boolean takeBack(int learner, ModelOrigin origin, double nowSeconds) {
      if (!missing.get(learner)) {
        return false;
      }
      missing.clear(learner);
      departure =
          new NodeDeparture(
              departure.node(),
              departure.cause(),
              departure.atSeconds(),
              departure.detectionSeconds(),
              departure.decisionSeconds(),
              missing.isEmpty() ? Math.max(0, nowSeconds - departure.atSeconds()) : Double.NaN,
              departure.learners(),
              departure.live() + 1,
              departure.fromCheckpoint() + (origin == ModelOrigin.CHECKPOINT ? 1 : 0),
              departure.fromPush() + (origin == ModelOrigin.PUSH ? 1 : 0));
      return missing.isEmpty();
    }
  }
}
