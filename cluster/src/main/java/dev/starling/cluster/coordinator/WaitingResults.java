package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunOutcome;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.RunResult;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;

/** The finished runs that no client has fetched, oldest first. Used by the coordinator's thread. */
final class WaitingResults {
  static final int MAX_RUNS = 16;

  private final Deque<RunOutcome> outcomes = new ArrayDeque<>();
  private final Logger log;

  WaitingResults(Logger log) {
    this.log = log;
  }

  /** Adds a run if it has a result, and discards the oldest beyond the bound. */
  void add(RunOutcome outcome) {
    if (outcome.finalEvent() instanceof RunEvent.Finished) {
      outcomes.add(outcome);
    }
    if (outcomes.size() > MAX_RUNS) {
      log.warn(
          "run {}: discarding its results, because those of {} later runs wait too",
          outcomes.remove().part().runId(),
          MAX_RUNS);
    }
  }

  /** Returns whether a run was removed. */
  boolean removeIf(Predicate<RunPart> which) {
    return outcomes.removeIf(outcome -> which.test(outcome.part()));
  }

  Optional<RunOutcome> find(RunPart part) {
    return outcomes.stream().filter(outcome -> outcome.part().equals(part)).findFirst();
  }

  List<RunPart> parts() {
    return outcomes.stream().map(RunOutcome::part).toList();
  }

  /** Lists the runs of which one of {@code members} has a model. */
  List<ClusterStatus.WaitingRun> listOn(Set<ActorRef<ReporterMessage>> members) {
    return outcomes.stream()
        .map(outcome -> ((RunEvent.Finished) outcome.finalEventOn(members)).result())
        .filter(RunResult::hasModels)
        .map(result -> new ClusterStatus.WaitingRun(result.runId(), result.seconds(), result.end()))
        .toList();
  }
}
