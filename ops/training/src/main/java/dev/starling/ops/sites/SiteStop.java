package dev.starling.ops.sites;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.site.SiteCalls;
import dev.starling.ops.process.RunFailedException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Sends signed requests to stop a site or a run among sites. Blocks. */
public record SiteStop(ClusterClient cluster, SiteCalls calls) {

  /**
   * Makes a site leave its cluster.
   *
   * @throws RunFailedException with the site's refusal
   */
  public void stopSite(NodeStatus site) {
    Optional<String> refusal = calls.stopSite(site.address(), site.name()).join();
    if (refusal.isPresent()) {
      throw new RunFailedException(
          SitesText.plain("site " + site.name() + ": " + refusal.get()), null);
    }
  }

  /**
   * Asks each site to stop the run, and then the coordinator, which obeys only if its own site has
   * agreed.
   *
   * @throws RunFailedException if no site agrees
   */
  public void stopRun(ClusterStatus status) {
    List<CompletableFuture<Optional<String>>> asked =
        status.nodes().stream()
            .filter(NodeStatus::isReachable)
            .map(site -> calls.stopRun(site.address(), status.runId()))
            .toList();
    List<String> refusals = asked.stream().flatMap(each -> each.join().stream()).toList();
    if (refusals.size() == asked.size()) {
      String reasons = String.join("; ", refusals.stream().distinct().toList());
      throw new RunFailedException(
          SitesText.plain("run " + status.runId() + " goes on: " + reasons), null);
    }
    cluster.endRun(status.runId());
  }
}
