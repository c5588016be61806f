package dev.starling.ops.results;

import dev.starling.change.Behaviour;
import dev.starling.change.Change;
import dev.starling.config.RunConfig;
import dev.starling.config.RunMigration;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The version of the learners' behaviour, recorded in {@code versions.txt}. It is raised when a
 * correction changes the result of an unchanged configuration. A run that records none has version
 * 1. {@link RunMigration} migrates the runs of earlier versions.
 */
public final class BehaviourVersion {

  /** The line of {@code versions.txt}, with its line break. */
  static final String LINE = RunMigration.VERSION_PREFIX + Behaviour.LATEST + "\n";

  private static final String EXPERIMENT_FILE = "behaviour-version.txt";

  private BehaviourVersion() {}

  /** Returns a sentence for each later correction that may make a replay of the run differ. */
  public static List<String> corrections(RunDirectory directory) {
    Behaviour version = RunMigration.version(directory.versions());
    boolean hindersSteps =
        version.has(Change.MACHINE_EXCHANGE) && !version.has(Change.UNHINDERED_STEPS);
    if (version.has(Change.CORRECTED_ALGORITHMS) && !hindersSteps) {
      return List.of();
    }
    RunDescription.Gossip gossip = RunConfig.open(directory).describe().gossip();
    if (hindersSteps) {
      return gossip.control().exchanges()
          ? List.of(
              "the run has behaviour version 5; corrected since: a staleness target above 1 no longer makes learners wait for other machines, and simulated exchanges of large models no longer displace the steps")
          : List.of();
    }
    List<String> corrections = new ArrayList<>();
    if (gossip.algorithmName().equals("gradient-tracking")) {
      corrections.add("gradient-tracking now weights learners by the sizes of their partitions");
    }
    if (gossip.algorithmName().equals("age-aware")) {
      corrections.add("age-aware now measures the age of a model from the time of sending");
    }
    corrections.add(
        gossip.isInRounds()
            ? "if learners leave or join, periodic and randomized algorithms now continue their rounds instead of counting from 0"
            : "if a learner returns from a checkpoint, it now sends no model until it has received one");
    return corrections.stream()
        .map(each -> "the run has behaviour version 1; corrected since: " + each)
        .toList();
  }

  /** Returns the version of an experiment's finished runs; the current one if there are none. */
  public static Behaviour ofExperiment(Path rows) {
    return hasRuns(rows)
        ? RunMigration.version(rows.resolveSibling(EXPERIMENT_FILE))
        : Behaviour.LATEST;
  }

  /**
   * Records the version in the directory of an experiment that has no results yet.
   *
   * @param rows the file with a header and one line per finished run; need not exist
   * @return a warning if the file holds runs of another version
   */
  public static Optional<String> recordForExperiment(Path rows) {
    Path record = rows.resolveSibling(EXPERIMENT_FILE);
    try {
      if (!hasRuns(rows)) {
        Files.createDirectories(record.toAbsolutePath().getParent());
        Files.writeString(record, LINE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot write to " + rows.getParent() + ": " + e.getMessage(), e);
    }
    Behaviour version = RunMigration.version(record);
    if (version.has(Change.DRIFT_LIMIT) && version.isKnown()) {
      return Optional.empty();
    }
    return Optional.of(
        rows
            + " holds runs of another behaviour version, which are kept. Results with message loss,"
            + " churn, anchored-gossip, gradient-tracking, age-aware or lenet may differ from those of new runs; to repeat"
            + " all runs, choose another directory with --out");
  }

  private static boolean hasRuns(Path rows) {
    try {
      return Files.exists(rows) && Files.readAllLines(rows).size() > 1;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + rows + ": " + e.getMessage(), e);
    }
  }
}
