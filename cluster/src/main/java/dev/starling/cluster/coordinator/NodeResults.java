package dev.starling.cluster.coordinator;

import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ScoredModels;
import dev.starling.metrics.ReportAggregator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Collects the final reports and scores of a run's nodes. Used by one thread. */
final class NodeResults {
  private final List<CoordinatorMessage.NodeEnded> ends = new ArrayList<>();

  /** Adds a node's result; call once per node. */
  void add(CoordinatorMessage.NodeEnded end) {
    ends.add(end);
  }

  /** Returns the longest run time of any node; 0 without nodes. */
  double seconds() {
    return ends.stream().mapToDouble(end -> end.report().elapsedSeconds()).max().orElse(0);
  }

  /** Returns the validation scores by ascending learner id. */
  List<LearnerScore> validation() {
    return byLearner(CoordinatorMessage.NodeEnded::validation);
  }

  /** Returns the test scores by ascending learner id. */
  List<LearnerScore> test() {
    return byLearner(CoordinatorMessage.NodeEnded::test);
  }

  /** Makes the final validation scores the latest ones of {@code statistics}. */
  void addScoresTo(ReportAggregator statistics) {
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
