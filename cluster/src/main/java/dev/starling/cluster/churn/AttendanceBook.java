package dev.starling.cluster.churn;

import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.membership.Membership;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;

/** The record of who came and went in a run. Used by one thread. */
public final class AttendanceBook {
  private final DepartureBook departures;
  private final ArrivalBook arrivals;
  private final ReturnBook returns;
  private final OutageBook outages;

  /**
   * @param before what the keeper before this one has recorded
   */
  public AttendanceBook(Attendance before) {
    departures = new DepartureBook(before);
    arrivals = new ArrivalBook(before);
    returns = new ReturnBook(before);
    outages = new OutageBook(before);
  }

  /** To be read; {@link #addDeparture} writes. */
  public DepartureBook departures() {
    return departures;
  }

  public ArrivalBook arrivals() {
    return arrivals;
  }

  /** See {@link DepartureBook#add}. */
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

  public ReturnBook returns() {
    return returns;
  }

  public OutageBook outages() {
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
   * A learner has its seat again, and goes on there when the plan of its run has it.
   *
   * @return the departures that are made up for with it
   */
  public List<NodeDeparture> onSeated(int learner, double nowSeconds) {
    return departures.onLive(learner, ModelOrigin.FRESH, nowSeconds);
  }

  /** All of it. */
  public Attendance list() {
    return new Attendance(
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
