package dev.starling.cluster.lane;

import dev.starling.actor.StartingState;
import dev.starling.checkpoint.CheckpointFiles;
import dev.starling.checkpoint.CheckpointQueue;
import dev.starling.cluster.frames.EgressLimit;
import dev.starling.cluster.frames.InjectedFaults;
import dev.starling.cluster.frames.VersionLimits;
import dev.starling.cluster.seal.RunSeal;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.data.LoadProgress;
import dev.starling.learning.settings.Anneal;
import dev.starling.measure.LinkLog;
import dev.starling.measure.StalenessGrid;
import dev.starling.python.PythonWatch;
import dev.starling.run.AnnealVote;
import dev.starling.run.InputLogs;
import dev.starling.run.NodeControl;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.agrona.concurrent.SystemNanoClock;

/**
 * One node's state for a run, shared by all its lanes: the assembly from which they build learners,
 * and the grid on which they record staleness once the clocks have started.
 */
public final class PreparedRun {

  private final RunAssembly assembly;
  private final LoadProgress loading = new LoadProgress();
  private final long key;
  private final InputLogs inputLogs;
  private final LinkLog links;
  private final Listener listener;
  private final PythonWatch python = PythonWatch.current();

  /** Null if checkpointing is off. */
  private final CheckpointQueue saver;

  private final BitSet liveAtFirst;
  private volatile StalenessGrid grid;
  private volatile boolean measuring;
  private volatile Anneal anneal = Anneal.NONE;
  private volatile CheckpointFetch fetch = CheckpointFetch.NONE;
  private volatile boolean prefersPeers;
  private final EgressLimit egress;
  private final InjectedFaults faults;
  private NodeControl control;
  private final RunSeal seal;
  private final VersionLimits limits;

  /**
   * @param secret shared by all nodes of the run, or {@link RunSecret#NONE}
   * @param inputLogs selects the learners whose inputs are recorded
   * @param listener receives events that cannot wait for the next report
   */
  public PreparedRun(
      RunAssembly assembly, RunSecret secret, InputLogs inputLogs, Listener listener) {
    this.assembly = assembly;
    this.inputLogs = inputLogs;
    this.key = assembly.description().key();
    seal = new RunSeal(secret, key);
    limits = new VersionLimits(assembly.origins().count());
    this.saver = saverOf(assembly.description(), listener);
    this.links = new LinkLog(assembly.origins());
    this.listener = listener;
    faults =
        new InjectedFaults(
            assembly.description().faults(),
            assembly.description().seed(),
            assembly.description().learners());
    egress = EgressLimit.of(assembly.description().faults().egressBytesPerSecond());
    liveAtFirst = description().churn().liveAtFirst(description().learners());
  }

  public RunDescription description() {
    return assembly.description();
  }

  /** Returns the watch of the thread that has prepared the run, which its lanes use too. */
  PythonWatch python() {
    return python;
  }

  /** Returns the observer under which learners load their rows. */
  public LoadProgress loading() {
    return loading;
  }

  public RunAssembly assembly() {
    return assembly;
  }

  /** Returns the learners that are present from the start. The set must not be modified. */
  public BitSet liveAtFirst() {
    return liveAtFirst;
  }

  /** Starts the staleness grid. Must be called before the first lane starts its clocks. */
  public void beginMeasuring(long startNs) {
    RunDescription run = description();
    long intervalNs =
        StalenessGrid.realIntervalNs(assembly.origins(), run.measuring().gridSeconds());
    grid = new StalenessGrid(run.learners(), assembly.origins(), intervalNs, startNs);
    grid.expect(liveAtFirst);
    measuring = true;
  }

  /** Returns whether the run's clocks have started on this node. */
  boolean hasBegun() {
    return grid != null;
  }

  /** Sets the anneal, which each learner takes before its next step. */
  public void onAnneal(Anneal decided) {
    anneal = decided;
  }

  Anneal anneal() {
    return anneal;
  }

  /** Stops recording staleness rows, because some learner's clock has stopped. */
  public void endMeasuring() {
    measuring = false;
  }

  /** Returns the staleness grid, or null before the clocks have started. */
  public StalenessGrid grid() {
    return grid;
  }

  /**
   * Returns the traffic counters of each link. Read them only after the lanes have confirmed their
   * stop.
   */
  public LinkLog links() {
    return links;
  }

  /** Returns whether staleness rows are being recorded. */
  public boolean isMeasuring() {
    return measuring;
  }

  /** Sets the source of the checkpoints that an earlier part of the run left on other nodes. */
  public void fetchCheckpointsWith(CheckpointFetch fromPeers) {
    fetch = fromPeers;
  }

