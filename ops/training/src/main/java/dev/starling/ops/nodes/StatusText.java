package dev.starling.ops.nodes;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.data.text.TextCell;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.ops.text.Symptoms;
import dev.starling.ops.text.TransportText;
import dev.starling.summary.LaggingLearner;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Formats a cluster's status as text. */
public final class StatusText {
  private static final String ROW = "%-22s %-11s %6s %9s %11s %11s %9s%n";

  private StatusText() {}

  /** Formats the status, and names the cluster by these options in a suggested command. */
  public static String of(ClusterStatus status, String clusterOptions) {
    StringBuilder text = new StringBuilder();
    text.append(
        String.format(
            Locale.ROOT,
            ROW,
            "node",
            "state",
            "lanes",
            "learners",
            "updates/s",
            "pushes/s",
            "dropped"));
    status.nodes().forEach(node -> text.append(row(node)));
    text.append(System.lineSeparator());
    if (!status.isOfCoordinator()) {
      return text.append("the run coordinator does not respond; this is how node ")
          .append(status.seenBy())
          .append(" sees the cluster. An active run is not affected")
          .append(System.lineSeparator())
          .toString();
    }
    text.append(waiting(status, clusterOptions));
    if (status.runId().isEmpty()) {
      return text.append("no run is active").append(System.lineSeparator()).toString();
    }
    text.append("run         ").append(status.runId()).append(": ");
    text.append(NumberFormats.learners(status.learners())).append(", ");
    text.append(status.phase().toLowerCase(Locale.ROOT)).append(System.lineSeparator());
    status
        .progress()
        .forEach(
            progress ->
                lines(progress, status)
                    .forEach(line -> text.append(line).append(System.lineSeparator())));
    text.append(TransportText.of(status.transport()));
    status.departures().forEach(gone -> text.append(line(gone)).append(System.lineSeparator()));
    status
        .outages()
        .forEach(
            each -> text.append("outages     ").append(each.text()).append(System.lineSeparator()));
    return text.toString();
  }

  private static String waiting(ClusterStatus status, String clusterOptions) {
    StringBuilder text = new StringBuilder();
    for (ClusterStatus.WaitingRun run : status.waiting()) {
      text.append(
          "waiting     results of run %s: trained for %s, stop reason: %s%n"
              .formatted(run.runId(), NumberFormats.clock(run.seconds()), run.end().label()));
    }
    return text.isEmpty()
        ? ""
        : ("%s            fetch them with: starling train --resume RUN_DIR %s%n"
                + "            RUN_DIR is the run's directory on the machine that submitted it%n")
            .formatted(text, clusterOptions);
  }

  private static String row(NodeStatus node) {
    String state = state(node);
    if (node.report().isEmpty()) {
      int lanes = node.capacity().lanes();
      return String.format(
          Locale.ROOT,
          ROW,
          node.name(),
          state,
          lanes == 0 ? "" : Integer.toString(lanes),
          "",
          "",
          "",
          "");
    }
    NodeReport report = node.report().get(0);
    double seconds = report.elapsedSeconds();
    return String.format(
        Locale.ROOT,
        ROW,
        node.name(),
        state,
        report.lanes(),
        NumberFormats.count(report.learners()),
        NumberFormats.compact(report.totals().get(LearnerCounter.UPDATES) / seconds),
        NumberFormats.compact(report.totals().get(LearnerCounter.PUSHES_MIXED) / seconds),
        NumberFormats.count(report.totals().droppedFrames()));
  }

  /** Returns a short label for the node's state. */
  public static String state(NodeStatus node) {
    if (!node.isReachable()) {
      return "unreachable";
    }
    if (!node.answers()) {
      return "silent " + NumberFormats.fixed(node.silentSeconds(), 0) + " s";
    }
    return node.state().isEmpty() ? "ready" : node.state().toLowerCase(Locale.ROOT);
  }

  private static String live(ClusterStatus status) {
    int unheard = status.learnersUnheard();
    String live = "%,d learners live".formatted(status.learnersLive());
    return unheard == 0 ? live : live + ", %,d on unreachable nodes".formatted(unheard);
  }

  private static List<String> lines(RunProgress now, ClusterStatus status) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "            %s, %s, %,d updates by the slowest"
            .formatted(NumberFormats.clock(now.elapsedSeconds()), live(status), now.updatesMin()));
    if (Double.isNaN(now.accuracyMedian()) && Double.isFinite(now.lossMedian())) {
      lines.add(
          "loss        worst %s  median %s  best %s"
              .formatted(
                  NumberFormats.compact(now.lossMax()),
                  NumberFormats.compact(now.lossMedian()),
                  NumberFormats.compact(now.lossMin())));
    } else if (!Double.isNaN(now.accuracyMedian())) {
      lines.add(
          "accuracy    worst %s %%  median %s %%  best %s %%"
              .formatted(
                  NumberFormats.percent(now.accuracyMin()),
                  NumberFormats.percent(now.accuracyMedian()),
                  NumberFormats.percent(now.accuracyMax())));
    }
    String required =
        Double.isNaN(now.gossipRateRequired())
            ? ""
            : " (required " + NumberFormats.compact(now.gossipRateRequired()) + ")";
    if (!Double.isNaN(now.gossipRate())) {
      lines.add(
          "gossip      λ %s pushes/s per learner%s, r %s"
              .formatted(
                  NumberFormats.compact(now.gossipRate()),
                  required,
                  NumberFormats.compact(now.updateRate())));
    }
    if (!Double.isNaN(now.stalenessRecent()) || !Double.isNaN(now.stalenessLaw())) {
      lines.add(
          "staleness   %s updates (predicted %s, target %s)"
              .formatted(
                  NumberFormats.compact(now.stalenessRecent()),
                  NumberFormats.compact(now.stalenessLaw()),
                  NumberFormats.compact(status.stalenessTarget())));
    }
    if (now.slowest().isKnown()) {
      lines.add("slowest     " + last(now.slowest(), status));
    }
    if (now.stalest().isKnown()) {
      lines.add("stalest     " + last(now.stalest(), status));
    }
    now.totals()
        .droppedByReason()
        .forEach(
            (reason, count) ->
                lines.add("dropped     " + reason + " " + NumberFormats.count(count)));
    return lines;
  }

  private static String last(LearnerDiagnosis of, ClusterStatus status) {
    String client =
        status.clientOf(of.learner()).map(name -> " (" + TextCell.plain(name) + ")").orElse("");
    return "learner %d%s: %s".formatted(of.learner(), client, Symptoms.why(LaggingLearner.of(of)));
  }

  private static String line(NodeDeparture gone) {
    return "departed    " + gone.text();
  }
}
