package dev.starling.cluster.reporter;

import dev.starling.cluster.NodeName;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.NodePlan;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.python.PythonCall;
import dev.starling.run.AnnealVote;
import dev.starling.run.RunDescription;
import dev.starling.summary.RunEnd;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;

/**
 * One node's progress through one run: works towards the latest plan. Used by the reporter's
 * thread.
 */
final class NodeRun implements RunHost.Listener {
  private final RunDescription description;
  private final NodeProtocol protocol;
  private final RunHost host;
  private final NanoClock clock;
  private final HostedLearners learners;

  private int localSamples = -1;
  private List<NodeState.Prepared> prepared = List.of();
  private List<NodeState.Failure> failure = List.of();
  private List<String> clients = List.of();

  /**
   * The latest plan, and the ones whose placement and live learners the host has; null before the
   * first.
   */
  private NodePlan plan;

  private NodePlan connected;
  private NodePlan changed;
  private boolean isConnected;
  private boolean hasBegun;
  private long startNs;
  private boolean isEndRequested;
  private boolean hasStopped;
  private boolean hasMetTarget;

  /** Whether the run has ended so that its automatic checkpoints are about to be deleted. */
  private boolean isComplete;

  private CoordinatorMessage.NodeEnded end;

  /** Whether the client has been told of the present overdue call. */
  private boolean hasToldOverdue;

  NodeRun(RunDescription description, NodeProtocol protocol, RunHost host, NanoClock clock) {
    this.description = description;
    this.protocol = protocol;
    this.host = host;
    this.clock = clock;
    learners =
        new HostedLearners(description.id(), host, protocol.self(), clock, protocol::onChanged);
  }

  RunDescription description() {
    return description;
  }

  HostedLearners learners() {
    return learners;
  }

  void follow(NodePlan next, RunBackup backup) {
    isEndRequested = backup.isEndRequested();
    if (end != null && next.repeatsResult()) {
      report(end);
    }
    MembershipEvents events = backup.membershipEvents();
    tellResumed(
        learners.resumedAmong(
            Stream.concat(events.missing().stream(), events.unlisted().losses().stream())));
    if (prepared.isEmpty() || hasStopped) {
      return;
    }
    plan = next;
    hasMetTarget = backup.ending() && backup.end() == RunEnd.ACCURACY;
    isComplete = backup.ending() && ResultStore.COMPLETE.contains(backup.end());
    if (backup.anneal().isPresent()) {
      host.anneal(backup.anneal());
    }
    if (plan.goal().includes(NodePlan.Goal.CONNECT)) {
      connect();
    }
    if (plan.goal().includes(NodePlan.Goal.RUN) && !hasBegun) {
      hasBegun = true;
      startNs = clock.nanoTime() - backup.elapsedNs();
      host.begin(backup.elapsedNs());
    }
    applyChurn();
    learners.follow(plan);
    if (plan.goal() == NodePlan.Goal.STOP) {
      stop();
    }
  }

  private void connect() {
    if (connected == null
        || !connected.routes().equals(plan.routes())
        || !Arrays.equals(connected.nodeByLearner(), plan.nodeByLearner())) {
      connected = plan;
      isConnected = false;
      host.connect(
          plan.routes(),
          plan.nodeByLearner(),
          () -> {
            isConnected = true;
            protocol.onChanged();
          });
    }
  }

  /**
   * Passes on what the lanes lack of the churn plan, also to learners that have just taken a slot.
   */
  void applyChurn() {
    if (!hasBegun || hasStopped) {
      return;
    }
    // The lanes start with the learners that are live at first.
    long[] first = description.churn().liveAtFirst(description.learners()).toLongArray();
    boolean isNew =
        changed == null
            ? !Arrays.equals(first, plan.live()) || !Arrays.equals(first, plan.known())
            : !Arrays.equals(changed.live(), plan.live())
                || !Arrays.equals(changed.known(), plan.known());
    List<LearnerChange> changes = learners.takeChurn(plan.churn());
    boolean hasOtherLearners = changed != null && !Arrays.equals(changed.hosted(), plan.hosted());
    changed = plan;
    if (isNew || hasOtherLearners || !changes.isEmpty()) {
      host.change(changes, BitSet.valueOf(plan.live()), BitSet.valueOf(plan.known()));
    }
  }

