package dev.starling.cluster.reporter;

import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.lane.LearnerImage;
import dev.starling.cluster.lane.ResumedLearner;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.RestoredQueue;
import dev.starling.cluster.messages.StoredOutcome;
import dev.starling.cluster.messages.StoredQueue;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.learning.settings.Anneal;
import dev.starling.python.PythonCall;
import dev.starling.run.AnnealVote;
import dev.starling.run.RunDescription;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The data, streams and lanes of a node, as {@link NodeProtocol} sees them. No method blocks.
 * Callbacks run later on the protocol's thread, and not after another run has been opened. Requests
 * for one learner take effect in the order of the calls, and before a later {@link #stop}.
 */
public interface RunHost {
  /**
   * Discards the previous run, and loads the data, or counts the node's own if the learners are not
   * divided yet.
   */
  void open(RunDescription run, RunSecret secret, Listener listener);

  /** Opens the streams and sets the placement. A later call cancels {@code done}. */
  void connect(List<Route> routes, int[] nodeByLearner, Runnable done);

  /** Starts the clocks at this run time. Called once per run. */
  void begin(long elapsedNs);

  /**
   * Applies churn events to learners that have a slot, and sets the live and the reachable
   * learners.
   */
  void change(List<LearnerChange> changes, BitSet live, BitSet known);

  /** Makes all learners follow the anneal, also those that take a slot later. Idempotent. */
  void anneal(Anneal decided);

  /** Loads a learner's rows. The node fails if they do not fit its heap. */
  void loadRows(int learner, Runnable done);

  /** Like {@link #loadRows}, but calls {@code noRoom} instead of failing for lack of heap. */
  void tryLoadRows(int learner, Runnable done, Runnable noRoom);

  /**
   * Gives a learner a slot.
   *
   * @param earlier empty for a learner that has never run
   * @param done receives the learner's update count
   */
  void start(int learner, int incarnation, Optional<LearnerImage> earlier, LongConsumer done);

  /** Removes a learner, and passes its state on. */
  void save(int learner, Consumer<LearnerImage> done);

  /** Removes a learner, also one that is still loading or starting. */
  void discard(int learner);

  /**
   * Cancels any loading. If the clocks are running, stops them and evaluates the models.
   *
   * @param isUnfinished whether to write checkpoints, so that the run can be resumed
   * @param hasMetTarget whether {@code run.until} has ended the run
   */
  void stop(
      boolean isUnfinished, boolean hasMetTarget, Consumer<CoordinatorMessage.NodeEnded> done);

  /** Reads the queue that the node had before its restart. Called once, and blocks. */
  RestoredQueue restoreQueue();

  /**
   * Stores the queue, after the outcomes and before a run that is opened later loads. Discards what
   * the node has of the runs that have left the queue without an outcome.
   */
  void storeQueue(StoredQueue queue);

  /**
   * Stores a submission.
   *
   * @param isWaiting whether also to download what the run will need from its submitter
   * @param written receives the reason if the disk has refused the submission
   * @param ready runs after that download, also if another run has been opened meanwhile
   */
  void accept(
      CoordinatorMessage.Submit submission,
      boolean isWaiting,
      Consumer<Optional<String>> written,
      Runnable ready);

  /** Stores the end of a run, with the models and links if the lanes have them. */
  void keepResults(StoredOutcome outcome);

  /** Returns the finished runs that the node stores. */
  List<ClusterStatus.WaitingRun> results();

  /** Writes a line about the run into the node's log. */
  void warn(String line);

  /** Leaves the cluster now. */
  void leave();

  /** Receives the events of one run, on the protocol's thread. */
  interface Listener {
    void onCounted(int localSamples);

    /**
     * @param clients each learner's client; empty if the data name none
     */
    void onPrepared(NodeState.Prepared prepared, List<String> clients);

    void onFailed(NodeState.Failure failure);

    /** Receives the slow calls of Python, the longest first, once per second. */
    void onSlowCalls(List<PythonCall> calls);

    /** Receives a line for the run's client. */
    void onNotice(String line);

    void onFinished(int learner);

    void onVoted(AnnealVote vote);

    void onResumed(ResumedLearner learner);

    /** A learner has lost its slot, because the node shuts down. */
    void onLeft(int learner, long updates);

    /** Sends a measurement to the coordinator, at most once. */
    void report(CoordinatorMessage message);
  }
}
