package dev.starling.ops.results;

import dev.starling.measure.LearnerScore;
import dev.starling.run.RunDescription;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.Problem;
import dev.starling.summary.RunMeasurements;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Diagnoses a model that lacks the data of learners that were absent at the end. The others go on
 * training and forget those data, while their scores may still look plausible. Stateless.
 */
final class AbsenceDiagnosis {
  private static final int MAX_NAMED = 12;

  private AbsenceDiagnosis() {}

  /**
   * Returns empty if all learners were present, or if the run's own schedule removed IID
   * partitions.
   *
   * @param scores the final scores; a stage has the score of its replica
   */
  static Optional<Problem> of(
      RunDescription run, List<LearnerScore> scores, RunMeasurements.Host host) {
    BitSet absent = absent(run.learners(), run.stages(), scores);
    List<String> nodes =
        host.departures() == null
            ? List.of()
            : host.departures().stream()
                .filter(gone -> gone.live() < gone.learners())
                .map(NodeDeparture::node)
                .distinct()
                .toList();
    boolean isScheduled = nodes.isEmpty() && (run.churn().changesLearners() || !host.isRealTime());
    if (absent.isEmpty() || (isScheduled && ProblemDetector.isIid(run))) {
      return Optional.empty();
    }
    String what =
        "the model lacks the data of %s of %s, absent at the end: %s%s"
            .formatted(
                NumberFormats.count(absent.cardinality()),
                NumberFormats.learners(run.learners()),
                absent.stream()
                    .limit(MAX_NAMED)
                    .mapToObj(Integer::toString)
                    .collect(Collectors.joining(", ")),
                absent.cardinality() > MAX_NAMED ? " and more" : "");
    if (isScheduled) {
      return Optional.of(
          new Problem(
              what,
              "the run's churn kept them away, and the partitions are non-IID",
              "churn in which they return well before the end"));
    }
    if (nodes.isEmpty()) {
      return Optional.of(
          new Problem(
              what,
              "the run ended while they were restarting or moving, or before their node had reported",
              "another run; the nodes' logs say what happened"));
    }
    String gone = (nodes.size() == 1 ? "node " : "nodes ") + String.join(", ", nodes);
    return Optional.of(
        run.data().placement().isLocal()
            ? new Problem(
                what,
                gone + " dropped out, and no other node has those data",
                "another run once all nodes are back; during a run, restart a node under the same --name")
            : new Problem(
                what,
                gone + " dropped out, and the run ended before they had restarted elsewhere",
                "another run that starts from this model: pass this run's directory to --from"));
  }

  /**
   * Returns the learners without a score or without a whole model, which score NaN. If nothing was
   * evaluated, NaN says nothing about a learner.
   */
  static BitSet absent(int learners, int stages, List<LearnerScore> scores) {
    BitSet evaluatedReplicas = new BitSet();
    for (LearnerScore score : scores) {
      if (score.quarantined() || !Double.isNaN(score.loss()) || !Double.isNaN(score.accuracy())) {
        evaluatedReplicas.set(score.learner() / stages);
      }
    }
    BitSet absent = new BitSet();
    absent.set(0, learners);
    for (LearnerScore score : scores) {
      if (evaluatedReplicas.isEmpty() || evaluatedReplicas.get(score.learner() / stages)) {
        absent.clear(score.learner());
      }
    }
    return absent;
  }
}
