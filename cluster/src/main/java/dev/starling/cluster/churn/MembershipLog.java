package dev.starling.cluster.churn;

import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.membership.Membership;
import dev.starling.summary.NodeDeparture;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;

/**
 * Logs the membership events of a run: departures, arrivals, recoveries, outages and links. Used by
 * one thread.
 */
public final class MembershipLog {
  private final DepartureLog departures;
  private final ArrivalLog arrivals;
  private final ReturnLog returns;
  private final OutageLog outages;
  private final NodeLinkLog links;

  /** Continues the log of the previous coordinator. */
  public MembershipLog(MembershipEvents before) {
    departures = new DepartureLog(before);
    arrivals = new ArrivalLog(before);
    returns = new ReturnLog(before);
    outages = new OutageLog(before);
    links = new NodeLinkLog(before);
  }

  /** Returns the departures for reading; add to them through {@link #addDeparture}. */
  public DepartureLog departures() {
    return departures;
  }

  public ArrivalLog arrivals() {
    return arrivals;
  }

  /** See {@link DepartureLog#add}. */
  public Optional<NodeDeparture> addDeparture(
      String node,
      Membership.Absence absence,
      LongToDoubleFunction runSeconds,
      double decidedSeconds,
      BitSet displaced) {
    arrivals.onDeparture();
    outages.onDeparture(node);
    links.onDeparture(node);
    return departures.add(node, absence, runSeconds, decidedSeconds, displaced);
  }

  public ReturnLog returns() {
    return returns;
  }

  public OutageLog outages() {
    return outages;
  }

  public NodeLinkLog links() {
    return links;
  }

  /**
   * Logs that a learner has resumed on {@code node}.
   *
   * @return the departures whose recovery this completes
   */
  public List<NodeDeparture> onResumed(String node, ResumedLearner back, double nowSeconds) {
    Optional<LearnerReturn> recovery = returns.onResumed(node, back, nowSeconds);
    recovery
        .filter(each -> each.lost().isHandedOver())
        .ifPresent(moved -> arrivals.onMoved(node, nowSeconds));
    return recovery
        .map(each -> departures.onLive(back.learner(), each.back().origin(), nowSeconds))
        .orElse(List.of());
  }

  /**
   * Logs that a learner has a slot again, and will start when the churn plan says so.
   *
   * @return the departures whose recovery this completes
   */
  public List<NodeDeparture> onPlaced(int learner, double nowSeconds) {
    return departures.onLive(learner, ModelOrigin.FRESH, nowSeconds);
  }

  /** Returns a snapshot of all events. */
  public MembershipEvents list() {
    return new MembershipEvents(
        departures.list(),
        arrivals.list(),
        returns.list(),
        returns.missing(),
        returns.unlisted(),
        outages.list(),
        links.summary(),
        departures.notKept(),
        arrivals.notKept(),
        outages.notKept(),
        returns.notKept());
  }
}
