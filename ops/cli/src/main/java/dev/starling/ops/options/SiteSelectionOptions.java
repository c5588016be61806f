package dev.starling.ops.options;

import dev.starling.federation.SiteRequest;
import dev.starling.ops.sites.SiteSelection;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Options that choose among sites, for a command with {@code --sites}. */
public final class SiteSelectionOptions {
  @Option(
      names = "--only-sites",
      paramLabel = "NAME",
      split = ",",
      description =
          "With --sites: asks only these sites. No other site learns of the request, or joins its run.")
  private List<String> names = List.of();

  @Option(
      names = "--min-sites",
      paramLabel = "N",
      description =
          "With --sites: goes on with all sites that consent, if they are at least N. A run then also"
              + " needs N sites throughout, or as many as a site's policy requires.")
  private Integer minSites;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description =
          "With --sites: how long to wait while too few sites can exchange models, or for an owner's"
              + " approval. From "
              + SiteRequest.MIN_WAIT_SECONDS
              + " to "
              + SiteRequest.MAX_WAIT_SECONDS
              + ". Default: "
              + SiteRequest.DEFAULT_WAIT_SECONDS
              + ".")
  private Integer waitSeconds;

  public SiteSelection selection() {
    if (minSites != null && minSites < 1) {
      throw new IllegalArgumentException("--min-sites must be at least 1, was " + minSites);
    }
    return new SiteSelection(
        names,
        minSites == null ? 0 : minSites,
        waitSeconds == null ? SiteRequest.DEFAULT_WAIT_SECONDS : waitSeconds);
  }

  /** Refuses these options, for a command line without {@code --sites}. */
  public void requireUnused() {
    if (!names.isEmpty() || minSites != null || waitSeconds != null) {
      throw new IllegalArgumentException(
          "--only-sites, --min-sites and --wait need --cluster HOST --sites");
    }
  }

  /** Refuses the first of {@code options} that the command line has. */
  public static void refuse(CommandSpec command, String reason, List<String> options) {
    for (String option : options) {
      if (command.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new IllegalArgumentException(option + " " + reason);
      }
    }
  }
}