  /**
   * Lets a lost learner restart from its peers' models. A checkpoint on a disk that is not shared
   * dates from the learner's last stay on this node, which may be long ago.
   */
  public void preferPeersToCheckpoints() {
    prefersPeers = true;
  }

  /** Looks up, without blocking, the state from which a restarted learner can resume. */
  CompletionStage<StartingState> find(int learner, int incarnation) {
    boolean beginsPart = incarnation == description().checkpoints().firstIncarnation();
    if (saver == null || (prefersPeers && !beginsPart)) {
      return CompletableFuture.completedFuture(StartingState.NEXT_PUSH);
    }
    // After a loss, the newest checkpoint is on the lost node, and asking would delay the recovery.
    return (beginsPart ? fetch : CheckpointFetch.NONE)
        .fetch(description(), learner, reason -> listener.onUnfit(learner, reason))
        .thenCompose(fetched -> saver.find(learner))
        .handle((found, fault) -> stateOf(learner, found, fault));
  }

  private StartingState stateOf(int learner, CheckpointFiles.Found found, Throwable fault) {
    if (fault != null) {
      listener.onUnfit(learner, fault.getMessage());
      return StartingState.NEXT_PUSH;
    }
    found.damaged().forEach(reason -> listener.onUnfit(learner, reason));
    return found
        .checkpoint()
        .map(checkpoint -> StartingState.of(checkpoint::state))
        .orElse(StartingState.NEXT_PUSH);
  }

  /** Returns this node's checkpoint queue, or null if checkpointing is off. */
  CheckpointQueue saver() {
    return saver;
  }

  /** Completes when every queued checkpoint has been written or abandoned. */
  public CompletionStage<Void> flushCheckpoints() {
    return saver == null ? CompletableFuture.completedFuture(null) : saver.flush();
  }

  private static CheckpointQueue saverOf(RunDescription run, Listener listener) {
    if (!run.checkpoints().isOn()) {
      return null;
    }
    Path directory = Path.of(run.checkpoints().directory());
    return CheckpointQueue.start(
        CheckpointFiles.ofRun(directory, run.id(), run.key()),
        listener::onUnsaved,
        SystemNanoClock.INSTANCE);
  }

  /**
   * Returns the node's controller, which the first lane creates.
   *
   * @param parameters the length of the model
   */
  synchronized NodeControl control(int parameters) {
    if (control == null) {
      int versions = assembly.origins().count();
      control =
          new NodeControl(
              description().gossip().control(),
              description().gossip().stalenessTarget(),
              bits -> NodeControl.pushBytes(versions, parameters, bits));
    }
    return control;
  }

  /** Returns the run key that frames carry. */
  long key() {
    return key;
  }

  InputLogs inputLogs() {
    return inputLogs;
  }

  Listener listener() {
    return listener;
  }

  /** Returns the faults to inject into incoming pushes. */
  InjectedFaults faults() {
    return faults;
  }

  /** Returns whether frames between machines are encrypted. */
  public boolean isSealed() {
    return seal.isOn();
  }

  /** Returns the plausibility limits for versions in frames from other machines. */
  public VersionLimits limits() {
    return limits;
  }

  /** Returns the authenticated encryption for frames between machines. */
  RunSeal seal() {
    return seal;
  }

  /** Returns the rate limiter of this node's outgoing link. */
  EgressLimit egress() {
    return egress;
  }

  /**
   * Receives events that cannot wait for the next report, on a lane's thread or the checkpoint
   * writer's. Must not block.
   */
  public interface Listener {
    /** Called when a learner of this node has made its last update. */
    void onFinished(int learner);

    /** Called after each validation of a learner under a plateau schedule. */
    void onVoted(AnnealVote vote);

    /** Called when a learner resumes with a model after a failure or a migration. */
    void onResumed(ResumedLearner learner);

    /** Called when a restarted learner received no model from peers and starts from a fresh one. */
    void onFreshModel(int learner);

    /** Called when a restarted or moved learner may take no further step of DP-SGD. */
    void onStepsRefused(int learner, String reason);

    /** Called when a learner throws. */
    void onFailed(int learner, Throwable fault);

    /** Called when Akka has stopped a learner's actor, after its last checkpoint. */
    void onLeft(int learner, long updates);

    /** Called when a learner is quarantined. */
    void onQuarantined(int learner, String reason);

    /** Called when the checkpoint of a restarted learner is corrupt or incompatible. */
    void onUnfit(int learner, String reason);

    /** Called, at most once per run, when a checkpoint could not be saved. */
    void onUnsaved(String reason);
  }
}
