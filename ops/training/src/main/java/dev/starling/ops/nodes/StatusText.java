package dev.starling.ops.nodes;

import static dev.starling.ops.text.FactList.clause;
import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.data.text.TextCell;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.ops.text.FactList;
import dev.starling.ops.text.FactTable;
import dev.starling.ops.text.Symptoms;
import dev.starling.ops.text.TransportText;
import dev.starling.summary.LaggingLearner;
import dev.starling.summary.NumberFormats;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Formats a cluster's status as text. */
public final class StatusText {
  private StatusText() {}

  /** Formats the status, and names the cluster by these options in a suggested command. */
  public static String of(ClusterStatus status, String clusterOptions) {
    String nodes = nodes(status.nodes()).text() + "\n";
    if (!status.isOfCoordinator()) {
      return nodes
          + "the run coordinator does not respond; this is how node %s sees the cluster. An active run is not affected\n"
              .formatted(status.seenBy());
    }
    FactList facts = new FactList();
    for (ClusterStatus.WaitingRun run : status.waiting()) {
      facts.topic("waiting");
      facts.add(
          "results of run %s of %s: trained for %s, stop reason: %s",
          run.runId(), run.owner(), NumberFormats.clock(run.seconds()), run.exit());
    }
    if (!status.waiting().isEmpty()) {
      facts.add("fetch them with: starling fetch RUN_ID %s", clusterOptions);
    }
    if (status.runId().isEmpty()) {
      return nodes + facts.text() + "no run is active\n";
    }
    facts.topic("run");
    facts.add(
        "%s: %s, %s",
        status.runId(),
        NumberFormats.learners(status.learners()),
        status.phase().toLowerCase(Locale.ROOT));
    status
        .queued(status.runId())
        .map(QueuedRun::owner)
        .filter(owner -> !owner.isEmpty())
        .ifPresent(owner -> facts.add("submitted by %s", owner));
    for (NodeStatus node : status.nodes()) {
      node.slowCall()
          .forEach(call -> facts.put("blocked", "node " + node.name() + ": " + call.text()));
    }
    status.progress().forEach(now -> addProgress(now, status, facts));
    TransportText.add(status.transport(), facts);
    status.departures().forEach(gone -> facts.put("departed", gone.text()));
    status.outages().forEach(outages -> facts.put("outages", outages.text()));
    for (int place = 1; place <= status.behind().size(); place++) {
      QueuedRun run = status.behind().get(place - 1);
      facts.put("queued", place + ": run " + run.part().runId() + " of " + run.owner());
    }
    return nodes + facts.text();
  }

  private static FactTable<NodeStatus> nodes(List<NodeStatus> nodes) {
    return new FactTable<>(nodes)
        .words("node", NodeStatus::name)
        .words("state", StatusText::state)
        .figures("lanes", StatusText::lanes)
        .figures("learners", reported(report -> count(report.learners())))
        .figures("updates/s", rate(LearnerCounter.UPDATES))
        .figures("pushes/s", rate(LearnerCounter.PUSHES_MIXED))
        .figures("dropped", reported(report -> count(report.totals().droppedFrames())));
  }

  private static String lanes(NodeStatus node) {
    int lanes = node.report().isEmpty() ? node.capacity().lanes() : node.report().get(0).lanes();
    return lanes == 0 ? "" : count(lanes);
  }

  private static Function<NodeStatus, String> rate(LearnerCounter counter) {
    return reported(report -> compact(report.totals().get(counter) / report.elapsedSeconds()));
  }

  /** Leaves the cell empty for a node that takes part in no run. */
  private static Function<NodeStatus, String> reported(Function<NodeReport, String> figure) {
    return node -> node.report().isEmpty() ? "" : figure.apply(node.report().get(0));
  }

  /** Returns a short label for the node's state. */
  public static String state(NodeStatus node) {
    if (!node.isReachable()) {
      return "unreachable";
    }
    if (!node.answers()) {
      return "silent " + NumberFormats.fixed(node.silentSeconds(), 0) + " s";
    }
    if (!node.slowCall().isEmpty()) {
      return "blocked " + NumberFormats.fixed(node.slowCall().getFirst().seconds(), 0) + " s";
    }
    return node.state().isEmpty() ? "ready" : node.state().toLowerCase(Locale.ROOT);
  }

  private static void addProgress(RunProgress now, ClusterStatus status, FactList facts) {
    int unheard = status.learnersUnheard();
    facts.add(
        "%s, %,d learners live%s, %,d updates by the slowest",
        NumberFormats.clock(now.elapsedSeconds()),
        status.learnersLive(),
        unheard == 0 ? "" : ", " + count(unheard) + " on unreachable nodes",
        now.updatesMin());
    if (!Double.isNaN(now.accuracyMedian())) {
      facts.topic("accuracy");
      facts.add(
          "worst %s  median %s  best %s",
          share(now.accuracyMin()), share(now.accuracyMedian()), share(now.accuracyMax()));
    } else if (Double.isFinite(now.lossMedian())) {
      facts.topic("loss");
      facts.add(
          "worst %s  median %s  best %s",
          compact(now.lossMax()), compact(now.lossMedian()), compact(now.lossMin()));
    }
    if (!Double.isNaN(now.gossipRate())) {
      String required = clause(" (required %s)", now.gossipRateRequired());
      facts.topic("gossip");
      facts.add(
          "λ %s pushes/s per learner%s, r %s",
          compact(now.gossipRate()), required, compact(now.updateRate()));
    }
    if (!Double.isNaN(now.stalenessRecent()) || !Double.isNaN(now.stalenessLaw())) {
      String target = compact(status.stalenessTarget());
      facts.topic("staleness");
      facts.add(
          "%s updates (predicted %s, target %s)",
          compact(now.stalenessRecent()), compact(now.stalenessLaw()), target);
    }
    if (now.slowest().isKnown()) {
      facts.put("slowest", straggler(now.slowest(), status));
    }
    if (now.stalest().isKnown()) {
      facts.put("stalest", straggler(now.stalest(), status));
    }
    now.totals().droppedByReason().forEach((why, n) -> facts.put("dropped", why + " " + count(n)));
  }

  private static String straggler(LearnerDiagnosis of, ClusterStatus status) {
    String client =
        status.clientOf(of.learner()).map(name -> " (" + TextCell.plain(name) + ")").orElse("");
    return "learner %d%s: %s".formatted(of.learner(), client, Symptoms.why(LaggingLearner.of(of)));
  }
}
