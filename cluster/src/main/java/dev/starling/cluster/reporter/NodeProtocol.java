package dev.starling.cluster.reporter;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeName;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.FaultKind;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.NodePlan;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.QueuedRun;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunOutcome;
import dev.starling.cluster.messages.RunPart;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.cluster.messages.Timers;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.run.RunDescription;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;

/**
 * A node's side of the coordinator's protocol. It stores the newest sync for a successor, follows
 * the plan in it, and answers with the node's state. Time, the network and the lanes are ports, so
 * the protocol also runs in virtual time. Used by one thread.
 */
public final class NodeProtocol {
  /** Time for the submitter to fetch models and links after its run, before a node exits. */
  public static final Duration FETCHING = Duration.ofSeconds(5);

  /** Leaves time for the shutdown within the 60 s that the supplied service files allow. */
  private static final Duration MAX_HAND_OVER = Duration.ofSeconds(40);

  /** Leaves room for crashes that have nothing to do with the run. */
  public static final int MAX_CRASHES = 5;

  /** A run with checkpoints has made lasting progress on a node that has survived it so long. */
  private static final Duration PROGRESS = Duration.ofMinutes(5);

  private final String name;
  private final ActorRef<ReporterMessage> self;
  private final RunHost host;
  private final MessageParts parts;
  private final Timers timers;
  private final NanoClock clock;

  private final NodeQueue queue;

  /** The queued runs whose submissions have arrived, and those that the disk has answered for. */
  private final Set<RunPart> arrived = new HashSet<>();

  private final Map<RunPart, Optional<String>> written = new LinkedHashMap<>();

  /** The queued runs for which this node needs nothing more from their submitters. */
  private final Set<RunPart> ready = new HashSet<>();

  private long term;
  private ActorRef<CoordinatorMessage> coordinator;

  /** The newest sync; null before the first. */
  private ReporterMessage.Sync kept;

  /** The current or the last run; null before the first. */
  private NodeRun run;

  private long states;
  private boolean isStateDue;
  private boolean isLeaving;
  private boolean hasLeft;

  public NodeProtocol(
      String name,
      ActorRef<ReporterMessage> self,
      RunHost host,
      MessageParts parts,
      Timers timers,
      NanoClock clock) {
    this.name = name;
    this.self = self;
    this.host = host;
    this.parts = parts;
    this.timers = timers;
    this.clock = clock;
    queue = new NodeQueue(host.restoreQueue(), host::storeQueue);
  }

  /** Handles a message of the protocol, and ignores all others. */
  public void receive(ReporterMessage message) {
    if (message instanceof ReporterMessage.Sync sync) {
      onSync(sync);
    } else if (message instanceof ReporterMessage.Recall recall) {
      onRecall(recall);
    } else if (message instanceof ReporterMessage.Replicate replicate) {
      onSubmission(replicate.submission());
    } else if (message instanceof ReporterMessage.ListRuns asked) {
      queue.hear(asked.nodes(), asked.ended());
      asked.replyTo().tell(listing(asked.ended()));
    } else if (run != null && message instanceof ReporterMessage.ReadState read) {
      run.learners().answer(read);
    } else if (run != null && message instanceof ReporterMessage.StatePart part) {
      run.learners().onPart(part);
    }
  }

  private CoordinatorMessage.Replicated listing(List<RunPart> ended) {
    List<CoordinatorMessage.Unwritten> unwritten = new ArrayList<>();
    written.forEach((part, failure) ->
        failure.ifPresent(cause -> unwritten.add(new CoordinatorMessage.Unwritten(part, cause))));
    return new CoordinatorMessage.Replicated(
        self,
        List.copyOf(written.keySet()),
        List.copyOf(ready),
        host.results(),
        List.copyOf(unwritten),
        ended);
  }

  /** Notes that the node has been asked to exit, which then does not count as a crash. */
  public void expectExit() {
    queue.close();
  }

  /** Leaves the cluster once other nodes have taken over the learners. Idempotent. */
  public void leave() {
    if (kept == null || kept.backup().isEmpty()) {
      leaveNow();
    } else if (!isLeaving) {
      timers.after(MAX_HAND_OVER, this::giveUpHandOver);
      onChanged();
    }
    isLeaving = true;
  }

  private void giveUpHandOver() {
    long remaining =
        state().learners().stream()
            .filter(held -> held.status().hasSlot() || held.status().isOutgoing())
            .count();
    if (!hasLeft && remaining > 0) {
      host.warn(
          "no other node has taken over %d of this node's learners within %d s: they restart from a checkpoint, from a peer's model, or else untrained"
              .formatted(remaining, MAX_HAND_OVER.toSeconds()));
    }
    leaveNow();
  }

  private void leaveNow() {
    if (!hasLeft) {
      hasLeft = true;
      host.leave();
    }
  }

  private void onRecall(ReporterMessage.Recall recall) {
    // A restarted coordinator has the same address, but must not reuse the term of its syncs.
    boolean isRepeated =
        recall.term() == term
            && recall.coordinator().equals(coordinator)
            && (kept == null || kept.term() < term);
    boolean isAccepted = recall.term() > term || isRepeated;
    if (isAccepted) {
      term = recall.term();
      coordinator = recall.coordinator();
    }
    parts.tell(
        recall.coordinator(),
        new CoordinatorMessage.Recalled(
            recall.term(),
            term,
            isAccepted,
            Stream.ofNullable(kept).toList(),
            queue.submissions(),
            queue.offer(),
            state()));
  }

