package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.messages.CoordinatorMessage.Submit;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.StoredQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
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

  /** The runs that no node's stale copy of the queue may bring back, oldest first. */
  private final SequencedSet<RunPart> ended = new LinkedHashSet<>();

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
        .ifPresent(old -> discard(old.part()));
    if (used.contains(part)
        || ended.contains(part)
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
        new QueuedRun(part, submit.owner(), submit.submitter(), false, "", 0), Optional.of(submit));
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
                run.part(),
                run.owner(),
                run.client(),
                true,
                by.equals(run.owner()) ? "" : by,
                run.starts()))
        .ifPresent(run -> runs.put(run.part(), run));
  }

  /** Gives a waiting run another client. */
  void follow(QueuedRun run, ActorRef<RunEvent> client) {
    runs.put(
        run.part(),
        new QueuedRun(
            run.part(), run.owner(), client, run.isStopped(), run.stoppedBy(), run.starts()));
  }

  void noteStart(QueuedRun run) {
    setStarts(run, run.starts() + 1);
  }

  private void setStarts(QueuedRun run, int starts) {
    runs.put(
        run.part(),
        new QueuedRun(
            run.part(), run.owner(), run.client(), run.isStopped(), run.stoppedBy(), starts));
  }

  /**
   * Adds the runs of a restarted node's queue that this queue lacks, each before the runs that
   * follow it there. Takes over the stops and starts that only that node knows of.
   *
   * @param isBusy whether the first run is in progress, and so keeps its place
   * @return whether a run has been added
   */
  boolean merge(List<QueuedRun> offered, List<Submit> submitted, boolean isBusy) {
    List<QueuedRun> order = new ArrayList<>(all());
    int place = order.size();
    for (QueuedRun run : offered.reversed()) {
      int known = order.stream().map(QueuedRun::part).toList().indexOf(run.part());
      Optional<Submit> submission =
          submitted.stream().filter(each -> RunPart.of(each.run()).equals(run.part())).findAny();
      if (known >= 0) {
        place = Math.min(place, Math.max(known, isBusy ? 1 : 0));
      } else if (submission.isPresent()
          && !hasEnded(run.part())
          && find(run.part().runId()).isEmpty()) {
        order.add(place, run);
      } else {
        continue;
      }
      submission.ifPresent(submit -> submissions.putIfAbsent(run.part(), submit));
    }
    boolean hasGrown = order.size() > runs.size();
    runs.clear();
    order.forEach(run -> runs.put(run.part(), run));
    for (QueuedRun run : offered) {
      QueuedRun known = runs.get(run.part());
      if (known != null) {
        setStarts(known, Math.max(known.starts(), run.starts()));
        if (run.isStopped()) {
          stop(run.part().runId(), run.stoppedBy());
        }
      }
    }
    return hasGrown;
  }

  /** Notes that a run has ended for good. It may still be in the queue, from a stale copy. */
  void noteEnded(RunPart part) {
    if (ended.add(part) && ended.size() > StoredQueue.MAX_ENDED) {
      ended.removeFirst();
    }
  }

  boolean hasEnded(RunPart part) {
    return ended.contains(part);
  }

  List<RunPart> ended() {
    return List.copyOf(ended);
  }

  /** Removes a run that leaves no outcome. */
  void discard(RunPart part) {
    remove(part);
    noteEnded(part);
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
