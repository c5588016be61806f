package dev.starling.ops.command;

import dev.starling.data.text.TextCell;
import dev.starling.federation.SiteRequest;
import dev.starling.ops.process.ExitCode;
import dev.starling.site.Approvals;
import dev.starling.site.SiteDirectory;
import dev.starling.site.SiteExports;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.agrona.concurrent.SystemEpochClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code starling approve}: lists the requests that wait at a site, and decides on one. */
@Command(
    name = "approve",
    header = "Lists, approves or denies the requests that wait at a site.",
    description = {
      "",
      "For a site whose policy has require-approval = true. Run it on the site's machine; the site"
          + " need not be restarted. An approval holds for the shown terms only, and for one day.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  starling approve north",
      "  starling approve north 20261120-071500-250Z-9f3c-seed7"
    })
public final class ApproveCommand extends BaseCommand implements Callable<Integer> {

  @Parameters(index = "0", paramLabel = "DIR", description = "The site's directory.")
  private Path directory;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "ID",
      description = "The request to approve. Without it, lists all that wait.")
  private String id;

  @Option(names = "--deny", description = "Denies the request instead.")
  private boolean denies;

  @Override
  public Integer call() throws IOException {
    Approvals approvals =
        new Approvals(
            new SiteDirectory(directory, SystemEpochClock.INSTANCE, SiteExports.NONE),
            SystemEpochClock.INSTANCE);
    if (id == null && denies) {
      throw new IllegalArgumentException("--deny needs the id of a request");
    }
    if (id == null) {
      list(approvals);
    } else {
      Approvals.Terms terms =
          approvals
              .pending(id)
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "no request %s waits at %s: list them with starling approve %2$s"
                          .formatted(id, directory)));
      approvals.decide(id, terms, !denies);
      print(denies ? "denied " : "approved ", id, terms);
    }
    return ExitCode.OK.number();
  }

  private void list(Approvals approvals) throws IOException {
    SortedMap<String, Approvals.Terms> pending = new TreeMap<>();
    Path folder = directory.resolve(Approvals.DIRECTORY);
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(folder, "[!.]*" + Approvals.REQUEST_SUFFIX)) {
        for (Path file : files) {
          String name = file.getFileName().toString();
          String runId = name.substring(0, name.length() - Approvals.REQUEST_SUFFIX.length());
          approvals.pending(runId).ifPresent(terms -> pending.put(runId, terms));
        }
      }
    }
    pending.forEach((runId, terms) -> print("", runId, terms));
    if (pending.isEmpty()) {
      console.println("no request waits");
    }
  }

  private void print(String prefix, String runId, Approvals.Terms terms) {
    line("%s%s: %s, from %s".formatted(prefix, runId, terms.purpose(), terms.submitter()));
    line("  sites   " + String.join(", ", terms.sites()));
    terms.settings().forEach((key, value) -> line("  " + key + " = " + value));
    if (!terms.startSha256().equals(SiteRequest.digest(new float[0]))) {
      line("  a model of the submitter's, with SHA-256 " + terms.startSha256());
    }
    line(
        terms.schema().isEmpty()
            ? "  schema  to be merged from the sites' statistics"
            : "  schema");
    terms.schema().lines().forEach(text -> line("    " + text));
  }

  private void line(String text) {
    console.println(TextCell.plain(text));
  }
}
