package dev.starling.cluster.coordinator;

import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ScoredModels;
import dev.starling.metrics.RunStatistics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Collects what the nodes of a run report at its end. Used by one thread. */
final class NodeResults {
  private final List<CoordinatorMessage.NodeEnded> ends = new ArrayList<>();

  /** A node has ended; once for each. */
  void add(CoordinatorMessage.NodeEnded end) {
    ends.add(end);
  }

  /** The longest for which clocks have run; 0 without a node. */
  double seconds() {
    return ends.stream().mapToDouble(end -> end.report().elapsedSeconds()).max().orElse(0);
  }

  /** On the validation part, by ascending learner. */
  List<LearnerScore> validation() {
    return byLearner(CoordinatorMessage.NodeEnded::validation);
  }

  /** On the test part, by ascending learner. */
  List<LearnerScore> test() {
    return byLearner(CoordinatorMessage.NodeEnded::test);
  }

  /** Makes the final validation scores the latest ones of {@code statistics}. */
  void addScoresTo(RunStatistics statistics) {
    for (CoordinatorMessage.NodeEnded end : ends) {
      statistics.add(end.report().node(), new ScoredModels(end.validation(), end.consensus()), 0);
    }
  }

  private List<LearnerScore> byLearner(
      Function<CoordinatorMessage.NodeEnded, List<LearnerScore>> part) {
    return ends.stream()
        .flatMap(end -> part.apply(end).stream())
        .sorted(Comparator.comparingInt(LearnerScore::learner))
        .toList();
  }
}
