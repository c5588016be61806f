package dev.starling.ops.text;

import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;

import dev.starling.measure.NodeOutages;
import dev.starling.summary.NodeArrival;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.ReturnsSummary;
import dev.starling.summary.RunSummary;
import dev.starling.summary.UnlistedEvents;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Words a run's membership events: departures, arrivals, recoveries and outages. Stateless. */
public final class MembershipText {
  private MembershipText() {}

  /** Appends the events; nothing if there were none. */
  public static void add(RunSummary summary, FactList facts) {
    each(summary.departures()).forEach(gone -> departure(gone, facts));
    each(summary.arrivals()).forEach(come -> arrival(come, facts));
    if (summary.returns() != null) {
      returns(summary.returns(), facts);
    }
    for (NodeOutages outages : each(summary.outages())) {
      facts.topic("outages");
      facts.add(
          "node %s: %,d of its media driver, %s s in all",
          outages.node(), outages.count(), seconds(outages.seconds()));
    }
    UnlistedEvents more = summary.unlisted();
    if (more != null) {
      facts.topic("not listed");
      facts.add(
          "%,d departures, %,d arrivals, outages of %,d nodes",
          more.departures(), more.arrivals(), more.outages());
    }
  }

  private static <T> List<T> each(List<T> eventsOrNull) {
    return eventsOrNull == null ? List.of() : eventsOrNull;
  }

  /**
   * Returns the number of nodes that took part. A node that restarted under its name counts once.
   */
  static String nodes(RunSummary summary) {
    List<NodeArrival> arrivals = each(summary.arrivals());
    int atEnd = summary.run().nodes();
    long gone =
        each(summary.departures()).stream()
            .filter(departure -> arrivals.stream().noneMatch(come -> isReturn(come, departure)))
            .map(NodeDeparture::node)
            .distinct()
            .count();
    if (summary.unlisted() != null && summary.unlisted().departures() > 0) {
      // The lists are incomplete, so the total is unknown.
      return "changing nodes (" + atEnd + " at the end)";
    }
    if (gone == 0) {
      return NumberFormats.counted(atEnd, "node");
    }
    return (atEnd + gone) + " nodes (" + atEnd + " at the end)";
  }

  private static boolean isReturn(NodeArrival come, NodeDeparture gone) {
    return come.node().equals(gone.node())
        && (Double.isNaN(gone.atSeconds())
            || come.atSeconds() + come.beginSeconds() >= gone.atSeconds());
  }

  private static void departure(NodeDeparture gone, FactList facts) {
    facts.topic("departed");
    switch (gone.cause()) {
      case "failed" ->
          facts.add(
              "%s failed and left the run%s",
              gone.subject(), gone.learners() == 0 ? "" : ": " + recovery(gone));
      case "lost" -> loss(gone, facts);
      default -> facts.add("%s %s gracefully", gone.subject(), gone.cause());
    }
  }

  private static void loss(NodeDeparture gone, FactList facts) {
    facts.add(
        "%s was lost: detected after %s s, removed after %s s more (at %s s), %s",
        gone.subject(),
        seconds(gone.detectionSeconds()),
        seconds(gone.decisionSeconds()),
        seconds(gone.atSeconds()),
        recovery(gone));
    if (gone.fromCheckpoint() + gone.fromPush() > 0) {
      facts.add(
          "%,d recovered from a checkpoint, %,d from pushes of peers",
          gone.fromCheckpoint(), gone.fromPush());
    }
  }

  private static void arrival(NodeArrival come, FactList facts) {
    // Moves after the next departure are not counted, so 0 does not mean that none came.
    String moves =
        come.learners() == 0
            ? ""
            : "; %s moved there within %s s"
                .formatted(
                    NumberFormats.learners(come.learners()), seconds(come.takeoverSeconds()));
    facts.topic("joined");
    facts.add(
        "node %s at %s s, started training %s s later%s",
        come.node(), seconds(come.atSeconds()), seconds(come.beginSeconds()), moves);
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

  private static void returns(ReturnsSummary returns, FactList facts) {
    facts.topic("returned");
    if (returns.live() == 0) {
      facts.add("none of %s that were lost or migrated", NumberFormats.learners(returns.missing()));
      return;
    }
    facts.add(
        "%s of lost or migrated learners, within %s s each (%s)%s",
        NumberFormats.counted(returns.live(), "return"),
        seconds(returns.slowestSeconds()),
        origins(returns),
        returns.missing() == 0 ? "" : "; " + count(returns.missing()) + " not recovered");
    if (returns.worstAccuracyChange() != null) {
      long lostTenths = Math.round(-1000 * returns.worstAccuracyChange());
      facts.add(
          "%s less accuracy than at its previous evaluation",
          lostTenths > 0
              ? "a learner returned with up to " + fixed(lostTenths / 10.0, 1) + " points"
              : "no learner returned with");
    }
  }

  private static String origins(ReturnsSummary returns) {
    Map<String, Number> counts = new LinkedHashMap<>();
    counts.put("from a checkpoint", returns.fromCheckpoint());
    counts.put("by handover", returns.handedOver());
    counts.put("from a peer's push", returns.fromPush());
    counts.put("fresh", returns.fresh());
    return FactList.listed(counts);
  }

  private static String seconds(Double known) {
    return fixed(known, 1);
  }
}
