package dev.starling.cluster.churn;

import dev.starling.actor.ControlMessage;
import dev.starling.measure.NodeOutages;
import dev.starling.summary.NodeArrival;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.ReturnsSummary;
import dev.starling.summary.TransportSummary;
import java.util.List;

/**
 * An immutable snapshot of a {@link MembershipLog}. All lists are bounded, so that it fits into a
 * message.
 *
 * @param departures nodes that left
 * @param arrivals nodes that joined
 * @param returns recoveries of lost or migrated learners, in time order
 * @param missing lost or migrated learners that have not recovered
 * @param unlisted further unrecovered learners
 * @param outages nodes whose media driver had outages
 * @param transport the links between the nodes
 * @param departuresNotKept departures beyond the listed ones
 * @param arrivalsNotKept arrivals beyond the listed ones
 * @param outagesNotKept nodes with outages beyond the listed ones
 * @param notKept recoveries beyond the listed ones
 */
public record MembershipEvents(
    List<NodeDeparture> departures,
    List<NodeArrival> arrivals,
    List<LearnerReturn> returns,
    List<LearnerLoss> missing,
    UnlistedLosses unlisted,
    List<NodeOutages> outages,
    TransportSummary transport,
    int departuresNotKept,
    int arrivalsNotKept,
    int outagesNotKept,
    int notKept)
    implements ControlMessage {
  public static final MembershipEvents NONE =
      new MembershipEvents(
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          UnlistedLosses.NONE,
          List.of(),
          TransportSummary.NONE,
          0,
          0,
          0,
          0);

  public MembershipEvents {
    departures = List.copyOf(departures);
    arrivals = List.copyOf(arrivals);
    returns = List.copyOf(returns);
    missing = List.copyOf(missing);
    outages = List.copyOf(outages);
  }

  /** Returns the summary's section {@code returns}; null if no learner was lost or has moved. */
  public ReturnsSummary returnsSummary() {
    return ReturnsSummary.of(
        returns.stream().map(LearnerReturn::summary).toList(), notKept, missingCount());
  }

  /** Returns the number of unrecovered learners, listed or not. */
  public int missingCount() {
    return missing.size() + unlisted.count();
  }
}
