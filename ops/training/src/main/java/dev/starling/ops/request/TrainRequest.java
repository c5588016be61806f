package dev.starling.ops.request;

import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.resume.EarlierRun;
import dev.starling.run.RunDescription;
import dev.starling.summary.ResumeSummary;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the user wants trained, and told.
 *
 * @param directory where the results go; must be new or empty for a new run
 * @param json whether the summary is printed as JSON, and nothing else beside it
 * @param quiet whether only the summary is printed
 * @param verbose whether the figures of gossip are shown while it trains
 * @param average whether the mean of all models is written too
 * @param name what the curves of this run are called beside others
 * @param others earlier runs to draw beside this one
 * @param command what was typed, for the report
 * @param web where its page is; empty for none
 * @param timeline where what its threads did is written; empty for nowhere
 * @param begun the run that goes on; null for a new one
 */
public record TrainRequest(
    RunConfig config,
    RunDescription run,
    Path directory,
    boolean json,
    boolean quiet,
    boolean verbose,
    boolean average,
    String name,
    List<MetricsSeries> others,
    String command,
    Optional<InetSocketAddress> web,
    Optional<Path> timeline,
    EarlierRun begun) {
  public TrainRequest {
    others = List.copyOf(others);
  }

  /** Whether the run has begun before, and its directory is there. */
  public boolean isResumed() {
    return begun != null;
  }

  /** Whether the run is not to be submitted, for it was. */
  public boolean isAbandoned() {
    return begun != null && begun.isSubmitted();
  }

  /** How the run went on from its checkpoints; empty for its first part. */
  public Optional<ResumeSummary> resumed() {
    return begun == null ? Optional.empty() : begun.resumed();
  }
}