  private void onSubmission(CoordinatorMessage.Submit submission) {
    RunPart part = RunPart.of(submission.run());
    int place = queue.parts().indexOf(part);
    if (place < 0 || !arrived.add(part)) {
      return;
    }
    queue.add(submission);
    if (submission.owner().isEmpty()) {
      written.put(part, Optional.empty());
    } else {
      host.accept(
          submission,
          place > 0,
          failure -> {
            written.put(part, failure);
            coordinator.tell(listing(List.of()));
          },
          () -> ready.add(part));
    }
  }

  /**
   * Returns what to store of the outcome of a run that {@code before} has queued, and so only once.
   */
  private Stream<StoredOutcome> resultsOf(RunOutcome outcome, List<QueuedRun> before) {
    Optional<RunDescription> description =
        Stream.concat(
                Stream.ofNullable(run).map(NodeRun::description),
                queue.submissions().stream().map(CoordinatorMessage.Submit::run))
            .filter(each -> RunPart.of(each).equals(outcome.part()))
            .findFirst();
    RunEvent end = outcome.finalEvent();
    int index = end instanceof RunEvent.Finished done ? done.result().nodes().indexOf(self) : -1;
    return before.stream()
        .filter(_ -> !(end instanceof RunEvent.Unknown))
        .filter(queued -> queued.part().equals(outcome.part()) && !queued.owner().isEmpty())
        .flatMap(queued ->
            description
                .map(known -> new StoredOutcome(known, queued.owner(), end, index))
                .stream());
  }

  private void onSync(ReporterMessage.Sync sync) {
    if (sync.term() < term
        || (kept != null && ReporterMessage.Sync.BY_AGE.compare(sync, kept) <= 0)) {
      return;
    }
    boolean isNewCoordinator = kept != null && kept.term() < sync.term();
    List<QueuedRun> before = kept == null ? List.of() : kept.queue();
    term = sync.term();
    coordinator = sync.coordinator();
    kept = sync.run().size() < sync.backup().size() ? sync.withRun(run.description()) : sync;
    if (!sync.queue().equals(before)) {
      List<StoredOutcome> results =
          sync.outcome().stream().flatMap(outcome -> resultsOf(outcome, before)).toList();
      results.forEach(host::keepResults);
      queue.follow(
          sync.queue(),
          results.stream()
              .filter(StoredOutcome::isUsable)
              .map(each -> RunPart.of(each.run()))
              .toList());
      List.of(arrived, written.keySet(), ready).forEach(runs -> runs.retainAll(queue.parts()));
    }
    if (sync.backup().isEmpty()) {
      onRunOver();
    } else {
      follow(kept.run().get(0), sync.plan().get(0), sync.backup().get(0));
    }
    if (isNewCoordinator && run != null) {
      run.tellClients();
    }
    tell(state());
  }

  private void onRunOver() {
    if (run != null) {
      run.stop();
      queue.close();
    }
    if (isLeaving) {
      timers.after(FETCHING, this::leaveNow);
    }
  }

  private void follow(RunDescription description, NodePlan plan, RunBackup backup) {
    if (run == null || !run.description().equals(description)) {
      run = new NodeRun(description, this, host, clock);
      open(run, backup.secret());
    }
    run.follow(plan, backup);
    if (plan.leaves() && !hasLeft) {
      if (!isLeaving) {
        host.warn("told to leave the cluster");
      }
      leaveNow();
    }
  }

  private void open(NodeRun next, RunSecret secret) {
    RunDescription description = next.description();
    int crashes = queue.open(RunPart.of(description));
    if (crashes >= MAX_CRASHES) {
      String cause =
          "it has died %d times in a row during this run, which may be the cause, and does not start the run again: see its log, and the kernel's for a lack of memory"
              .formatted(crashes);
      next.onFailed(new NodeState.Failure(NodeName.before(name, cause), FaultKind.OTHER));
      return;
    }
    host.open(description, secret, next);
    if (crashes > 0 && (description.checkpoints().isOn() || description.isSavedOnNodes())) {
      timers.after(
          PROGRESS,
          () -> {
            if (next.equals(run)) {
              queue.forgive();
            }
          });
    }
  }

  /** Sends the state soon, without waiting for the next sync. */
  void onChanged() {
    if (!isStateDue) {
      isStateDue = true;
      timers.afterBurst(
          learners(),
          () -> {
            isStateDue = false;
            run.applyChurn();
            tell(state());
          });
    }
  }

  private NodeState state() {
    if (kept != null && !kept.backup().isEmpty()) {
      return run.state(++states, kept, isLeaving);
    }
    return new NodeState(
        self,
        name,
        ++states,
        kept == null ? 0 : kept.term(),
        kept == null ? 0 : kept.sequence(),
        -1,
        List.of(),
        List.of(),
        -1,
        false,
        false,
        isLeaving,
        List.of());
  }

  void tell(CoordinatorMessage message) {
    parts.tell(coordinator, message, learners());
  }

  private int learners() {
    return kept == null ? 0 : kept.learners();
  }

  String name() {
    return name;
  }

  ActorRef<ReporterMessage> self() {
    return self;
  }
}
