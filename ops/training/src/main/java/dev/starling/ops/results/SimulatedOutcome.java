package dev.starling.ops.results;

import dev.starling.baseline.Baselines;
import dev.starling.data.partition.Partitions;
import dev.starling.learning.LearnerState;
import dev.starling.measure.LearnerScore;
import dev.starling.model.Evaluation;
import dev.starling.rundir.LearnerRow;
import dev.starling.rundir.SplitTable;
import dev.starling.rundir.StalenessDetail;
import dev.starling.sim.LearnerResult;
import dev.starling.sim.VirtualOutcome;
import dev.starling.summary.RunSummary;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What came of a run in virtual time. Immutable. */
public record SimulatedOutcome(VirtualOutcome outcome, Partitions partitions) implements Outcome {

  @Override
  public double seconds() {
    return outcome.seconds();
  }

  @Override
  public List<LearnerScore> validation() {
    return scores(LearnerResult::validation);
  }

  @Override
  public List<LearnerScore> test() {
    return scores(LearnerResult::test);
  }

  private List<LearnerScore> scores(Function<LearnerResult, Evaluation> part) {
    return outcome.learners().stream().map(learner -> score(learner, part.apply(learner))).toList();
  }

  private static LearnerScore score(LearnerResult learner, Evaluation evaluation) {
    return new LearnerScore(
        learner.learner(),
        learner.updates(),
        evaluation.loss(),
        evaluation.accuracy(),
        learner.state() == LearnerState.QUARANTINED,
        learner.passDelay());
  }

  @Override
  public boolean hasDiverged() {
    return outcome.hasDiverged();
  }

  @Override
  public RunSummary summary(String version, Double worstSecondsTo80, Baselines bounds) {
    return outcome.summary(version, worstSecondsTo80, bounds);
  }

  @Override
  public StalenessDetail stalenessDetail() {
    return outcome.stalenessDetail();
  }

  @Override
  public List<LearnerRow> learnerRows(SplitTable split) {
    return outcome.learnerRows(partitions);
  }

  @Override
  public Optional<RunHashes> hashes() {
    return Optional.of(RunHashes.of(outcome));
  }

  @Override
  public Optional<DrawHashes> draws() {
    return Optional.empty();
  }
}
