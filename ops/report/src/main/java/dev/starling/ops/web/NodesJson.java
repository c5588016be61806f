package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.NodeReport;
import dev.starling.ops.nodes.StatusText;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes a cluster's nodes as JSON for the live page. Stateless. */
final class NodesJson {
  private NodesJson() {}

  static void write(ArrayNode nodes, ClusterStatus cluster) {
    for (NodeStatus node : cluster.nodes()) {
      ObjectNode json = nodes.addObject();
      json.put("name", node.name())
          .put("state", StatusText.state(node))
          .put("isWell", node.answers());
      for (NodeReport report : node.report()) {
        double seconds = Math.max(1, report.elapsedSeconds());
        json.put("learners", report.learners())
            .put("updateRate", (float) (report.totals().get(LearnerCounter.UPDATES) / seconds))
            .put("pushRate", (float) (report.totals().get(LearnerCounter.PUSHES_MIXED) / seconds));
        Laggards.add(json.putArray("behind"), report.slowest(), report.stalest());
      }
    }
  }
}
