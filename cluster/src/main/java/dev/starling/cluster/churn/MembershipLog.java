package dev.starling.cluster.churn;

import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.membership.Membership;
import dev.starling.summary.NodeDeparture;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;

/** The record of who came and went in a run. Used by one thread. */
public final class MembershipLog {
  private final DepartureLog departures;
  private final ArrivalLog arrivals;
  private final ReturnLog returns;
  private final OutageLog outages;

  /**
   * @param before what the coordinator before this one has recorded
   */
  public MembershipLog(MembershipEvents before) {
    departures = new DepartureLog(before);
    arrivals = new ArrivalLog(before);
    returns = new ReturnLog(before);
    outages = new OutageLog(before);
  }

  /** To be read; {@link #addDeparture} writes. */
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
      BitSet homeless) {
    arrivals.onDeparture();
    outages.onDeparture(node);
    return departures.add(node, absence, runSeconds, decidedSeconds, homeless);
  }

  public ReturnLog returns() {
    return returns;
  }

  public OutageLog outages() {
    return outages;
  }

  /**
   * A node says that a learner goes on there.
   *
   * @return the departures that are made up for with it
   */
  public List<NodeDeparture> onResumed(String node, ResumedLearner back, double nowSeconds) {
    Optional<LearnerReturn> news = returns.onResumed(node, back, nowSeconds);
    news.filter(each -> each.lost().isHandedOver())
        .ifPresent(moved -> arrivals.onMoved(node, nowSeconds));
    return news.map(each -> departures.onLive(back.learner(), each.back().origin(), nowSeconds))
        .orElse(List.of());
  }

  /**
   * A learner has its slot again, and goes on there when the plan of its run has it.
   *
   * @return the departures that are made up for with it
   */
  public List<NodeDeparture> onPlaced(int learner, double nowSeconds) {
    return departures.onLive(learner, ModelOrigin.FRESH, nowSeconds);
  }

  /** All of it. */
  public MembershipEvents list() {
    return new MembershipEvents(
        departures.list(),
        arrivals.list(),
        returns.list(),
        returns.missing(),
        returns.unlisted(),
        outages.list(),
        departures.notKept(),
        arrivals.notKept(),
        outages.notKept(),
        returns.notKept());
  }
}
