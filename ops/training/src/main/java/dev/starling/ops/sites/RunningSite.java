package dev.starling.ops.sites;

import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.site.SiteNode;
import dev.starling.federation.SiteResults;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.results.ModelFiles;
import dev.starling.ops.results.ReportWriter;
import dev.starling.ops.terminal.Console;
import dev.starling.policy.AuditLog;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.ModelDescription;
import dev.starling.site.SiteExports;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs a site until it is stopped. Stateless. */
public final class RunningSite {
  /** Exports a site's personal model as ONNX, and draws its report. */
  public static final SiteExports EXPORTS =
      new SiteExports() {
        @Override
        public void exportModel(RunDirectory directory, ModelDescription model) {
          new ModelFiles(directory, model)
              .writeForOthers(
                  new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        }

        @Override
        public Optional<String> page(SiteResults results) {
          return ReportWriter.find().map(writer -> writer.sitePage(results));
        }
      };

  private RunningSite() {}

  /**
   * Blocks until the site has stopped.
   *
   * @param whenUp called with the site once it listens
   * @throws NodeException if the site cannot start or join
   */
  public static ExitCode run(
      SiteNode.Settings settings,
      Console console,
      Interruption interruption,
      Consumer<SiteNode> whenUp) {
    try (SiteNode site = new SiteNode(settings)) {
      interruption.answerWith(site::stop);
      if (interruption.isRequested()) {
        site.stop();
      }
      whenUp.accept(site);
      CompletableFuture.anyOf(site.ready(), site.ended()).join();
      if (!site.ended().isDone()) {
        announce(settings, site.address(), console.result());
      }
      site.ended().join();
      return ExitCode.OK;
    }
  }

  private static void announce(SiteNode.Settings settings, String address, PrintStream out) {
    String cluster =
        settings.cluster().equals(NodeSettings.DEFAULT_CLUSTER)
            ? ""
            : " --cluster-name " + settings.cluster();
    out.printf(
        "starling: site %s listens on %s/tcp, and records runs and releases in %s%n",
        settings.name(), address, settings.directory().root().resolve(AuditLog.FILE));
    out.printf(
        "starling: submit a run with: starling train --cluster %s%s --sites --target COLUMN%s%n",
        address, cluster, settings.credentials().settings().isPresent() ? " --tls DIR" : "");
    out.flush();
  }
}
