package dev.starling.cluster.reporter;

import dev.starling.cluster.lane.Lane;
import dev.starling.cluster.lane.LaneSnapshot;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.data.DataSet;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.NodeMemory;
import dev.starling.measure.ScoredModels;
import dev.starling.model.TorchSpec;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends a node's report to the coordinator once per interval while a run is in progress, after new
 * scores if the {@link EvaluationBudget} allows them or the interval is stated. Used by the node's
 * reporter.
 */
final class PeriodicReports {
  /** A training step costs about three forward passes. */
  private static final int PASSES_PER_STEP = 3;

  private final NodeContext node;
  private final RunTasks tasks;
  private final PreparedRun run;
  private final NodeAccumulator accumulator;
  private final Consumer<CoordinatorMessage> coordinator;
  private final EvaluationBudget budget;

  /** Null if every evaluation needs all rows of the curve. */
  private final CurveSample sample;

  private DataSet rows;
  private long intervals;
  private boolean scoring;
  private boolean isOver;

  PeriodicReports(
      NodeContext node,
      RunTasks tasks,
      PreparedRun run,
      NodeAccumulator accumulator,
      Consumer<CoordinatorMessage> coordinator) {
    this.node = node;
    this.tasks = tasks;
    this.run = run;
    this.accumulator = accumulator;
    this.coordinator = coordinator;
    budget = new EvaluationBudget(node.clock().nanoTime());
    rows = run.assembly().curvePart();
    RunDescription described = run.description();
    // A user's metric may be undefined on a few rows, as the ROC AUC is without some class.
    boolean maySample =
        described.measuring().limitsEvaluation()
            && !described.limits().stopsEarly()
            && TorchSpec.metricsOf(described.model()).isEmpty();
    sample = maySample ? new CurveSample(rows.size(), node.clock().nanoTime()) : null;
  }

  /** Evaluates and reports; call once per interval. */
  void next() {
    boolean isLimited = run.description().measuring().limitsEvaluation();
    boolean stopsByScores = run.description().limits().stopsEarly();
    if (isLimited && !stopsByScores && !isDue(++intervals)) {
      return;
    }
    long nowNs = node.clock().nanoTime();
    boolean isAllowed =
        !isLimited || budget.allows(nowNs) || (sample != null && sample.isOverdue(nowNs));
    if (scoring || !isAllowed) {
      tasks.whenDone(node.onEachLane(Lane::snapshot), this::report);
      return;
    }
    scoring = true;
    if (sample == null || sample.hasEstimate()) {
      evaluate();
    } else {
      tasks.whenDone(node.onEachLane(Lane::snapshot), this::estimateFromSteps);
    }
  }

  private void estimateFromSteps(List<LaneSnapshot> lanes) {
    int batch = run.description().steps().batch();
    sample.expect(
        lanes.stream()
            .mapToDouble(lane ->
                (double) lane.totals().get(LaneCounter.STEP_NS)
                    * lane.updates().size()
                    / Math.max(1, lane.totals().get(LearnerCounter.STEPS))
                    / (PASSES_PER_STEP * batch))
            .max()
            .orElse(0));
    evaluate();
  }

  private void evaluate() {
    if (sample != null && sample.rows() != rows.size()) {
      rows = run.assembly().curvePart().sample(sample.rows());
    }
    if (!isOver) {
      tasks.whenDone(node.score(rows, () -> {}), this::onScores);
    }
  }

  /**
   * Thins out the reports as the curves flatten: all of the first 4 intervals, every second up to
   * 16, then every fourth. Each report costs a new node milliseconds in code that is not compiled
   * yet.
   */
  private static boolean isDue(long interval) {
    return interval <= 4 || interval % (interval <= 16 ? 2 : 4) == 0;
  }

  /** Discards the answers that are still outstanding when the clocks stop. */
  void end() {
    isOver = true;
  }

  private void onScores(ScoredModels scores) {
    if (!isOver) {
      coordinator.accept(
          new CoordinatorMessage.Scored(
              tasks.runId(), node.name(), scores.scores(), rows.size(), scores.consensus()));
      tasks.whenDone(node.onEachLane(Lane::snapshot), this::endEvaluation);
    }
  }

  private void endEvaluation(List<LaneSnapshot> lanes) {
    scoring = false;
    long costNs =
        budget.onEvaluated(
            lanes.stream()
                .mapToLong(lane ->
                    lane.totals().get(LaneCounter.EVALUATION_NS)
                        - lane.totals().get(LaneCounter.VALIDATION_NS))
                .max()
                .orElse(0));
    if (sample != null) {
      sample.onEvaluated(costNs, node.clock().nanoTime());
    }
    report(lanes);
  }

  private void report(List<LaneSnapshot> lanes) {
    if (!isOver) {
      coordinator.accept(
          new CoordinatorMessage.Reported(
              accumulator.report(lanes, node.clock().nanoTime(), true, NodeMemory.NONE),
              lanes.stream().flatMap(lane -> lane.updates().stream()).toList()));
    }
  }
}
