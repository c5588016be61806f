package dev.starling.cluster.coordinator;

import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.measure.LearnerScore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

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

  /** The last scores of each node, as it would have told them in mid-run. */
  Stream<CoordinatorMessage.Scored> scored(String runId) {
    return ends.stream()
        .map(
            end ->
                new CoordinatorMessage.Scored(
                    runId, end.report().node(), end.validation(), 0, end.consensus()));
  }

  private List<LearnerScore> byLearner(
      Function<CoordinatorMessage.NodeEnded, List<LearnerScore>> part) {
    return ends.stream()
        .flatMap(end -> part.apply(end).stream())
        .sorted(Comparator.comparingInt(LearnerScore::learner))
        .toList();
  }
}
