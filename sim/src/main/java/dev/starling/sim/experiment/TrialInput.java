package dev.starling.sim.experiment;

import dev.starling.config.RunConfig;
import java.nio.file.Path;
import java.util.List;

/**
 * Something that decides a run's result, but that its row in {@code rows.csv} gives only by name.
 *
 * @param name such as {@code data.source = visits.csv}
 * @param text the settings that the name stands for; empty if it stands for files
 * @param files the files and folders that the name stands for
 */
public record TrialInput(String name, String text, List<Path> files) {
  public TrialInput {
    files = List.copyOf(files);
  }

  /** Returns the files that a run reads. */
  static List<TrialInput> filesOf(RunConfig config) {
    return config.inputFiles().entrySet().stream()
        .map(named -> new TrialInput(named.getKey(), "", named.getValue()))
        .toList();
  }
}
