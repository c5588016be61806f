package dev.starling.ops.results;

import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.measure.LearnerScore;
import dev.starling.run.ChurnEvent;
import dev.starling.run.RunDescription;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.Problem;
import dev.starling.summary.RunMeasurements;
import java.util.Arrays;
import java.util.BitSet;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Diagnoses a run whose learners were not all present at the end. The others go on training and
 * gradually forget the absent learners' data, while their scores may still look plausible.
 * Stateless.
 */
public final class AbsenceDiagnosis {
  private static final int MAX_NAMED = 12;

  private AbsenceDiagnosis() {}

  /**
   * Returns empty if all learners were present, or if the run's own schedule removed IID or copied
   * partitions.
   *
   * @param scores the final scores; a stage has the score of its replica
   * @param seconds the length of the run
   */
  static Optional<Problem> of(
      RunDescription run, List<LearnerScore> scores, RunMeasurements.Host host, double seconds) {
    BitSet absent = absent(run.learners(), run.stages(), scores);
    List<NodeDeparture> unrecovered =
        Stream.ofNullable(host.departures())
            .flatMap(List::stream)
            .filter(gone -> gone.live() < gone.learners())
            .toList();
    List<String> nodes = unrecovered.stream().map(NodeDeparture::node).distinct().toList();
    boolean isScheduled = nodes.isEmpty() && (run.churn().changesLearners() || !host.isRealTime());
    boolean othersHaveSuchData =
        run.data().isIid()
            || (!run.data().placement().isLocal() && run.data().split().startsWith("copies"));
    if (absent.isEmpty() || (isScheduled && othersHaveSuchData)) {
      return Optional.empty();
    }
    double[] starts =
        isScheduled
            ? scheduledStarts(run, absent, seconds)
            : unrecovered.stream().mapToDouble(AbsenceDiagnosis::startOfAbsence).toArray();
    boolean isDated =
        unrecovered.stream()
            .noneMatch(
                gone -> gone.cause().equals("lost") && Double.isNaN(gone.lastHeardSeconds()));
    String partitions = absent.cardinality() == 1 ? "that partition" : "those partitions";
    String gone = (nodes.size() == 1 ? "node " : "nodes ") + String.join(", ", nodes);
    return Optional.of(
        new Diagnosis(names(absent, run.learners()) + absence(starts, isDated, seconds, partitions))
            .when(
                isScheduled,
                "the run's churn kept them away, and the other partitions may lack data like theirs",
                "churn in which they return well before the end")
            .when(
                nodes.isEmpty(),
                "the run ended while they were restarting or moving, or their node went before it had delivered their models",
                "another run; the nodes' logs say what happened")
            .when(
                run.data().placement().isLocal(),
                gone + " dropped out, and no other node has those data",
                "another run once all nodes are back; during a run, restart a node under the same --name")
            .otherwise(
                gone + " dropped out, and the run ended before they had restarted elsewhere",
                "another run that starts from this model: pass this run's directory to --from"));
  }

  private static String names(BitSet absent, int learners) {
    String ids =
        absent.stream()
            .limit(MAX_NAMED)
            .mapToObj(Integer::toString)
            .collect(
                Collectors.joining(", ", "", absent.cardinality() > MAX_NAMED ? " and more" : ""));
    String which = ids + " (" + count(absent.cardinality()) + " of " + count(learners) + ")";
    return absent.cardinality() == 1 ? "learner " + which + " was" : "learners " + which + " were";
  }

  /**
   * Describes the longest absence and its effect.
   *
   * @param starts the run times at which the absences began; NaN where unknown
   * @param isDated false if an absence may have begun earlier
   */
  private static String absence(
      double[] starts, boolean isDated, double seconds, String partitions) {
    DoubleSummaryStatistics start = Arrays.stream(starts).summaryStatistics();
    String effect = ", so the model may fit " + partitions + " less well";
    if (starts.length == 0
        || Double.isNaN(start.getMin())
        || (!isDated && start.getMin() >= seconds)) {
      return " absent at the end" + effect;
    }
    if (start.getMin() >= seconds) {
      return " lost after training had ended; no training was lost, but the scores cover only the other learners";
    }
    if (start.getMax() <= 0) {
      return " absent for the whole run, so the model lacks " + partitions;
    }
    double absentSeconds = seconds - Math.max(0, start.getMin());
    String bound = !isDated ? "at least " : start.getMin() < start.getMax() ? "up to " : "";
    return " absent for %sthe last %s s of %s s (%s of the run)%s"
        .formatted(
            bound,
            fixed(absentSeconds, 1),
            fixed(seconds, 1),
            share(absentSeconds / seconds),
            effect);
  }

  private static double startOfAbsence(NodeDeparture gone) {
    return Double.isNaN(gone.lastHeardSeconds()) ? gone.atSeconds() : gone.lastHeardSeconds();
  }

  /** Returns when the churn plan last removed each absent learner; NaN if it did not. */
  private static double[] scheduledStarts(RunDescription run, BitSet absent, double seconds) {
    BitSet liveAtFirst = run.churn().liveAtFirst(run.learners());
    double[] starts = new double[run.learners()];
    Arrays.setAll(starts, learner -> liveAtFirst.get(learner) ? Double.NaN : 0);
    for (ChurnEvent event : run.churn().events()) {
      if (event.seconds() > seconds || event.kind() == ChurnEvent.Kind.SPEED) {
        continue;
      }
      if (event.kind() == ChurnEvent.Kind.JOIN) {
        starts[event.learner()] = Double.NaN;
      } else if (Double.isNaN(starts[event.learner()])) {
        starts[event.learner()] = event.seconds();
      }
    }
    return absent.stream().mapToDouble(learner -> starts[learner]).toArray();
  }

  /**
   * Returns the learners without a score or without a whole model, which score NaN. If nothing was
   * evaluated, NaN says nothing about a learner.
   */
  public static BitSet absent(int learners, int stages, List<LearnerScore> scores) {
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
