package dev.starling.cluster.reporter;

import dev.starling.cluster.lane.Lane;
import dev.starling.cluster.lane.LaneSnapshot;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.measure.NodeMemory;
import dev.starling.measure.NodeReport;
import dev.starling.measure.ScoredModels;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The end of a run on one node: the clocks stop, frames in flight drain, learners that are not
 * through are saved, and all are scored as they stand. Used by the node's reporter.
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
  private final NodeAccumulator tally;
  private final NodeMemory memoryBefore;
  private final AtomicInteger scores = new AtomicInteger();
  private final long stopNs;
  private final Consumer<CoordinatorMessage> coordinator;
  private final Consumer<CoordinatorMessage.NodeEnded> next;

  /**
   * @param memoryBefore what the node took when no learner was there
   * @param coordinator is told how far the scores are
   * @param next what is done with the end, as the reporter
   */
  RunShutdown(
      NodeContext node,
      RunTasks tasks,
      Executor blocking,
      PreparedRun run,
      NodeAccumulator tally,
      NodeMemory memoryBefore,
      Consumer<CoordinatorMessage> coordinator,
      Consumer<CoordinatorMessage.NodeEnded> next) {
    this.node = node;
    this.tasks = tasks;
    this.blocking = blocking;
    this.run = run;
    this.tally = tally;
    this.memoryBefore = memoryBefore;
    this.coordinator = coordinator;
    this.next = next;
    stopNs = node.clock().nanoTime();
  }

  /**
   * Stops the clocks and goes on from there.
   *
   * @param isToBeSaved whether the run may be resumed from here
   */
  void begin(boolean isToBeSaved) {
    // From here on: a lane with many learners does not even stop at once.
    tasks.every(
        TELL_SCORED,
        () ->
            coordinator.accept(
                new CoordinatorMessage.Scoring(tasks.runId(), node.name(), scores.get())));
    tasks.whenDone(
        node.onEachLane(Lane::stopClocks),
        // Who answers now looks at its stream once more before it answers again, when no lane of
        // this node sends.
        stopped ->
            tasks.whenDone(node.onEachLane(Lane::quietNs), asked -> awaitQuiet(isToBeSaved)));
  }

  private void awaitQuiet(boolean isToBeSaved) {
    tasks.whenDone(
        node.onEachLane(Lane::quietNs),
        quietNs -> {
          boolean drained = quietNs.stream().allMatch(ns -> ns >= QUIET_NS);
          if (drained || node.clock().nanoTime() - stopNs > MAX_DRAIN_NS) {
            tasks.whenDone(save(isToBeSaved), done -> measure());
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

  private void measure() {
    tasks.whenDone(
        node.onEachLane(Lane::snapshot)
            .thenApplyAsync(lanes -> new Stopped(lanes, NodeMemory.measure()), blocking),
        this::score);
  }

  private void score(Stopped stopped) {
    NodeMemory taken = stopped.memory().since(memoryBefore);
    NodeReport report = tally.report(stopped.lanes(), stopNs, false, taken);
    CompletionStage<ScoredModels> validation =
        node.score(run.assembly().data().validation(), scores::incrementAndGet);
    CompletionStage<ScoredModels> test =
        node.score(run.assembly().data().test(), scores::incrementAndGet);
    tasks.whenDone(
        validation.thenCombine(
            test,
            (v, t) ->
                new CoordinatorMessage.NodeEnded(report, v.scores(), t.scores(), v.consensus())),
        ended -> {
          tasks.cancelTimed();
          next.accept(ended);
        });
  }

  /** The lanes as their clocks stood still, and what the node took. */
  private record Stopped(List<LaneSnapshot> lanes, NodeMemory memory) {}
}
