package dev.starling.ops.text;

import dev.starling.measure.NodeOutages;
import dev.starling.summary.NodeArrival;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.ReturnsSummary;
import dev.starling.summary.RunSummary;
import dev.starling.summary.UnlistedEvents;
import java.util.ArrayList;
import java.util.List;

/** Formats a run's membership events: departures, arrivals, recoveries and outages. Stateless. */
final class MembershipText {
  private MembershipText() {}

  static void add(RunSummary summary, SummaryLines lines) {
    if (summary.departures() != null) {
      summary.departures().forEach(gone -> departure(gone, lines));
    }
    if (summary.arrivals() != null) {
      summary.arrivals().forEach(come -> arrival(come, lines));
    }
    if (summary.returns() != null) {
      returns(summary.returns(), lines);
    }
    if (summary.outages() != null) {
      summary.outages().forEach(each -> outage(each, lines));
    }
    if (summary.unlisted() != null) {
      unlisted(summary.unlisted(), lines);
    }
  }

  private static void departure(NodeDeparture gone, SummaryLines lines) {
    if (gone.cause().equals("failed")) {
      lines.add("departed", "node %s failed and left the run", gone.node());
      return;
    }
    if (!gone.cause().equals("lost")) {
      lines.add("departed", "node %s %s gracefully", gone.node(), gone.cause());
      return;
    }
    lines.add(
        "departed",
        "node %s was lost: detected after %s s, removed after %s s more (at %s s), its %s %s",
        gone.node(),
        seconds(gone.detectionSeconds()),
        seconds(gone.decisionSeconds()),
        seconds(gone.atSeconds()),
        NumberFormats.learners(gone.learners()),
        recovery(gone.recoverySeconds()));
    lines.add(
        "",
        "%s of them from a checkpoint, %s from pushes of peers",
        NumberFormats.count(gone.fromCheckpoint()),
        NumberFormats.count(gone.fromPush()));
  }

  private static void arrival(NodeArrival come, SummaryLines lines) {
    lines.add(
        "joined",
        "node %s at %s s, started training %s s later; %s moved there%s",
        come.node(),
        seconds(come.atSeconds()),
        seconds(come.beginSeconds()),
        NumberFormats.learners(come.learners()),
        come.learners() == 0 ? "" : " within " + seconds(come.takeoverSeconds()) + " s");
  }

  private static void outage(NodeOutages each, SummaryLines lines) {
    lines.add(
        "outages",
        "node %s: %s of its media driver, %s s in all",
        each.node(),
        NumberFormats.count(each.count()),
        seconds(each.seconds()));
  }

  private static void unlisted(UnlistedEvents more, SummaryLines lines) {
    lines.add(
        "not listed",
        "%s departures, %s arrivals, outages of %s nodes",
        NumberFormats.count(more.departures()),
        NumberFormats.count(more.arrivals()),
        NumberFormats.count(more.outages()));
  }

  private static String recovery(double seconds) {
    return Double.isNaN(seconds)
        ? "have not all recovered"
        : "recovered " + seconds(seconds) + " s later";
  }

  private static void returns(ReturnsSummary returns, SummaryLines lines) {
    if (returns.live() == 0) {
      lines.add(
          "returned",
          "none of %s that were lost or migrated",
          NumberFormats.learners(returns.missing()));
      return;
    }
    lines.add(
        "returned",
        "%s of lost or migrated learners, within %s s each (%s)%s",
        NumberFormats.count(returns.live()) + (returns.live() == 1 ? " return" : " returns"),
        seconds(returns.slowestSeconds()),
        origins(returns),
        returns.missing() == 0
            ? ""
            : "; " + NumberFormats.count(returns.missing()) + " not recovered");
    if (returns.worstAccuracyChange() != null) {
      double points = 100 * returns.worstAccuracyChange();
      lines.add(
          "",
          "accuracy on return was %s the last value before",
          points < 0
              ? "at worst " + NumberFormats.fixed(-points, 1) + " points below"
              : "at least " + NumberFormats.fixed(points, 1) + " points above");
    }
  }

  private static String origins(ReturnsSummary returns) {
    List<String> origins = new ArrayList<>();
    addOrigin(returns.fromCheckpoint(), "from a checkpoint", origins);
    addOrigin(returns.handedOver(), "by handover", origins);
    addOrigin(returns.fromPush(), "from a peer's push", origins);
    addOrigin(returns.fresh(), "fresh", origins);
    return String.join(", ", origins);
  }

  private static void addOrigin(long count, String what, List<String> origins) {
    if (count > 0) {
      origins.add(NumberFormats.count(count) + " " + what);
    }
  }

  private static String seconds(Double known) {
    return NumberFormats.fixed(known == null ? Double.NaN : known, 1);
  }
}
