package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.check.Check;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.measure.LearnerUpdates;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.NodeReport;
import dev.starling.run.AnnealVote;
import dev.starling.run.RunDescription;
import java.util.List;

/** The coordinator's protocol. */
public interface CoordinatorMessage extends ControlMessage {

  /**
   * Queues a run. Idempotent.
   *
   * @param isSealed whether frames that leave a machine are encrypted and authenticated
   * @param owner the submitter's name; if it is empty, the nodes store no results
   * @param waits whether the run waits for a busy cluster, and is not refused
   * @param files the submitter's run directory so far, which the nodes store with the results
   */
  record Submit(
      RunDescription run,
      boolean isSealed,
      ActorRef<RunEvent> submitter,
      String owner,
      boolean waits,
      List<RunFile> files)
      implements CoordinatorMessage {
    /** Creates the submission of a program that hosts a node, and reads the results from it. */
    public Submit(RunDescription run, boolean isSealed, ActorRef<RunEvent> submitter) {
      this(run, isSealed, submitter, "", false, List.of());
    }
  }

  /** A file directly in a run directory. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record RunFile(String name, byte[] bytes) {
    public RunFile {
      requireName(name);
    }

    /** Returns {@code name}, and refuses one that could lead out of the directory. */
    public static String requireName(String name) {
      Check.argument(name.matches("\\w[\\w.-]*"), "'%s' is not the name of a run's file", name);
      return name;
    }
  }

  /**
   * Answers {@link ReporterMessage.ListRuns}.
   *
   * @param received the queued runs whose submissions the node has
   * @param ready those for which it needs nothing more from their submitters
   * @param results the finished runs that it stores
   * @param unwritten those of {@code received} that it could not write to its disk
   * @param ended repeats those of the request
   */
  record Replicated(
      ActorRef<ReporterMessage> reporter,
      List<RunPart> received,
      List<RunPart> ready,
      List<ClusterStatus.WaitingRun> results,
      List<Unwritten> unwritten,
      List<RunPart> ended)
      implements CoordinatorMessage {}

  /** A submission that a node could not store; {@code cause} is one line that names the node. */
  record Unwritten(RunPart part, String cause) {}

  /**
   * Makes {@code follower} the only receiver of a run's events. For a finished run, only the final
   * event is sent.
   *
   * @param part the part of the run, from 0
   */
  record Follow(String runId, int part, ActorRef<RunEvent> follower)
      implements CoordinatorMessage {}

  /** Passes {@link ReporterMessage.Release} to the nodes. */
  record Release(RunPart part, List<Integer> missing) implements CoordinatorMessage {}

  /**
   * Ends a run early, with a result, or takes it out of the queue.
   *
   * @param by the user who asks; empty for the run's own client
   */
  record EndRun(String runId, String by) implements CoordinatorMessage {}

  /**
   * Makes a node leave the cluster and exit; an empty name means all nodes.
   *
   * @param by the user who asks
   */
  record StopNodes(String node, String by) implements CoordinatorMessage {}

  /**
   * Announces another partition of this cluster, or a node that is looking for the cluster.
   *
   * @param from one of its nodes, as {@code HOST:PORT}
   */
  record Greet(String from) implements CoordinatorMessage {}

  record GetStatus(ActorRef<ClusterStatus> replyTo) implements CoordinatorMessage {}

  /** Reports periodically that a node is alive and reading data; see {@link RunEvent.Loading}. */
  record NodeLoading(String runId, String node, double share, boolean isReceiving)
      implements CoordinatorMessage {}

  /**
   * Answers {@link ReporterMessage.Recall}.
   *
   * @param term the highest term that the node has accepted
   * @param isAccepted whether the node has accepted {@code askedTerm}
   * @param kept the node's newest sync; empty without one
   * @param submissions those that the node has of the queued runs
   */
  record Recalled(
      long askedTerm,
      long term,
      boolean isAccepted,
      List<ReporterMessage.Sync> kept,
      List<Submit> submissions,
      RestoredQueue restored,
      NodeState state)
      implements CoordinatorMessage {}

  /**
   * Reports the progress of a node's final evaluation.
   *
   * @param scores evaluations completed so far, out of two per learner, or three if the run keeps
   *     its best models
   */
  record Scoring(String runId, String node, int scores) implements CoordinatorMessage {}

  /** Confirms that a client has received the final event of its run. */
  record Receipt(ActorRef<RunEvent> client) implements CoordinatorMessage {}

  /**
   * Reports that lost or migrated learners have resumed on a node. Repeated while the backup lists
   * them as missing.
   */
  record Resumed(String runId, String node, List<ResumedLearner> learners)
      implements CoordinatorMessage {
    public Resumed {
      learners = List.copyOf(learners);
    }
  }

  /** Reports that a restarted or moved learner may take no further step of DP-SGD. */
  record StepsRefused(String runId, int learner, String reason) implements CoordinatorMessage {
    /** Returns one line for the user. */
    public String text() {
      return "learner %d takes no further step of DP-SGD, because %s; put checkpoint.dir on a shared file system"
          .formatted(learner, reason);
    }
  }

  /**
   * Carries a node's periodic report.
   *
   * @param updates the counts from which the node's learners continue if the node is lost
   */
  record Reported(NodeReport report, List<LearnerUpdates> updates) implements CoordinatorMessage {
    public Reported {
      updates = List.copyOf(updates);
    }
  }

  /**
   * Carries the validation scores of a node's learners.
   *
   * @param samples number of samples evaluated; 0 if unknown
   * @param consensus moments of the node's models, which the coordinator merges over nodes
   */
  record Scored(
      String runId, String node, List<LearnerScore> scores, int samples, ConsensusMoments consensus)
      implements CoordinatorMessage {
    public Scored {
      scores = List.copyOf(scores);
    }
  }

  /** Carries a learner's vote on the anneal of a plateau schedule. */
  record Voted(String runId, String node, AnnealVote vote) implements CoordinatorMessage {}

  /**
   * Reports the longest of a node's slow calls of Python; sent once per second.
   *
   * @param call one line
   */
  record Blocked(String runId, String node, String call, double seconds)
      implements CoordinatorMessage {}

  /** Carries a line of a node for the run's client. */
  record Notice(String runId, String text) implements CoordinatorMessage {}

  /**
   * Carries a node's final report and scores.
   *
   * @param failure the first failure of the run's code on the node, whose state may arrive later;
   *     empty without one
   */
  record NodeEnded(
      NodeReport report,
      List<LearnerScore> validation,
      List<LearnerScore> test,
      ConsensusMoments consensus,
      String failure)
      implements CoordinatorMessage {
    public NodeEnded {
      validation = List.copyOf(validation);
      test = List.copyOf(test);
    }

    public NodeEnded(
        NodeReport report,
        List<LearnerScore> validation,
        List<LearnerScore> test,
        ConsensusMoments consensus) {
      this(report, validation, test, consensus, "");
    }

    public NodeEnded withFailure(String cause) {
      return new NodeEnded(report, validation, test, consensus, cause);
    }
  }

  /** Each learner's client, for the status; only the nodes read the data that name the clients. */
  record ClientsNamed(String runId, List<String> clients) implements CoordinatorMessage {
    /** Longer lists are not sent, so that the message stays far below Akka's frame size. */
    private static final int MAX_CHARS = 10_000;

    public ClientsNamed {
      clients = List.copyOf(clients);
    }

    /** Returns whether there are clients, and their names fit in a message. */
    public boolean isWorthSending() {
      return !clients.isEmpty()
          && clients.stream().mapToLong(client -> client.length() + 1).sum() <= MAX_CHARS;
    }
  }
}
