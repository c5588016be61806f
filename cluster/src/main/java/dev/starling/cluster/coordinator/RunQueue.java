package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.CoordinatorMessage.Submit;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which runs a cluster accepts, and their order: first come, first served. A run stays
 * until it has ended, so the first one is in progress or about to start. A stopped run stays until
 * its turn, when the nodes store who stopped it for an owner who is not attached. Sends nothing and
 * reads no clock. Used by one thread.
 */
final class RunQueue {
  /** Bounds the queued runs and the unfetched results together, so that every result has room. */
  static final int MAX_RUNS = 100;

  private final Map<RunPart, QueuedRun> runs = new LinkedHashMap<>();
  private final Map<RunPart, Submit> submissions = new HashMap<>();

  /** Two runs with one id would share their directory and their frames. */
  private final Set<RunPart> used = new HashSet<>();

  /**
   * Appends a run. A client may repeat its submission, which then keeps its place.
   *
   * @param unfetched the ids of the runs whose results the nodes store
   * @return the reason for a refusal
   */
  Optional<String> add(Submit submit, Set<String> unfetched) {
    RunPart part = RunPart.of(submit.run());
    if (submission(part)
        .filter(known -> known.submitter().equals(submit.submitter()))
        .isPresent()) {
      return Optional.empty();
    }
    // A resumed run does not wait for the turn of a part that was stopped in the queue.
    find(part.runId())
        .filter(old -> old.part().number() < part.number() && !active().contains(old))
        .ifPresent(old -> remove(old.part()));
    if (used.contains(part)
        || find(part.runId()).isPresent()
        || (part.number() == 0 && unfetched.contains(part.runId()))) {
      return Optional.of(
          "run id " + part.runId() + " has already been used on this cluster: choose another id");
    }
    if (!submit.waits() && !active().isEmpty()) {
      QueuedRun first = active().get(0);
      return Optional.of(
          "run %s%s is in progress: stop it or wait for it to finish"
              .formatted(
                  first.part().runId(), first.owner().isEmpty() ? "" : " of " + first.owner()));
    }
    if (runs.size() + unfetched.size() >= MAX_RUNS) {
      return Optional.of(
          "the nodes have room for the results of %d runs, and %d are unfetched and %d queued: starling status lists them, and starling fetch makes room"
              .formatted(MAX_RUNS, unfetched.size(), runs.size()));
    }
    restore(
        new QueuedRun(part, submit.owner(), submit.submitter(), false, ""), Optional.of(submit));
    return Optional.empty();
  }

  /**
   * Appends a run of the previous coordinator's queue.
   *
   * @param submission may be empty only for the run in progress
   */
  void restore(QueuedRun run, Optional<Submit> submission) {
    runs.put(run.part(), run);
    submission.ifPresent(submit -> submissions.put(run.part(), submit));
  }

  /**
   * Marks a run as stopped; the first request counts.
   *
   * @param by the user who asks; empty for the run's own client
   */
  void stop(String runId, String by) {
    find(runId)
        .filter(run -> !run.isStopped())
        .map(run ->
            new QueuedRun(
                run.part(), run.owner(), run.client(), true, by.equals(run.owner()) ? "" : by))
        .ifPresent(run -> runs.put(run.part(), run));
  }

  /** Gives a waiting run another client. */
  void follow(QueuedRun run, ActorRef<RunEvent> client) {
    runs.put(
        run.part(),
        new QueuedRun(run.part(), run.owner(), client, run.isStopped(), run.stoppedBy()));
  }

  void remove(RunPart part) {
    runs.remove(part);
    submissions.remove(part);
    used.add(part);
  }

  Optional<QueuedRun> first() {
    return runs.values().stream().findFirst();
  }

  Optional<QueuedRun> find(String runId) {
    return runs.values().stream().filter(run -> run.part().runId().equals(runId)).findFirst();
  }

  Optional<Submit> submission(RunPart part) {
    return Optional.ofNullable(submissions.get(part));
  }

  List<QueuedRun> all() {
    return List.copyOf(runs.values());
  }

  /** Returns the runs that are in progress or will be: a stopped first run is still ending. */
  List<QueuedRun> active() {
    return all().stream().filter(run -> !run.isStopped() || run.equals(all().get(0))).toList();
  }
}
