package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.measure.NodeStrength;
import dev.starling.learning.stage.StageLoad;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.NodeReport;
import dev.starling.run.RunDescription;
import java.util.List;

/** What the coordinator of a run is told. */
public interface CoordinatorMessage extends ControlMessage {

  /**
   * Start a run; refused while another one is under way.
   *
   * @param isSealed whether its frames are sealed where they leave a machine
   */
  record Submit(RunDescription run, boolean isSealed, ActorRef<RunEvent> submitter)
      implements CoordinatorMessage {}

  /**
   * Tell {@code follower} of a run from now on, and no more whoever heard of it before; of the run
   * that ended last, only how it ended.
   *
   * @param part of the run, from 0
   */
  record Follow(String runId, int part, ActorRef<RunEvent> follower)
      implements CoordinatorMessage {}

  /** End the run early, with a result; an empty id means the run that is under way. */
  record EndRun(String runId) implements CoordinatorMessage {}

  /** Let a node leave the cluster and end its process; an empty name means all of them. */
  record StopNodes(String node) implements CoordinatorMessage {}

  /**
   * There is another part of this cluster, or a node that looks for it.
   *
   * @param from one of its nodes, as {@code HOST:PORT}
   */
  record Greet(String from) implements CoordinatorMessage {}

  /** How do the cluster and its run stand? */
  record GetStatus(ActorRef<ClusterStatus> replyTo) implements CoordinatorMessage {}

  /**
   * A node has data of its own that fit the run; it waits to be told who of the learners are its.
   *
   * @param node its name
   */
  record NodeHolds(String runId, ActorRef<ReporterMessage> reporter, String node, int samples)
      implements CoordinatorMessage {}

  /**
   * A node has loaded the data and can slot learners.
   *
   * @param elapsedNs run time of the node, or -1 while its clocks stand
   * @param strength measured where stages are placed, or slow nodes spared
   * @param loads of the stages of its model; else empty
   */
  record NodePrepared(
      String runId,
      Route route,
      ActorRef<ReporterMessage> reporter,
      long elapsedNs,
      NodeStrength strength,
      List<StageLoad> loads)
      implements CoordinatorMessage {}

  /** What a node was told last to keep. */
  record Recalled(ActorRef<ReporterMessage> reporter, ReporterMessage.Remember kept)
      implements CoordinatorMessage {}

  /**
   * A node cannot do its part.
   *
   * @param cause one line for other machines; never the raw message of an exception, unless the
   *     node was started with full errors
   * @param isOfData whether it cannot read the data, or they do not fit
   */
  record NodeFailed(
      String runId, ActorRef<ReporterMessage> reporter, String node, String cause, boolean isOfData)
      implements CoordinatorMessage {}

  /**
   * A node stops its clocks, and then scores its learners.
   *
   * @param scores taken so far, of two for each learner
   */
  record Scoring(String runId, String node, int scores) implements CoordinatorMessage {}

  /** A node's streams are open. */
  record NodeConnected(String runId, String node) implements CoordinatorMessage {}

  /**
   * All learners of a node have made their updates, as far as it knows who lives there.
   *
   * @param learners these and perhaps more, as {@link java.util.BitSet#toLongArray}
   */
  record NodeFinished(String runId, String node, long[] learners) implements CoordinatorMessage {}

  /**
   * Learners that were lost or have moved go on at a node. Told again to a coordinator that
   * follows.
   *
   * @param node its name
   */
  record Resumed(String runId, String node, List<ResumedLearner> learners)
      implements CoordinatorMessage {
    public Resumed {
      learners = List.copyOf(learners);
    }
  }

  /** A node's report. */
  record Reported(NodeReport report) implements CoordinatorMessage {}

  /**
   * A node's learners on the validation part.
   *
   * @param samples by which they were judged; 0 when not known
   * @param consensus moments of the node's models, which the coordinator merges over nodes
   */
  record Scored(
      String runId, String node, List<LearnerScore> scores, int samples, ConsensusMoments consensus)
      implements CoordinatorMessage {
    public Scored {
      scores = List.copyOf(scores);
    }
  }

  /** A node's learners at the end, when nothing of them changes any more. */
  record NodeEnded(
      NodeReport report,
      List<LearnerScore> validation,
      List<LearnerScore> test,
      ConsensusMoments consensus)
      implements CoordinatorMessage {
    public NodeEnded {
      validation = List.copyOf(validation);
      test = List.copyOf(test);
    }
  }
}
