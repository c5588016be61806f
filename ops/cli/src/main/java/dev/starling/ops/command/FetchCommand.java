package dev.starling.ops.command;

import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.joining.SiteFoundException;
import dev.starling.cluster.node.JvmFlags;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.options.TrustOption;
import dev.starling.ops.runs.RunStore;
import dev.starling.ops.sites.KnownSites;
import dev.starling.ops.sites.SitesOutput;
import dev.starling.ops.sites.SitesRun;
import dev.starling.ops.terminal.OutputFormat;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling fetch}: gets the results of a run on a cluster or among sites by its id. */
@Command(
    name = "fetch",
    header = "Gets the results of a run on a cluster or among sites.",
    description = {
      "",
      "Waits if the run has not ended. A cluster's nodes then delete their copy, unless it is another user's. Sites keep theirs, and give the run's submitter what their policies release now; one site that has the model suffices.",
      ""
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Examples:",
      "  starling fetch 20261120-071500-250Z-9f3c-seed7 --cluster 10.0.0.1",
      "  starling fetch 20261120-071500-250Z-9f3c-seed7 --cluster 10.0.0.2 --tls alice"
    })
public final class FetchCommand extends BaseCommand implements Callable<Integer> {

  @Parameters(paramLabel = "RUN_ID", description = "The id that 'starling train' printed.")
  private String runId;

  @Mixin private ClusterOption cluster;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "A new directory for the results, or the one that submitted the run. Default: runs/RUN_ID.")
  private Path out;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      description =
          "json: prints summary.json, or sites.json, and nothing else on standard output.",
      defaultValue = "text")
  private OutputFormat format;

  @Mixin TrustOption trust;

  @Option(names = "--force", description = "Deletes another user's results from the nodes too.")
  private boolean force;

  @Override
  public Integer call() throws InterruptedException {
    JvmFlags.require();
    try (ClusterClient client = cluster.connect()) {
      client.onWait(() -> console.people().println(ClusterOption.WAITING));
      return new ClusterFetch(
              client, cluster.text(), runId, format == OutputFormat.JSON, console, interruption)
          .into(out == null ? RunStore.DEFAULT.resolve(runId) : out, force)
          .number();
    } catch (SiteFoundException site) {
      return fetchFromSites();
    }
  }

  private int fetchFromSites() {
    try (KnownSites sites = cluster.sites()) {
      SitesOutput output = new SitesOutput(console, format == OutputFormat.JSON, false);
      return new SitesRun(sites, output).fetch(runId, Optional.ofNullable(out)).number();
    }
  }
}
