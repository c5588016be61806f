package dev.starling.sim;

import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ModelDistance;
import dev.starling.measure.ScoredModels;
import dev.starling.measure.ValidationPoint;
import dev.starling.model.Evaluation;
import dev.starling.random.RandomStream;
import dev.starling.run.AnnealQuorum;
import dev.starling.run.BestModel;
import dev.starling.run.LearnerHost;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import dev.starling.summary.RunEnd;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Evaluates learners on the validation set, in zero virtual time. With many learners it evaluates a
 * seeded sample, the same for every row, unless early stopping needs the best model of each. Used
 * by one thread.
 */
final class Scoring {
  /**
   * Keeps evaluation within a twentieth of a long run, since training costs three forward passes.
   */
  private static final int TRAINED_PER_SCORED = 7;

  private final RunAssembly assembly;
  private final Workspace workspace;
  private final VirtualCluster cluster;
  private final EvaluatedModels models;
  private final int[] scored;
  private final DataSet rows;

  /**
   * The steps that train on as many samples as an evaluation scores; 0 to evaluate for every row.
   */
  private final long stepsPerEvaluation;

  private long dueSteps;

  Scoring(
      RunAssembly assembly,
      Workspace workspace,
      VirtualCluster cluster,
      EvaluatedModels models,
      int most) {
    this.assembly = assembly;
    this.workspace = workspace;
    this.cluster = cluster;
    this.models = models;
    RunDescription run = assembly.description();
    boolean selectsByRows = BestModel.isKeptIn(run) && run.limits().patience() > 0;
    for (int id = 0; id < cluster.size(); id++) {
      cluster.host(id).validateOn(assembly, workspace);
    }
    scored = draw(cluster.size(), selectsByRows ? cluster.size() : most, run.seed());
    boolean decidesResult = BestModel.isKeptIn(run) || run.limits().until().isPresent();
    boolean isLimited = run.measuring().limitsEvaluation() && !decidesResult;
    rows = isLimited ? assembly.curvePart() : assembly.data().validation();
    stepsPerEvaluation = isLimited ? (long) scored.length * rows.size() / run.steps().batch() : 0;
  }

  /** Returns the validation set, or the sample of it that is evaluated. */
  DataSet rows() {
    return rows;
  }

  /** Validates the initial models, and from then on each learner as it steps. */
  void begin(AnnealQuorum quorum) {
    if (assembly.description().validatesBySteps()) {
      cluster.live().stream().forEach(id -> cluster.host(id).validateInitialModel());
      cluster.afterEachStep(slot -> afterStep(slot.host(), quorum));
    }
  }

  private void afterStep(LearnerHost host, AnnealQuorum quorum) {
    if (host.isValidationDue()) {
      host.validate().ifPresent(vote -> quorum.count(vote, cluster.live(), this::isDiverged));
    }
    host.onAnneal(quorum.decided(), cluster.nowNs());
  }

  private boolean isDiverged(int id) {
    return cluster.learner(id).state() == LearnerState.QUARANTINED;
  }

  /**
   * Returns whether enough training has passed for another evaluation. The intervals grow with the
   * run, so that the steep start of a curve has enough points. A node limits the time of its
   * evaluations instead, but a simulation must not depend on the machine's speed.
   */
  boolean isDue() {
    return cluster.counters().get(LearnerCounter.STEPS) >= dueSteps;
  }

  /**
   * Evaluates the current models. Diverged learners, and those without a model, score NaN.
   *
   * @param disagreement is given the models that have a score
   */
  ScoredModels score(ModelDistance disagreement) {
    long steps = cluster.counters().get(LearnerCounter.STEPS);
    long interval = Math.min(steps / 2, TRAINED_PER_SCORED * stepsPerEvaluation);
    dueSteps = stepsPerEvaluation == 0 ? 0 : steps + Math.max(stepsPerEvaluation, interval);
    List<LearnerScore> scores = new ArrayList<>();
    for (int id : scored) {
      Learner learner = cluster.learner(id);
      if (learner == null) {
        continue;
      }
      boolean isDiverged = learner.state() == LearnerState.QUARANTINED;
      Evaluation evaluation = Evaluation.NONE;
      if (!isDiverged && learner.state() != LearnerState.AWAITING_MODEL) {
        evaluation = workspace.evaluate(models.of(learner), assembly.partOf(id, rows));
        disagreement.add(models.of(learner));
        evaluation = cluster.host(id).onEvaluated(evaluation);
      }
      scores.add(
          new LearnerScore(
              id,
              learner.updatesMade(),
              evaluation,
              isDiverged || evaluation.hasDiverged(),
              Double.NaN,
              ValidationPoint.NONE));
    }
    return new ScoredModels(scores, ConsensusMoments.of(disagreement.moments()));
  }

  /** Gives each stopped learner its best model back, if the run keeps them. */
  void restoreBestModels(RunEnd end) {
    cluster.live().stream()
        .forEach(id -> cluster.host(id).restoreBestModel(end == RunEnd.ACCURACY));
  }

  private static int[] draw(int learners, int most, long seed) {
    int[] order = RandomStream.named(seed, "evaluated-learners", 0).permutation(learners);
    return Arrays.stream(order).limit(most).sorted().toArray();
  }
}