  /** Stops the run on this node in any phase. Idempotent. */
  void stop() {
    if (!hasStopped) {
      hasStopped = true;
      learners.cancelMoves();
      host.stop(
          hasBegun
              && !(isComplete && description.checkpoints().isAutomatic())
              && learners.hasUnfinished(BitSet.valueOf(plan.live())),
          hasMetTarget,
          ended -> {
            end =
                ended.withFailure(
                    failure.stream()
                        .filter(NodeState.Failure::isOfCode)
                        .map(NodeState.Failure::cause)
                        .findFirst()
                        .orElse(""));
            report(end);
          });
    }
  }

  NodeState state(long sequence, ReporterMessage.Sync applied, boolean isLeaving) {
    return new NodeState(
        protocol.self(),
        protocol.name(),
        sequence,
        applied.term(),
        applied.sequence(),
        localSamples,
        prepared,
        failure,
        hasBegun ? clock.nanoTime() - startNs : -1,
        isConnected,
        end != null,
        isLeaving,
        learners.list());
  }

  void tellClients() {
    CoordinatorMessage.ClientsNamed named =
        new CoordinatorMessage.ClientsNamed(description.id(), clients);
    if (named.isWorthSending()) {
      report(named);
    }
  }

  @Override
  public void onCounted(int samples) {
    localSamples = samples;
    protocol.onChanged();
  }

  @Override
  public void onPrepared(NodeState.Prepared measured, List<String> clientByLearner) {
    prepared = List.of(measured);
    clients = clientByLearner;
    tellClients();
    protocol.onChanged();
  }

  @Override
  public void onFailed(NodeState.Failure next) {
    // The end of a run breaks off the code of a node that has not begun.
    boolean isOver = end != null || (hasStopped && !hasBegun);
    if (next.isOfCode()
        ? failure.isEmpty() && !isOver
        : failure.stream().allMatch(NodeState.Failure::isOfCode)) {
      failure = Stream.concat(failure.stream(), Stream.of(next)).toList();
      protocol.onChanged();
    }
  }

  @Override
  public void onSlowCalls(List<PythonCall> calls) {
    PythonCall longest = calls.getFirst();
    report(
        new CoordinatorMessage.Blocked(
            description.id(), protocol.name(), longest.text(), longest.seconds()));
    boolean mustEnd = isEndRequested || hasStopped;
    if (longest.isOverdue() && !hasToldOverdue && !mustEnd) {
      onNotice(longest.text() + "; the run waits for it until it is stopped or its time is up");
    }
    hasToldOverdue = longest.isOverdue();
    calls.stream()
        .filter(PythonCall::isOverdue)
        .filter(call -> mustEnd || (!hasBegun && call.outlasts(description.limits().seconds())))
        .forEach(call -> call.abandon().run());
  }

  @Override
  public void onNotice(String line) {
    host.warn(line);
    report(new CoordinatorMessage.Notice(description.id(), NodeName.before(protocol.name(), line)));
  }

  @Override
  public void onFinished(int learner) {
    learners.onFinished(learner);
  }

  @Override
  public void onVoted(AnnealVote vote) {
    report(new CoordinatorMessage.Voted(description.id(), protocol.name(), vote));
  }

  @Override
  public void onResumed(ResumedLearner back) {
    learners.onResumed(back);
    tellResumed(List.of(back));
  }

  private void tellResumed(List<ResumedLearner> resumed) {
    if (!resumed.isEmpty()) {
      report(new CoordinatorMessage.Resumed(description.id(), protocol.name(), resumed));
    }
  }

  @Override
  public void onLeft(int learner, long updates) {
    protocol.leave();
    learners.onLeft(learner, updates);
  }

  @Override
  public void report(CoordinatorMessage message) {
    protocol.tell(message);
  }
}
