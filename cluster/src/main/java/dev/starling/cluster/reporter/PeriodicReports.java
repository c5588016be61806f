package dev.starling.cluster.reporter;

import dev.starling.cluster.lane.Lane;
import dev.starling.cluster.lane.LaneSnapshot;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.NodeMemory;
import dev.starling.measure.ScoredModels;
import java.util.List;
import java.util.function.Consumer;

/**
 * Sends a node's report to the coordinator once per interval while a run is in progress, after new
 * scores if the {@link EvaluationBudget} allows them or the interval is stated. Used by the node's
 * reporter.
 */
final class PeriodicReports {
  private final NodeContext node;
  private final RunTasks tasks;
  private final PreparedRun run;
  private final NodeAccumulator accumulator;
  private final Consumer<CoordinatorMessage> coordinator;
  private final EvaluationBudget budget;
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
  }

  /** Evaluates and reports; call once per interval. */
  void next() {
    boolean isLimited = run.description().measuring().limitsEvaluation();
    boolean stopsByScores = run.description().limits().stopsEarly();
    if (isLimited && !stopsByScores && !isDue(++intervals)) {
      return;
    }
    if (scoring || (isLimited && !budget.allows(node.clock().nanoTime()))) {
      tasks.whenDone(node.onEachLane(Lane::snapshot), this::report);
      return;
    }
    scoring = true;
    tasks.whenDone(node.score(run.assembly().curvePart(), () -> {}), this::onScores);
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
              tasks.runId(),
              node.name(),
              scores.scores(),
              run.assembly().curvePart().size(),
              scores.consensus()));
      tasks.whenDone(node.onEachLane(Lane::snapshot), this::endEvaluation);
    }
  }

  private void endEvaluation(List<LaneSnapshot> lanes) {
    scoring = false;
    budget.onEvaluated(
        lanes.stream()
            .mapToLong(lane ->
                lane.totals().get(LaneCounter.EVALUATION_NS)
                    - lane.totals().get(LaneCounter.VALIDATION_NS))
            .max()
            .orElse(0));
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
