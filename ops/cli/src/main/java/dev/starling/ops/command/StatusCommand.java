package dev.starling.ops.command;

import dev.starling.cluster.joining.SiteFoundException;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.ops.nodes.StatusJson;
import dev.starling.ops.nodes.StatusText;
import dev.starling.ops.nodes.WatchedCluster;
import dev.starling.ops.options.ClusterOption;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.sites.KnownSites;
import dev.starling.ops.terminal.OutputFormat;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code starling status}: shows the state of a long-running cluster and its current run. */
@Command(
    name = "status",
    header = "Shows the nodes of a cluster and the progress of its run.",
    abbreviateSynopsis = true)
public final class StatusCommand extends BaseCommand implements Callable<Integer> {
  private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

  @Mixin private ClusterOption cluster;

  @Option(names = "--watch", description = "Refreshes every second until Ctrl-C.")
  private boolean watch;

  @Option(
      names = "--format",
      paramLabel = "text|json",
      description = "json: machine-readable output; with --watch, one line per second.",
      defaultValue = "text")
  private OutputFormat format;

  @Override
  public Integer call() throws InterruptedException {
    try (WatchedCluster watched =
        new WatchedCluster(cluster.connect(), cluster::connect, console::note)) {
      show(watched.status(), watched::status);
    } catch (SiteFoundException site) {
      try (KnownSites sites = cluster.sites()) {
        show(
            sites.status(),
            () -> {
              sites.refresh();
              return sites.status();
            });
      }
    }
    return ExitCode.OK.number();
  }

  private void show(ClusterStatus first, Supplier<ClusterStatus> next) throws InterruptedException {
    CountDownLatch stop = new CountDownLatch(1);
    interruption.answerWith(stop::countDown);
    console.print(text(first));
    while (watch && !stop.await(1, TimeUnit.SECONDS)) {
      console.print(text(next.get()));
    }
  }

  private String text(ClusterStatus status) {
    if (format == OutputFormat.JSON) {
      return StatusJson.of(status);
    }
    return (watch && console.isTerminal() ? CLEAR_SCREEN : "")
        + StatusText.of(status, cluster.text());
  }
}
