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

/** The reporter's protocol: commands from the coordinator, and messages between reporters. */
public interface ReporterMessage extends ControlMessage {

  /**
   * Loads the run's data and prepares to host learners. An already prepared node confirms again,
   * and reports to this coordinator from then on.
   *
   * @param secret the key that encrypts the run's frames, or none
   */
  record Prepare(RunDescription run, RunSecret secret, ActorRef<CoordinatorMessage> coordinator)
      implements ReporterMessage {}

  /**
   * Opens the streams to all nodes and sets the placement. Sent again after each change.
   *
   * @param nodeByLearner per learner, the index of its node in {@code routes}, or -1
   */
  record Connect(String runId, List<Route> routes, int[] nodeByLearner) implements ReporterMessage {
    public Connect {
      routes = List.copyOf(routes);
    }
  }

  /**
   * Stores a backup for coordinator failover.
   *
   * @param record the backup; empty once the run is over
   * @param isLast whether the cluster is to shut down after the run
   */
  record Remember(List<RunBackup> record, boolean isLast) implements ReporterMessage {
    public static final Remember NOTHING = new Remember(List.of(), false);

    public Remember {
      record = List.copyOf(record);
    }
  }

  /** Requests the stored backup for a new coordinator. */
  record Recall(ActorRef<CoordinatorMessage> coordinator) implements ReporterMessage {}

  /**
   * Starts the clocks, unless they are already running.
   *
   * @param elapsedNs the current run time of the other nodes
   */
  record Begin(String runId, long elapsedNs) implements ReporterMessage {}

  /**
   * Applies churn events.
   *
   * @param changes in time order
   * @param live the live learners afterwards, as {@link java.util.BitSet#toLongArray}
   * @param known the learners that peers believe to be live afterwards, in the same form
   */
  record Change(String runId, List<LearnerChange> changes, long[] live, long[] known)
      implements ReporterMessage {
    public Change {
      changes = List.copyOf(changes);
    }
  }

  /** Stops the clocks, drains frames in flight, and requests the final scores. */
  record Stop(String runId) implements ReporterMessage {}

  /** Requests a chunk of a local learner's parameters, starting at index {@code from}. */
  record ReadModel(String runId, int learner, int from, ActorRef<ModelPart> replyTo)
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
