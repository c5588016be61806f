package dev.starling.ops.training;

import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.config.DataDownload;
import dev.starling.data.DataException;
import dev.starling.ops.resume.RunStorage;
import dev.starling.ops.terminal.Console;
import dev.starling.platform.Platform;
import dev.starling.run.RunDescription;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reaches a run's data and checkpoints through the nodes of its cluster. Used by one thread. */
public final class ClusterStorage {
  private final Supplier<ClusterClient> cluster;
  private final Console console;
  private final boolean isDryRun;

  private ClusterStorage(Supplier<ClusterClient> cluster, Console console, boolean isDryRun) {
    this.cluster = cluster;
    this.console = console;
    this.isDryRun = isDryRun;
  }

  /**
   * @param cluster called only if the nodes are needed; the caller closes the client
   * @param isDryRun whether this machine's disk stands in for a cluster that cannot be reached
   */
  public static RunStorage of(Supplier<ClusterClient> cluster, Console console, boolean isDryRun) {
    ClusterStorage storage = new ClusterStorage(cluster, console, isDryRun);
    return new RunStorage(new DataDownload(storage::download), storage::survey, " on the nodes");
  }

  /** Returns empty after a failure, so that the run reports the missing file as any run does. */
  private Optional<Path> download(List<Path> paths) {
    Path cache = Platform.userCache("data");
    try {
      return Optional.of(cluster.get().files().downloadData(paths, cache, console::note));
    } catch (DataException | NodeException unavailable) {
      console.note(
          paths.get(0)
              + " is not on this machine, and no node shares it: "
              + unavailable.getMessage());
      return Optional.empty();
    }
  }

  private List<CheckpointSurvey> survey(RunDescription run) {
    try {
      return cluster.get().files().surveyCheckpoints(run);
    } catch (NodeException unreachable) {
      if (!isDryRun) {
        throw unreachable;
      }
      console.note("looking for the checkpoints on this machine: " + unreachable.getMessage());
      return RunStorage.LOCAL.checkpoints().apply(run);
    }
  }
}
