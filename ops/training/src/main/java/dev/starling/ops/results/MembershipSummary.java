package dev.starling.ops.results;

import dev.starling.cluster.churn.LearnerLoss;
import dev.starling.cluster.churn.LearnerReturn;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.churn.NodeArrival;
import dev.starling.cluster.churn.NodeDeparture;
import dev.starling.cluster.lane.ModelOrigin;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.summary.ArrivalSummary;
import dev.starling.summary.DepartureSummary;
import dev.starling.summary.Finite;
import dev.starling.summary.OutageSummary;
import dev.starling.summary.ReturnedLearner;
import dev.starling.summary.ReturnsSummary;
import dev.starling.summary.UnlistedEvents;
import java.util.List;

/** Turns who came and went in a run into the entries of its summary. Stateless. */
final class MembershipSummary {
  private MembershipSummary() {}

  /** Null when no node has gone. */
  static List<DepartureSummary> departures(MembershipEvents membershipEvents) {
    return membershipEvents.departures().isEmpty()
        ? null
        : membershipEvents.departures().stream().map(MembershipSummary::departure).toList();
  }

  private static DepartureSummary departure(NodeDeparture gone) {
    return new DepartureSummary(
        gone.node(),
        gone.cause(),
        Finite.orNull(gone.atSeconds()),
        Finite.orNull(gone.detectionSeconds()),
        Finite.orNull(gone.decisionSeconds()),
        Finite.orNull(gone.recoverySeconds()),
        gone.learners(),
        gone.fromCheckpoint(),
        gone.fromPush());
  }

  /** Null when no node has come. */
  static List<ArrivalSummary> arrivals(MembershipEvents membershipEvents) {
    return membershipEvents.arrivals().isEmpty()
        ? null
        : membershipEvents.arrivals().stream().map(MembershipSummary::arrival).toList();
  }

  private static ArrivalSummary arrival(NodeArrival come) {
    return new ArrivalSummary(
        come.node(),
        come.atSeconds(),
        come.beginSeconds() - come.atSeconds(),
        come.learners(),
        come.lastSeconds() - come.beginSeconds());
  }

  /** Null when no learner was lost or has moved. */
  static ReturnsSummary returns(MembershipEvents membershipEvents) {
    return ReturnsSummary.of(
        membershipEvents.returns().stream().map(MembershipSummary::returned).toList(),
        membershipEvents.notKept(),
        membershipEvents.missingCount());
  }

  /** Null when every node had its media driver all the time. */
  static List<OutageSummary> outages(MembershipEvents membershipEvents) {
    return membershipEvents.outages().isEmpty()
        ? null
        : membershipEvents.outages().stream()
            .map(each -> new OutageSummary(each.node(), each.count(), each.seconds()))
            .toList();
  }

  /** Null when all that came, went and was cut off is listed. */
  static UnlistedEvents unlisted(MembershipEvents membershipEvents) {
    return UnlistedEvents.of(
        membershipEvents.departuresNotKept(),
        membershipEvents.arrivalsNotKept(),
        membershipEvents.outagesNotKept());
  }

  private static ReturnedLearner returned(LearnerReturn whole) {
    LearnerLoss lost = whole.lost();
    ResumedLearner back = whole.back();
    return new ReturnedLearner(
        lost.learner(),
        lost.isHandedOver() ? "moved" : "lost",
        lost.node(),
        whole.node(),
        lost.atSeconds(),
        whole.atSeconds() - lost.atSeconds(),
        lost.incarnation(),
        lost.updates(),
        back.incarnation(),
        back.updates(),
        word(back.origin()),
        back.giver() == ResumedLearner.NOBODY ? null : (Integer) back.giver(),
        lost.accuracy(),
        lost.atSeconds() - lost.scoredSeconds(),
        back.accuracy());
  }

  private static String word(ModelOrigin origin) {
    return switch (origin) {
      case CHECKPOINT -> "checkpoint";
      case HANDED_OVER -> "handed-over";
      case PUSH -> "push";
      case FRESH -> "fresh";
    };
  }
}
