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
 * Logs the nodes that left a run, and the recovery of their learners. Times are seconds of run
 * time. Used by one thread.
 */
public final class DepartureLog {
  /** A longer log would not fit into a message; the oldest entries are kept. */
  static final int MAX_KEPT = 100;

  private final List<Gone> all = new ArrayList<>();
  private int notKept;

  /** Continues the log of the previous coordinator. */
  DepartureLog(MembershipEvents before) {
    before.departures().forEach(gone -> all.add(new Gone(gone, learnersOf(gone, before))));
    notKept = before.departuresNotKept();
  }

  /**
   * Returns the unrecovered learners of an earlier departure; none unless all of them are listed.
   */
  private static BitSet learnersOf(NodeDeparture gone, MembershipEvents before) {
    BitSet missing = new BitSet();
    before.missing().stream()
        .filter(loss -> !loss.isHandedOver() && loss.node().equals(gone.node()))
        .filter(loss -> Double.compare(loss.atSeconds(), gone.atSeconds()) == 0)
        .forEach(loss -> missing.set(loss.learner()));
    return missing.cardinality() == gone.learners() - gone.live() ? missing : new BitSet();
  }

  /**
   * Logs a departure.
   *
   * @param absence the departure as the coordinator's node observed it
   * @param runSeconds converts that node's clock to run time; NaN for {@link Membership#NEVER}
   * @param decidedSeconds when the node was removed; NaN if this coordinator did not observe it
   * @param displaced the learners that it hosted
   * @return the entry; empty if the log is full
   */
  Optional<NodeDeparture> add(
      String node,
      Membership.Absence absence,
      LongToDoubleFunction runSeconds,
      double decidedSeconds,
      BitSet displaced) {
    if (all.size() == MAX_KEPT) {
      notKept++;
      return Optional.empty();
    }
    double lastHeardSeconds = runSeconds.applyAsDouble(absence.heardNs());
    double unreachableSeconds = runSeconds.applyAsDouble(absence.unreachableNs());
    NodeDeparture gone =
        new NodeDeparture(
            node,
            absence.cause(),
            decidedSeconds,
            Math.max(0, unreachableSeconds - lastHeardSeconds),
            decidedSeconds - unreachableSeconds,
            Double.NaN,
            displaced.cardinality(),
            0,
            0,
            0,
            absence.stoppedBy());
    all.add(new Gone(gone, (BitSet) displaced.clone()));
    return Optional.of(gone);
  }

  /**
   * Logs that a learner has recovered with a model.
   *
   * @return the departures whose recovery this completes
   */
  List<NodeDeparture> onLive(int learner, ModelOrigin origin, double nowSeconds) {
    return all.stream()
        .filter(gone -> gone.clear(learner, origin, nowSeconds))
        .map(gone -> gone.departure)
        .toList();
  }

  /** Returns the number of departures beyond the first {@value #MAX_KEPT}. */
  int notKept() {
    return notKept;
  }

  public List<NodeDeparture> list() {
    return all.stream().map(gone -> gone.departure).toList();
  }

  /** A departure and its unrecovered learners. */
  private static final class Gone {
    private NodeDeparture departure;
    private final BitSet missing;

    Gone(NodeDeparture departure, BitSet missing) {
      this.departure = departure;
      this.missing = missing;
    }

    /** Returns whether this learner was the last that was missing. */
    boolean clear(int learner, ModelOrigin origin, double nowSeconds) {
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
              departure.fromPush() + (origin == ModelOrigin.PUSH ? 1 : 0),
              departure.stoppedBy());
      return missing.isEmpty();
    }
  }
}
