package dev.starling.ops.command;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.joining.SiteFoundException;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.ops.nodes.LeavingNode;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.sites.KnownSites;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import java.util.Optional;
import java.util.SortedSet;
import org.agrona.concurrent.SystemNanoClock;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling stop}: stops the run or the nodes of a long-running cluster. */
@Command(
    name = "stop",
    header = "Stops a cluster's run, or shuts down its nodes.",
    description = {
      "",
      "Stops a run as if it had reached its time limit, so that it still produces results, or takes it out of the queue. With --node or --all-nodes, nodes leave the cluster and their processes exit. Among sites, only its submitter can stop a run, and only its own certificate a site.",
      ""
    },
    abbreviateSynopsis = true)
public final class StopCommand extends BaseCommand implements Runnable {

  @Mixin private ClusterOption cluster;

  @Parameters(
      arity = "0..1",
      paramLabel = "RUN_ID",
      description = "A run that 'starling status' lists. Default: the run in progress.")
  private String runId = "";

  @Option(
      names = "--force",
      description =
          "Also stops another owner's run, or the nodes under it. The owner is told who did it.")
  private boolean force;

  @ArgGroup private What what = new What();

  static final class What {
    @Option(
        names = "--node",
        paramLabel = "NAME",
        description =
            "Removes this node gracefully and waits until it has left; the run continues"
                + " without it.")
    private String node = "";

    @Option(
        names = "--all-nodes",
        description = "Shuts down the whole cluster and stops all its runs.")
    private boolean allNodes;
  }

  @Override
  public void run() {
    if (!runId.isEmpty() && (what.allNodes || !what.node.isEmpty())) {
      throw new IllegalArgumentException("name either a run or nodes to stop, not both");
    }
    try (ClusterClient client = cluster.connect()) {
      client.onWait(() -> console.people().println(ClusterOption.WAITING));
      ClusterStatus status = client.awaitCoordinator();
      if (status.isGroup()) {
        throw new IllegalArgumentException(
            "cannot stop group %s: a member ends with its trainer, so end the training scripts"
                .formatted(status.runId()));
      }
      if (what.allNodes) {
        status.queue().forEach(run -> requireOwn(run, client));
        client.stopNodes("");
        say(
            "asked "
                + (status.nodes().size() == 1 ? "the node" : status.nodes().size() + " nodes")
                + " to shut down"
                + (status.runId().isEmpty() ? "" : ", with the results of run " + status.runId()));
      } else if (!what.node.isEmpty()) {
        letLeave(nodeCalled(what.node, status), status, client);
      } else if (runId.isEmpty() && status.runId().isEmpty()) {
        say("no run is in progress");
      } else {
        String id = runId.isEmpty() ? status.runId() : runId;
        requireOwn(status.queued(id).orElseThrow(this::unknownRun), client);
        client.stopRun(id);
        say("asked run " + id + (id.equals(status.runId()) ? " to stop" : " to leave the queue"));
      }
    } catch (SiteFoundException site) {
      stopAmongSites();
    }
  }

  private IllegalArgumentException unknownRun() {
    return new IllegalArgumentException(
        "run %s is neither in progress nor queued: see starling status %s"
            .formatted(runId, cluster.text()));
  }

  private void requireOwn(QueuedRun run, ClusterClient client) {
    if (!force && !run.owner().isEmpty() && !run.owner().equals(client.owner())) {
      throw new IllegalArgumentException(
          "run %s belongs to %s, and you are %s: add --force to go ahead, and its owner will be told"
              .formatted(run.part().runId(), run.owner(), client.owner()));
    }
  }

  private void stopAmongSites() {
    if (what.allNodes) {
      throw new RefusedException(
          PolicyRule.STOP, "each site is stopped with its own certificate: use --node NAME");
    }
    try (KnownSites sites = cluster.sites()) {
      if (!runId.isEmpty() && !runId.equals(sites.status().runId())) {
        throw unknownRun();
      }
      if (what.node.isEmpty()) {
        SortedSet<String> runs = sites.stopRuns();
        say(
            runs.isEmpty()
                ? "no run is in progress"
                : "asked run " + String.join(" and run ", runs) + " to stop");
      } else {
        NodeStatus site = nodeCalled(what.node, sites.status());
        sites.stopSite(site.name(), site.address());
        say("site " + site.name() + " shuts down");
      }
    }
  }

  private void letLeave(NodeStatus leaving, ClusterStatus status, ClusterClient client) {
    Optional<NodeStatus> other =
        status.nodes().stream()
            .filter(node -> node.isReachable() && !node.address().equals(leaving.address()))
            .findFirst();
    status.queue().stream()
        .limit(other.isEmpty() ? Long.MAX_VALUE : 1)
        .forEach(run -> requireOwn(run, client));
    // No node could take over from the last one, so its runs end with their results.
    client.stopNodes(other.isEmpty() && !status.queue().isEmpty() ? "" : leaving.address());
    if (other.isEmpty()) {
      say("asked node " + leaving.name() + " to shut down; it is the last node of its cluster");
      return;
    }
    say("asked node " + leaving.name() + " to leave");
    // Watch through another node, because the first client may be connected to the one that
    // leaves.
    try (ClusterClient others = cluster.connect(other.get().address())) {
      say(new LeavingNode(leaving, others, SystemNanoClock.INSTANCE).awaitEnd());
    }
  }

  private static NodeStatus nodeCalled(String name, ClusterStatus status) {
    String names = String.join(", ", status.nodes().stream().map(NodeStatus::name).toList());
    return status.nodes().stream()
        .filter(node -> node.name().equals(name) || node.address().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no node '%s'; the nodes are: %s".formatted(name, names)));
  }
}
