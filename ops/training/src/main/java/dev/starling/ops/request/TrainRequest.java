package dev.starling.ops.request;

import dev.starling.config.Hardware;
import dev.starling.config.RunConfig;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.resume.EarlierRun;
import dev.starling.run.RunDescription;
import dev.starling.summary.ResumeSummary;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The user's request for a training run and its output.
 *
 * @param directory the run directory; must be new or empty for a new run
 * @param dryRun whether the derived values are printed in place of training
 * @param json whether standard output carries only the summary, as JSON
 * @param quiet whether only the summary is printed
 * @param verbose whether gossip metrics are shown during training
 * @param average whether the mean of all models is also written
 * @param name the label of this run's curves in comparisons
 * @param others earlier runs to plot alongside this one
 * @param command the command line, for the report
 * @param web the address of the live page; empty for none
 * @param timeline the file for the thread trace; empty for none
 * @param begun the run to resume or reattach to; null for a new run
 */
@RecordBuilder
public record TrainRequest(
    RunConfig config,
    RunDescription run,
    Path directory,
    boolean dryRun,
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

  /** Returns the request that writes the results of a run that has ended on a cluster. */
  public static TrainRequest toFetch(EarlierRun run, boolean json) {
    String id = run.run().id();
    return TrainRequestBuilder.builder()
        .config(run.config())
        .run(run.run())
        .directory(run.directory().root())
        .json(json)
        .quiet(true)
        .name(id)
        .others(List.of())
        .command("starling fetch " + id)
        .web(Optional.empty())
        .timeline(Optional.empty())
        .begun(run)
        .build();
  }

  /** Returns the request as it suits the hardware; see {@link RunConfig#on}. */
  public TrainRequest on(Supplier<Hardware> hardware) {
    if (!config.followsHardware()) {
      return this;
    }
    RunConfig fitted = config.on(hardware);
    return with(fitted, fitted.describe(run.id()).withCheckpoints(run.checkpoints()));
  }

  /** Returns the request for a run whose nodes download the data from this {@code HOST:PORT}. */
  public TrainRequest sendingDataFrom(String address) {
    return with(config, run.withData(run.data().withSender(address)));
  }

  private TrainRequest with(RunConfig otherConfig, RunDescription otherRun) {
    return TrainRequestBuilder.builder(this).config(otherConfig).run(otherRun).build();
  }

  /** Returns whether the run was started earlier, so that its directory exists. */
  public boolean isResumed() {
    return begun != null;
  }

  /** Returns how the run was restored from checkpoints; empty if it has never been resumed. */
  public Optional<ResumeSummary> resumed() {
    return begun == null ? Optional.empty() : begun.resumed();
  }
}
