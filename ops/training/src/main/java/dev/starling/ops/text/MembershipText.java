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
import java.util.stream.Stream;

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

  /**
   * Returns the number of nodes that took part. A node that restarted under its name counts once.
   */
  static String nodes(RunSummary summary) {
    List<NodeArrival> arrivals = summary.arrivals() == null ? List.of() : summary.arrivals();
    int atEnd = summary.run().nodes();
    long gone =
        Stream.ofNullable(summary.departures())
            .flatMap(List::stream)
            .filter(departure -> arrivals.stream().noneMatch(come -> isReturn(come, departure)))
            .map(NodeDeparture::node)
            .distinct()
            .count();
    if (summary.unlisted() != null && summary.unlisted().departures() > 0) {
      // The lists are incomplete, so the total is unknown.
      return "changing nodes (" + atEnd + " at the end)";
    }
    if (gone == 0) {
      return atEnd + (atEnd == 1 ? " node" : " nodes");
    }
    return (atEnd + gone) + " nodes (" + atEnd + " at the end)";
  }

  private static boolean isReturn(NodeArrival come, NodeDeparture gone) {
    return come.node().equals(gone.node())
        && (Double.isNaN(gone.atSeconds())
            || come.atSeconds() + come.beginSeconds() >= gone.atSeconds());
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
        "node %s was lost: detected after %s s, removed after %s s more (at %s s), %s",
        gone.node(),
        seconds(gone.detectionSeconds()),
        seconds(gone.decisionSeconds()),
        seconds(gone.atSeconds()),
        recovery(gone));
    if (gone.fromCheckpoint() + gone.fromPush() > 0) {
      lines.add(
          "",
          "%s recovered from a checkpoint, %s from pushes of peers",
          NumberFormats.count(gone.fromCheckpoint()),
          NumberFormats.count(gone.fromPush()));
    }
  }

  private static void arrival(NodeArrival come, SummaryLines lines) {
    lines.add(
        "joined",
        "node %s at %s s, started training %s s later%s",
        come.node(),
        seconds(come.atSeconds()),
        seconds(come.beginSeconds()),
        // Moves after the next departure are not counted, so 0 does not mean that none came.
        come.learners() == 0
            ? ""
            : "; %s moved there within %s s"
                .formatted(
                    NumberFormats.learners(come.learners()), seconds(come.takeoverSeconds())));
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

  private static String recovery(NodeDeparture gone) {
    if (gone.learners() == 0) {
      return "it had no learners";
    }
    String learners = "its " + NumberFormats.learners(gone.learners());
    if (Double.isNaN(gone.recoverySeconds())) {
      return learners + (gone.learners() == 1 ? " did not recover" : " did not all recover");
    }
    return learners + " recovered " + seconds(gone.recoverySeconds()) + " s later";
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
      long lostTenths = Math.round(-1000 * returns.worstAccuracyChange());
      if (lostTenths > 0) {
        lines.add(
            "",
            "a learner returned with up to %s points less accuracy than at its previous evaluation",
            NumberFormats.fixed(lostTenths / 10.0, 1));
      } else {
        lines.add("", "no learner returned with less accuracy than at its previous evaluation");
      }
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
