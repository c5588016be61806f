package dev.starling.checkpoint;

import dev.starling.learning.LearnerStateFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * The metadata of each learner's newest intact checkpoint. The checkpoints of ten thousand learners
 * would themselves fill the heap.
 *
 * @param newest by ascending learner; omits those without a checkpoint
 * @param damaged the unusable files, each with the reason
 */
public record CheckpointSurvey(List<Header> newest, List<String> damaged) {
  /** See {@link Checkpoint} for the components. */
  public record Header(int learner, long sequence, long runNs, long updates) {}

  public CheckpointSurvey {
    newest = List.copyOf(newest);
    damaged = List.copyOf(damaged);
  }

  /**
   * Reads and verifies the checkpoints of one learner.
   *
   * @throws IllegalArgumentException if the learner's state has an unknown format
   * @throws UncheckedIOException if an existing file cannot be read
   */
  public static CheckpointSurvey of(CheckpointFiles store, int learner) {
    try {
      CheckpointFiles.Found found = store.newest(learner);
      return new CheckpointSurvey(
          found.checkpoint().map(whole -> headerOf(whole, found.file().orElseThrow())).stream()
              .toList(),
          found.damaged());
    } catch (IOException fault) {
      throw new UncheckedIOException(
          "cannot read the checkpoints of learner " + learner + ": " + fault.getMessage(), fault);
    }
  }

  /**
   * Merges surveys of different learners or disks, keeping the newest checkpoint of each learner.
   */
  public static CheckpointSurvey merge(List<CheckpointSurvey> surveys) {
    Map<Integer, Header> newest = new TreeMap<>();
    surveys.stream()
        .flatMap(survey -> survey.newest.stream())
        .forEach(header ->
            newest.merge(
                header.learner(),
                header,
                BinaryOperator.maxBy(Comparator.comparingLong(Header::sequence))));
    return new CheckpointSurvey(
        List.copyOf(newest.values()),
        surveys.stream().flatMap(survey -> survey.damaged.stream()).distinct().toList());
  }

  private static Header headerOf(Checkpoint checkpoint, Path file) {
    try {
      LearnerStateFormat.requireKnown(checkpoint.state());
    } catch (IllegalArgumentException unknown) {
      throw new IllegalArgumentException(file + ": " + unknown.getMessage(), unknown);
    }
    return new Header(
        checkpoint.learner(), checkpoint.sequence(), checkpoint.runNs(), checkpoint.updates());
  }
}
