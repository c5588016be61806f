package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.files.FileMessage.FileChunk;
import dev.starling.cluster.measure.OwnProgress;
import dev.starling.measure.LinkTotals;
import dev.starling.measure.OwnVersions;
import dev.starling.measure.RunProgress;
import dev.starling.run.RunDescription;
import java.util.Comparator;
import java.util.List;

/** The reporter's protocol: commands from the coordinator, and messages between reporters. */
public interface ReporterMessage extends ControlMessage {
  /** The name of the reporter's actor on each node. */
  String ACTOR = "node-reporter";

  /**
   * The coordinator's whole state, sent once per second and after each change. A node stores the
   * newest one for a successor, works towards the plan, and answers with its {@link NodeState}.
   * Each list but {@code queue} has at most one element.
   *
   * @param term increases with each coordinator; a node ignores earlier ones
   * @param sequence increases within a term
   * @param run the description of the run in progress, which may hold a large schema; omitted once
   *     the receiver has confirmed it
   * @param backup the state of that run
   * @param plan the receiver's part in that run
   * @param outcome the last run, if there is one and none is in progress
   * @param queue the run in progress, and then those that wait
   * @param isLast whether the cluster is to shut down after the run
   */
  record Sync(
      long term,
      long sequence,
      ActorRef<CoordinatorMessage> coordinator,
      List<RunDescription> run,
      List<RunBackup> backup,
      List<NodePlan> plan,
      List<RunOutcome> outcome,
      List<QueuedRun> queue,
      boolean isLast)
      implements ReporterMessage {
    public static final Comparator<Sync> BY_AGE =
        Comparator.comparingLong(Sync::term).thenComparingLong(Sync::sequence);

    /** Returns a copy with the description that was omitted. */
    public Sync withRun(RunDescription known) {
      return new Sync(
          term, sequence, coordinator, List.of(known), backup, plan, outcome, queue, isLast);
    }

    /** Returns the number of learners, with which the size of the message grows. */
    public int learners() {
      return backup.stream().mapToInt(each -> each.lives().length).sum()
          + outcome.stream().mapToInt(RunOutcome::learners).sum();
    }
  }

  /**
   * Asks a node for its stored sync and its state, and to obey no coordinator of an earlier term.
   */
  record Recall(long term, ActorRef<CoordinatorMessage> coordinator) implements ReporterMessage {}

  /** Carries the submission of a run that the latest {@link Sync} has in its queue. */
  record Replicate(CoordinatorMessage.Submit submission) implements ReporterMessage {}

  /**
   * Asks a node for its {@link CoordinatorMessage.Replicated}, once per second.
   *
   * @param nodes the size of the cluster; 0 until the coordinator has merged the node's queue
   * @param ended runs that have ended, of which the node may not have heard
   */
  record ListRuns(ActorRef<CoordinatorMessage> replyTo, int nodes, List<RunPart> ended)
      implements ReporterMessage {}

  /** Carries a point of the learning curve, which every node stores. */
  record CurvePoint(RunPart part, RunProgress progress) implements ReporterMessage {}

  /**
   * Requests a chunk of a file that the node stores of a run. A chunk shorter than {@link
   * #MAX_BYTES} is the last, and a missing file is empty.
   */
  record ReadStored(String runId, String name, long offset, ActorRef<FileChunk> replyTo)
      implements ReporterMessage {
    public static final int MAX_BYTES = 1 << 18;

    public ReadStored {
      CoordinatorMessage.RunFile.requireName(name);
    }
  }

  /**
   * Lets the node delete the results of a finished run, which a client has fetched.
   *
   * @param missing the learners whose models the client did not get
   */
  record Release(RunPart part, List<Integer> missing) implements ReporterMessage {}

  /**
   * Requests a part of the state of a moving learner.
   *
   * @param incarnation the incarnation that will start from the state
   */
  record ReadState(
      String runId, int learner, int incarnation, int offset, ActorRef<ReporterMessage> replyTo)
      implements ReporterMessage {}

  /**
   * Answers {@link ReadState}.
   *
   * @param hasAllSteps true only in the last part; see {@link
   *     dev.starling.cluster.lane.LearnerImage}
   */
  record StatePart(
      String runId,
      int learner,
      int incarnation,
      int offset,
      int totalBytes,
      boolean hasAllSteps,
      byte[] bytes)
      implements ReporterMessage {}

  /** Requests a chunk of a local learner's parameters, starting at index {@code from}. */
  record ReadModel(String runId, int learner, int from, ActorRef<ModelPart> replyTo)
      implements ReporterMessage {}

  /** Like {@link ReadModel}, for the learner's test predictions, which only its lane keeps. */
  record ReadPredictions(String runId, int learner, int from, ActorRef<ModelPart> replyTo)
      implements ReporterMessage {}

  /** Requests a page of link statistics, starting at link {@code from}. */
  record ReadLinks(String runId, long from, ActorRef<LinksRead> replyTo)
      implements ReporterMessage {}

  /**
   * Makes the node leave the cluster and exit.
   *
   * @param withAll whether all nodes are leaving, so that nothing can be handed over
   */
  record Leave(boolean withAll) implements ReporterMessage {}

  /**
   * Says who has asked the node at an address to leave. Every node hears it, since any may be the
   * coordinator when that node has gone.
   */
  record NodeStopped(String address, String user) implements ReporterMessage {}

  /** Tells every node that the node at an address leaves because of a fatal error. */
  record NodeFailed(String address) implements ReporterMessage {}

  /**
   * Carries the own versions of a node's tracked learners to another reporter.
   *
   * @param gridElapsedNs the time since row 0 of the sender's grid, when the message was sent
   * @param measuredFrom the sender's proposed or agreed first measured row; -1 during its burn-in
   * @param isOver whether the sender has stopped measuring, because a learner has finished
   */
  record Recorded(
      String runId,
      ActorRef<ReporterMessage> from,
      long gridElapsedNs,
      long measuredFrom,
      boolean isOver,
      OwnVersions own)
      implements ReporterMessage {}

  /** Carries the progress of a lane's learners to another reporter. */
  record Advanced(String runId, OwnProgress progress) implements ReporterMessage {}

  /** Carries the traffic from a node to remote learners to another reporter. */
  record LinkTraffic(String runId, ActorRef<ReporterMessage> from, LinkTotals totals)
      implements ReporterMessage {}
}
