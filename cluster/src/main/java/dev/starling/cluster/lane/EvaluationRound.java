package dev.starling.cluster.lane;

import dev.starling.cluster.measure.ConsensusSample;
import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.stage.MicroBatchScheduler;
import dev.starling.learning.stage.StageProtocol;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ScoredModels;
import dev.starling.measure.ValidationPoint;
import dev.starling.model.Evaluation;
import dev.starling.params.Device;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Evaluates the learners of a lane, one per duty cycle, so that no step or frame waits for more
 * than one evaluation. A round takes as many cycles as there are learners. Used by the lane's
 * thread.
 */
final class EvaluationRound implements Runnable {
  private final Lane lane;
  private final LaneRun run;
  private final DataSet part;
  private final Deque<LearnerSlot> waiting;
  private final List<LearnerScore> scores = new ArrayList<>();
  private final ConsensusSample consensus;
  private final Runnable onScored;
  private final CompletableFuture<ScoredModels> answer;

  /**
   * @param onScored called after each learner
   * @param run null for a lane without learners, which yields no scores
   */
  EvaluationRound(
      Lane lane,
      LaneRun run,
      DataSet part,
      Runnable onScored,
      CompletableFuture<ScoredModels> answer) {
    this.lane = lane;
    this.run = run;
    this.part = part;
    this.onScored = onScored;
    this.answer = answer;
    this.consensus = run == null ? new ConsensusSample(0, 0, 0) : run.newConsensusSample();
    this.waiting = new ArrayDeque<>(run == null ? List.of() : run.learnerSlots().taken());
  }

  @Override
  public void run() {
    LearnerSlot next = waiting.poll();
    if (next == null) {
      answer.complete(new ScoredModels(scores, consensus.moments()));
      return;
    }
    try {
      Learner learner = next.learner();
      if (learner.state() != LearnerState.CLOSED
          && (!Device.hasLost(learner.model()) || run.keepsModel(learner))) {
        score(next);
      }
      onScored.run();
      lane.nextCycle(this);
    } catch (RuntimeException | Error fault) {
      answer.completeExceptionally(fault);
      throw fault;
    }
  }

  private void score(LearnerSlot slot) {
    Learner learner = slot.learner();
    // A learner that is still waiting for a model has nothing to evaluate.
    boolean hasModel = !slot.isAwaitingModel();
    Evaluation evaluation = Evaluation.NONE;
    if (hasModel) {
      evaluation =
          run.hasStopped() ? run.evaluateFinal(learner, part) : run.evaluate(learner, part);
    }
    boolean hasDiverged = slot.isQuarantined() || evaluation.hasDiverged();
    if (hasModel && !hasDiverged) {
      consensus.add(learner.id(), learner.model());
      if (run.isOfCurve(part)) {
        evaluation = slot.host().onEvaluated(evaluation);
      }
    }
    scores.add(
        new LearnerScore(
            learner.id(),
            learner.updatesMade(),
            evaluation,
            hasDiverged,
            StageProtocol.passesOf(learner).map(MicroBatchScheduler::meanDelay).orElse(Double.NaN),
            run.canEvaluate() ? slot.host().best() : ValidationPoint.NONE));
  }
}
