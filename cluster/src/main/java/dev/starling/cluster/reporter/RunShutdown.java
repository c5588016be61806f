package dev.starling.cluster.reporter;

import dev.starling.cluster.lane.Lane;
import dev.starling.cluster.lane.LaneSnapshot;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.NodeMemory;
import dev.starling.measure.NodeReport;
import dev.starling.measure.ScoredModels;
import dev.starling.run.BestModel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Ends a run on one node: stops the clocks, drains frames in flight, checkpoints unfinished
 * learners, and evaluates all models. Used by the node's reporter.
 */
final class RunShutdown {
  private static final Duration TELL_SCORED = Duration.ofSeconds(1);
  private static final Duration DRAIN_CHECK = Duration.ofMillis(20);
  private static final long QUIET_NS = 50_000_000;
  private static final long MAX_DRAIN_NS = 2_000_000_000;

  private final NodeContext node;
  private final RunTasks tasks;
  private final Executor blocking;
  private final PreparedRun run;
  private final NodeAccumulator accumulator;
  private final NodeMemory memoryBefore;
  private final AtomicInteger scores = new AtomicInteger();
  private final long stopNs;
  private final boolean hasMetTarget;
  private final Consumer<CoordinatorMessage> coordinator;
  private final Consumer<CoordinatorMessage.NodeEnded> next;

  /**
   * Creates the shutdown.
   *
   * @param memoryBefore the node's memory use before it had learners
   * @param hasMetTarget whether {@code run.until} has ended the run
   * @param coordinator receives the progress of the evaluation
   * @param next receives the result, on the reporter's thread
   */
  RunShutdown(
      NodeContext node,
      RunTasks tasks,
      Executor blocking,
      PreparedRun run,
      NodeAccumulator accumulator,
      NodeMemory memoryBefore,
      boolean hasMetTarget,
      Consumer<CoordinatorMessage> coordinator,
      Consumer<CoordinatorMessage.NodeEnded> next) {
    this.node = node;
    this.tasks = tasks;
    this.blocking = blocking;
    this.run = run;
    this.accumulator = accumulator;
    this.memoryBefore = memoryBefore;
    this.hasMetTarget = hasMetTarget;
    this.coordinator = coordinator;
    this.next = next;
    stopNs = node.clock().nanoTime();
  }

  /**
   * Starts the sequence.
   *
   * @param isToBeSaved whether to write checkpoints, so that the run can be resumed
   */
  void begin(boolean isToBeSaved) {
    // Report progress from the start: a lane with many learners takes time even to stop.
    tasks.every(
        TELL_SCORED,
        () ->
            coordinator.accept(
                new CoordinatorMessage.Scoring(tasks.runId(), node.name(), scores.get())));
    tasks.whenDone(
        node.onEachLane(Lane::stopClocks),
        // Discard the first answer, so that each lane polls its stream once more after all lanes
        // have stopped sending.
        stopped ->
            tasks.whenDone(node.onEachLane(Lane::quietNs), asked -> awaitQuiet(isToBeSaved)));
  }

  private void awaitQuiet(boolean isToBeSaved) {
    tasks.whenDone(
        node.onEachLane(Lane::quietNs),
        quietNs -> {
          boolean drained = quietNs.stream().allMatch(ns -> ns >= QUIET_NS);
          if (drained || node.clock().nanoTime() - stopNs > MAX_DRAIN_NS) {
            tasks.whenDone(
                save(isToBeSaved).thenCompose(done -> restoreBestModels()), done -> measure());
          } else {
            tasks.later(() -> awaitQuiet(isToBeSaved), DRAIN_CHECK);
          }
        });
  }

  private CompletionStage<?> save(boolean isToBeSaved) {
    return isToBeSaved
        ? node.onEachLane(Lane::saveLast).thenCompose(done -> run.flushCheckpoints())
        : CompletableFuture.completedFuture(null);
  }

  /** Lets the last models compete too, then restores the best. Checkpoints keep the last ones. */
  private CompletionStage<List<Boolean>> restoreBestModels() {
    return hasMetTarget || BestModel.isKeptIn(run.description())
        ? node.score(run.assembly().curvePart(), () -> {})
            .thenCompose(scored ->
                node.onEachLane(
                    lane -> lane.restoreBestModels(hasMetTarget, scores::incrementAndGet)))
        : CompletableFuture.completedFuture(List.of());
  }

  private void measure() {
    tasks.whenDone(
        node.onEachLane(Lane::snapshot)
            .thenApplyAsync(
                lanes -> new Stopped(lanes, NodeMemory.measure(run.description().learners())),
                blocking),
        this::score);
  }

  private void score(Stopped stopped) {
    NodeMemory taken = stopped.memory().since(memoryBefore);
    NodeReport report = accumulator.report(stopped.lanes(), stopNs, false, taken);
    // These scores only rank the learners, for which the curve's rows suffice.
    CompletionStage<ScoredModels> validation =
        node.score(run.assembly().curvePart(), scores::incrementAndGet);
    CompletionStage<ScoredModels> test =
        node.score(run.assembly().data().test(), scores::incrementAndGet);
    tasks.whenDone(
        validation.thenCombine(
            test,
            (v, t) ->
                new CoordinatorMessage.NodeEnded(
                    report,
                    LearnerScore.withDivergenceOf(t.scores(), v.scores()),
                    LearnerScore.withDivergenceOf(v.scores(), t.scores()),
                    v.consensus())),
        ended -> {
          tasks.cancelTimed();
          next.accept(ended);
        });
  }

  /** The lanes' final snapshots, and the node's memory use. */
  private record Stopped(List<LaneSnapshot> lanes, NodeMemory memory) {}
}
