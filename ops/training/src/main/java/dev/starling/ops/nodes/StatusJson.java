package dev.starling.ops.nodes;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.ops.text.Symptoms;
import dev.starling.summary.LaggingLearner;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.SummaryJson;
import dev.starling.summary.TransportSummary;
import java.util.Locale;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Formats a cluster's status as JSON, omitting unknown values. Stateless. */
public final class StatusJson {
  private StatusJson() {}

  /** Returns one newline-terminated line. */
  public static String of(ClusterStatus status) {
    ObjectNode root = JsonNodeFactory.instance.objectNode();
    ArrayNode nodes = root.putArray("nodes");
    status.nodes().forEach(node -> add(nodes.addObject(), node));
    if (!status.runId().isEmpty()) {
      addRun(root.putObject("run"), status);
    }
    if (!status.waiting().isEmpty()) {
      ArrayNode waiting = root.putArray("waiting");
      status
          .waiting()
          .forEach(run ->
              waiting
                  .addObject()
                  .put("id", run.runId())
                  .put("owner", run.owner())
                  .put("seconds", run.seconds())
                  .put("exit", run.exit()));
    }
    status
        .behind()
        .forEach(run ->
            root.withArray("queue")
                .addObject()
                .put("id", run.part().runId())
                .put("owner", run.owner()));
    ArrayNode departures = root.putArray("departures");
    status.departures().stream().map(NodeDeparture::text).forEach(departures::add);
    TransportSummary transport = status.transport();
    if (!transport.links().isEmpty()) {
      root.set("transport", SummaryJson.tree(transport));
    }
    if (!status.isOfCoordinator()) {
      root.put("seenBy", status.seenBy());
    }
    return root + "\n";
  }

  private static void add(ObjectNode json, NodeStatus node) {
    json.put("name", node.name())
        .put("address", node.address())
        .put("state", StatusText.state(node));
    node.slowCall().forEach(call -> json.put("blockedBy", call.text()));
    if (node.capacity().lanes() > 0) {
      json.put("lanes", node.capacity().lanes());
    }
    for (NodeReport report : node.report()) {
      json.put("lanes", report.lanes())
          .put("learners", report.learners())
          .put("updates", report.totals().get(LearnerCounter.UPDATES))
          .put("pushesMixed", report.totals().get(LearnerCounter.PUSHES_MIXED))
          .put("framesDropped", report.totals().droppedFrames());
    }
  }

  private static void addRun(ObjectNode json, ClusterStatus status) {
    json.put("id", status.runId())
        .put("phase", status.phase().toLowerCase(Locale.ROOT))
        .put("learners", status.learners())
        .put("learnersLive", status.learnersLive());
    status
        .queued(status.runId())
        .map(QueuedRun::owner)
        .filter(owner -> !owner.isEmpty())
        .ifPresent(owner -> json.put("owner", owner));
    put(json, "stalenessTarget", status.stalenessTarget());
    for (RunProgress now : status.progress()) {
      put(json, "seconds", now.elapsedSeconds());
      json.put("updates", now.updatesMin());
      putSpread(json, "accuracy", now.accuracyMin(), now.accuracyMedian(), now.accuracyMax());
      putSpread(json, "loss", now.lossMin(), now.lossMedian(), now.lossMax());
      put(json, "staleness", now.stalenessRecent());
      put(json, "stalenessLaw", now.stalenessLaw());
      put(json, "gossipRate", now.gossipRate());
      putLast(json, "slowest", now.slowest(), status);
      putLast(json, "stalest", now.stalest(), status);
    }
  }

  private static void putSpread(
      ObjectNode json, String key, double min, double median, double max) {
    if (Double.isFinite(median)) {
      ObjectNode spread = json.putObject(key);
      put(spread, "min", min);
      put(spread, "median", median);
      put(spread, "max", max);
    }
  }

  private static void putLast(
      ObjectNode json, String key, LearnerDiagnosis found, ClusterStatus status) {
    if (found.isKnown()) {
      ObjectNode learner =
          json.putObject(key)
              .put("learner", found.learner())
              .put("why", Symptoms.why(LaggingLearner.of(found)));
      status.clientOf(found.learner()).ifPresent(client -> learner.put("site", client));
    }
  }

  private static void put(ObjectNode json, String key, double value) {
    if (Double.isFinite(value)) {
      json.put(key, value);
    }
  }
}
