package dev.starling.ops.results;

import dev.starling.config.RunConfig;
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
 * 1.
 */
public final class BehaviourVersion {
  private static final String PREFIX = "behaviour-version ";

  /** The line of {@code versions.txt}, with its line break. */
  static final String LINE = PREFIX + "3\n";

  private static final String EXPERIMENT_FILE = "behaviour-version.txt";

  private BehaviourVersion() {}

  /**
   * Returns the configuration of a stored run. Version 1 had fixed timeouts, and computed LeNet in
   * DL4J. Versions 1 and 2 had no drift limit in anchored gossip.
   */
  public static RunConfig configForReplay(RunDirectory directory, String runId) {
    RunConfig config = RunConfig.load(Optional.of(directory.config()), List.of());
    int version = versionOf(directory);
    if (version > 2) {
      return config;
    }
    RunDescription run = config.describe(runId);
    List<String> overrides = new ArrayList<>();
    if (run.gossip().algorithm().isAnchored()) {
      overrides.add("algorithm.max-drift=0");
    }
    if (version == 1 && run.gossip().timeoutSeconds() <= 0) {
      overrides.add("gossip.timeout=" + (run.gossip().isInRounds() ? "50ms" : "1s"));
    }
    if (version == 1 && run.model().equals("lenet")) {
      overrides.add("run.model=lenet:dl4j");
    }
    return RunConfig.load(Optional.of(directory.config()), overrides);
  }

  /** Returns a sentence for each later correction that may make a replay of the run differ. */
  public static List<String> corrections(RunDirectory directory, String runId) {
    if (versionOf(directory) > 1) {
      return List.of();
    }
    RunDescription.Gossip gossip = configForReplay(directory, runId).describe(runId).gossip();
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

  /**
   * Records the version in the directory of an experiment that has no results yet.
   *
   * @param rows the file with a header and one line per finished run; need not exist
   * @return a warning if the file holds runs of another version
   */
  public static Optional<String> recordForExperiment(Path rows) {
    Path record = rows.resolveSibling(EXPERIMENT_FILE);
    try {
      if (!Files.exists(rows) || Files.readAllLines(rows).size() < 2) {
        Files.createDirectories(record.toAbsolutePath().getParent());
        Files.writeString(record, LINE);
      }
      if (Files.exists(record) && Files.readString(record).strip().equals(LINE.strip())) {
        return Optional.empty();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot write to " + rows.getParent() + ": " + e.getMessage(), e);
    }
    return Optional.of(
        rows
            + " holds runs of another behaviour version, which are kept. Results with message loss,"
            + " churn, anchored-gossip, gradient-tracking, age-aware or lenet may differ from those of new runs; to repeat"
            + " all runs, choose another directory with --out");
  }

  private static int versionOf(RunDirectory directory) {
    try {
      if (!Files.exists(directory.versions())) {
        return 1;
      }
      return Files.readAllLines(directory.versions()).stream()
          .filter(line -> line.matches(PREFIX + "\\d{1,9}"))
          .mapToInt(line -> Integer.parseInt(line.substring(PREFIX.length())))
          .findFirst()
          .orElse(1);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot read " + directory.versions() + ": " + e.getMessage(), e);
    }
  }
}
