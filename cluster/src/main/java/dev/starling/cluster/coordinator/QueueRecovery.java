package dev.starling.cluster.coordinator;

import dev.starling.checkpoint.CheckpointSurvey;
import dev.starling.checkpoint.CheckpointSurvey.Header;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.RestoredQueue;
import dev.starling.cluster.messages.RunPart;
import dev.starling.run.Checkpoints;
import dev.starling.run.RunDescription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.agrona.concurrent.NanoClock;

/**
 * Brings back the runs that the nodes have stored, and decides when and from where an interrupted
 * run starts again. No node's copy of the queue is the true one, since each may have been down for
 * a time: a run is queued if any node has it and none knows of its end. Used by one thread.
 */
final class QueueRecovery {
  /** Shorter than the silence after which an attached client gives up. */
  static final Duration NODES_TIMEOUT = Duration.ofSeconds(45);

  private static final double NANOS = 1e9;

  private final RunQueue queue;
  private final NanoClock clock;
  private final List<RestoredQueue.Saved> checkpoints = new ArrayList<>();

  /** The restored runs that the nodes which are still absent may have trained. */
  private final Set<RunPart> doubtful = new HashSet<>();

  /** The size of the cluster for which the next run waits; 0 if it does not wait. */
  private int awaitedNodes;

  private long sinceNs;

  QueueRecovery(RunQueue queue, NanoClock clock) {
    this.queue = queue;
    this.clock = clock;
  }

  /**
   * Merges a node's queue. Idempotent.
   *
   * @param isBusy whether the first run of the queue is in progress
   */
  void merge(RestoredQueue offer, boolean isBusy) {
    offer.queue().ended().forEach(queue::noteEnded);
    boolean hasGrown = queue.merge(offer.queue().runs(), offer.submissions(), isBusy);
    if (isBusy) {
      return;
    }
    checkpoints.addAll(offer.checkpoints());
    if (hasGrown) {
      offer.queue().runs().forEach(run -> doubtful.add(run.part()));
    }
    // A coordinator that takes over during the wait has the queue already.
    if (hasGrown || queue.first().filter(run -> run.starts() > 0).isPresent()) {
      await(offer.queue().nodes());
    }
  }

  /** Lets the next run wait for nodes that may have its checkpoints, its data, or its results. */
  void await(int nodes) {
    sinceNs = awaitedNodes == 0 ? clock.nanoTime() : sinceNs;
    awaitedNodes = Math.max(awaitedNodes, nodes);
  }

  int awaitedNodes() {
    return awaitedNodes;
  }

  /**
   * Ends the wait if {@code nodes}, which have offered their queues, are enough, or at its timeout.
   */
  void check(int nodes) {
    if (awaitedNodes > 0 && nodes >= awaitedNodes) {
      doubtful.clear();
    }
    if (nodes >= awaitedNodes || clock.nanoTime() - sinceNs >= NODES_TIMEOUT.toNanos()) {
      awaitedNodes = 0;
    }
  }

  /** Returns why a run must not be started once more. */
  Optional<String> obstacle(QueuedRun next, RunDescription run) {
    if (next.starts() > Checkpoints.MAX_RESTARTS) {
      return Optional.of(
          "it was interrupted %d times, and is not started again".formatted(next.starts()));
    }
    boolean mayHaveRun = next.starts() > 0 || doubtful.contains(next.part());
    return mayHaveRun && run.privacy().isEnabled() && savedOf(next.part()).isEmpty()
        ? Optional.of(
            "its nodes went down, and without checkpoints a second start could spend the privacy budget twice: set checkpoint.dir to a shared directory")
        : Optional.empty();
  }

  /** Returns a run as it starts now, which is from its newest checkpoints if it has any. */
  RunDescription start(QueuedRun next, RunDescription run) {
    List<Header> saved = savedOf(next.part());
    checkpoints.clear();
    queue.noteStart(next);
    Checkpoints again = run.checkpoints().restarted(next.starts());
    if (!saved.isEmpty()) {
      double seconds = saved.stream().mapToLong(Header::runNs).max().orElseThrow() / NANOS;
      long updates = saved.stream().mapToLong(Header::updates).sum();
      again = again.resumed(again.part(), seconds).after(updates);
    }
    return run.withCheckpoints(again);
  }

  private List<Header> savedOf(RunPart part) {
    return CheckpointSurvey.merge(
            checkpoints.stream()
                .filter(saved -> saved.part().equals(part))
                .map(RestoredQueue.Saved::survey)
                .toList())
        .newest();
  }
}
