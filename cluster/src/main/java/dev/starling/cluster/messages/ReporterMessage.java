package dev.starling.cluster.messages;

import akka.actor.typed.ActorRef;
import dev.starling.actor.ControlMessage;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.measure.OwnProgress;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.measure.LinkTotals;
import dev.starling.measure.OwnVersions;
import dev.starling.run.RunDescription;
import java.util.List;

/** What the coordinator of a run asks of each node, and what the nodes tell each other. */
public interface ReporterMessage extends ControlMessage {

  /**
   * Load the run's data and be ready to slot learners; a node that has done so says so again, to
   * this coordinator from now on.
   *
   * @param secret that seals the run's frames, or none
   */
  record Prepare(RunDescription run, RunSecret secret, ActorRef<CoordinatorMessage> coordinator)
      implements ReporterMessage {}

  /**
   * Open the streams to all nodes, and know where the learners are. Sent again whenever that
   * changes.
   *
   * @param routes of the nodes
   * @param homes for each learner the index of its node in {@code routes}, or -1
   */
  record Connect(String runId, List<Route> routes, int[] homes) implements ReporterMessage {
    public Connect {
      routes = List.copyOf(routes);
    }
  }

  /**
   * Keep this for a coordinator that may have to follow.
   *
   * @param record of the run; none when it is over
   * @param isLast whether all nodes are to end after it
   */
  record Remember(List<RunBackup> record, boolean isLast) implements ReporterMessage {
    public static final Remember NOTHING = new Remember(List.of(), false);

    public Remember {
      record = List.copyOf(record);
    }
  }

  /** Give what was kept to a new coordinator. */
  record Recall(ActorRef<CoordinatorMessage> coordinator) implements ReporterMessage {}

  /**
   * Start the clocks; a node whose clocks run already leaves them alone.
   *
   * @param elapsedNs for which those of the other nodes have run
   */
  record Begin(String runId, long elapsedNs) implements ReporterMessage {}

  /**
   * Learners come, go and change their speed.
   *
   * @param changes in the order in which they happen
   * @param live who is there then, as {@link java.util.BitSet#toLongArray}
   * @param known who can be reached then, in the same form
   */
  record Change(String runId, List<LearnerChange> changes, long[] live, long[] known)
      implements ReporterMessage {
    public Change {
      changes = List.copyOf(changes);
    }
  }

  /** Stop the clocks, let frames in flight drain, and send the scores. */
  record Stop(String runId) implements ReporterMessage {}

  /** Tell {@code replyTo} θ of a learner of this node, from parameter {@code from} on. */
  record ReadModel(String runId, int learner, int from, ActorRef<ModelPart> replyTo)
      implements ReporterMessage {}

  /** Tell {@code replyTo} what the node knows of the links from {@code from} on. */
  record ReadLinks(String runId, long from, ActorRef<LinksRead> replyTo)
      implements ReporterMessage {}

  /**
   * Leave the cluster; the process ends.
   *
   * @param withAll whether all nodes do, so that nobody is left to take anything over
   */
  record Leave(boolean withAll) implements ReporterMessage {}

  /**
   * From one reporter to another: how far the tracked learners of a node had come.
   *
   * @param measuredFrom the row with which that node begins to measure, or would; -1 before the end
   *     of its burn-in
   * @param isOver whether it measures no more, since a learner has finished
   */
  record Recorded(
      String runId,
      ActorRef<ReporterMessage> from,
      long measuredFrom,
      boolean isOver,
      OwnVersions own)
      implements ReporterMessage {}

  /** From one reporter to another: how far the learners of a lane have come. */
  record Advanced(String runId, OwnProgress progress) implements ReporterMessage {}

  /**
   * From one reporter to another: what the links from a node to learners elsewhere have carried.
   */
  record LinksCarried(String runId, ActorRef<ReporterMessage> from, LinkTotals totals)
      implements ReporterMessage {}
}
