package dev.starling.ops.command;

import dev.starling.cluster.node.JvmFlags;
import dev.starling.ops.options.ClusterOption;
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

/** {@code starling fetch}: gets the results of a run among sites by its id. */
@Command(
    name = "fetch",
    header = "Gets the results of a run among sites, also long after it has ended.",
    description = {
      "",
      "Asks every site for what its policy releases now, and waits if the run is in progress."
          + " One site that has the model suffices. Only the run's submitter gets the results.",
      ""
    },
    abbreviateSynopsis = true,
    footer = {
      "",
      "Example:",
      "  starling fetch 20261120-071500-250Z-9f3c-seed7 --cluster 10.0.0.2 --tls alice"
    })
public final class FetchCommand extends BaseCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "RUN_ID",
      description = "The id that 'starling train --sites' printed at its start.")
  private String runId;

  @Mixin private ClusterOption cluster;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "A new directory for the results. Default: runs/RUN_ID.")
  private Path out;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      description = "json: prints sites.json and nothing else on standard output.",
      defaultValue = "text")
  private OutputFormat format;

  @Override
  public Integer call() {
    JvmFlags.require();
    try (KnownSites sites = cluster.sites()) {
      SitesOutput output = new SitesOutput(console, format == OutputFormat.JSON, false);
      return new SitesRun(sites, output).fetch(runId, Optional.ofNullable(out)).number();
    }
  }
}
