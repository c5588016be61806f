package dev.starling.cluster.lane;

import akka.actor.typed.ActorRef;
import dev.starling.actor.LearnerLane;
import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.IdleWait;
import dev.starling.cluster.frames.FrameReceiver;
import dev.starling.cluster.frames.FrameWatch;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.cluster.measure.OwnProgress;
import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.measure.LinkTable;
import dev.starling.measure.ScoredModels;
import dev.starling.params.Device;
import dev.starling.params.ParameterVector;
import dev.starling.run.FinalScores;
import dev.starling.timeline.Timeline;
import dev.starling.timeline.Track;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.NanoClock;

/**
 * A worker thread that owns a set of learners and polls their Aeron stream, so that a frame is
 * mixed into a learner's θ in place, with no lock and no copy.
 *
 * <p>{@link DutyCycle} defines the order of the work. An idle lane parks instead of busy-spinning,
 * since the media driver needs the core too.
 *
 * <p>{@link #execute} and {@link #ask} may be called from any thread; all other state is confined
 * to the lane's thread.
 */
public final class Lane implements Agent, Executor, LearnerLane, AutoCloseable {
  private static final int MAX_PARK_NS = 100_000;

  /** The duration of two updates of a slow learner. */
  private static final int AWAKE_NS = 100_000_000;

  /** A dormant lane still discards stray frames this often. */
  private static final int DORMANT_NS = 100_000_000;

  private final int index;
  private final DataPlane plane;
  private final Directory directory;
  private final NanoClock clock;
  private final LaneClock laneClock;
  private final LaneLog log;
  private final FrameReceiver receiver;
  private final DutyCycle cycle;
  private final AgentRunner runner;

  /** The run that the node has prepared; written by the control plane. */
  private volatile PreparedRun prepared;

  private volatile FrameWatch watch = FrameWatch.NONE;
  private volatile boolean closed;
  private volatile boolean isClosing;
  private volatile boolean isDormant;
  private final Map<Integer, Admission> admissions = new HashMap<>();

  /**
   * The run of the admissions, which trails {@link #prepared} until the lane has seen the change.
   */
  private PreparedRun admittingRun;

  private PreparedRun placedRun;
  private LaneRun run;

  Lane(
      int index,
      DataPlane plane,
      Directory directory,
      NanoClock clock,
      Timeline timeline,
      ErrorHandler faults) {
    this.index = index;
    this.plane = plane;
    this.directory = directory;
    this.clock = clock;
    laneClock = new LaneClock(clock);
    log = new LaneLog(new Track(timeline, index, clock));
    receiver = new FrameReceiver(plane, index, laneClock, log);
    cycle = new DutyCycle(index, plane, clock, laneClock, log, receiver);
    runner = new AgentRunner(IdleWait.upTo(MAX_PARK_NS, AWAKE_NS), faults, null, this);
  }

  void startThread() {
    AgentRunner.startOnThread(runner);
  }

  @Override
  public int doWork() {
    int work = runCycle();
    // Lane 0 also runs the transport's agents.
    if (work > 0 || run != null || index == 0) {
      return work;
    }
    awaitTask();
    // Keeps the idle strategy from sleeping again.
    return 1;
  }

  /** Sleeps while the lane has no learner, for which it would have to poll. */
  private void awaitTask() {
    isDormant = true;
    if (!cycle.hasTask() && !isClosing) {
      LockSupport.parkNanos(DORMANT_NS);
    }
    isDormant = false;
  }

  private void wake() {
    if (isDormant) {
      LockSupport.unpark(runner.thread());
    }
  }

  private int runCycle() {
    plane.gates().enter(index);
    try {
      int work = cycle.run(run);
      if (run != null) {
        run.pollControl(plane, directory, index);
      }
      return work;
    } finally {
      plane.gates().leave(index);
    }
  }

  /** Runs {@code slice} once in the next cycle, in addition to a mini-batch. Lane thread only. */
  void nextCycle(Runnable slice) {
    cycle.addSlice(slice);
  }

  @Override
  public String roleName() {
    return "lane-" + index;
  }

  /** Appends a mailbox or a control-plane task to the lane's queue. */
  @Override
  public void execute(Runnable task) {
    cycle.add(task);
    wake();
  }

  /** Runs {@code question} on the lane; an exception completes the result exceptionally. */
  public <T> CompletionStage<T> ask(Callable<T> question) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    execute(() -> answer(question, answer));
    if (closed) {
      answer.completeExceptionally(new IllegalStateException("lane " + index + " is closed"));
    }
    return answer;
  }

  private static <T> void answer(Callable<T> question, CompletableFuture<T> answer) {
    try {
      answer.complete(question.call());
    } catch (Exception fault) {
      answer.completeExceptionally(fault);
    } catch (Error fault) {
      answer.completeExceptionally(fault);
      LaneRun.rethrowIfOfNode(fault);
    }
  }

  /**
   * Registers a run, so that its learners may take slots. Completes once the learners of the
   * previous run are closed. Any thread may call this.
   */
  public CompletionStage<Boolean> prepare(PreparedRun next) {
    prepared = next;
    return ask(() -> {
      admissions.clear();
      admittingRun = next;
      if (placedRun != prepared) {
        closeRun();
      }
      return true;
    });
  }

  @Override
  public void onFailed(int learner, Throwable fault) {
    prepared.listener().onFailed(learner, fault);
  }

  /** Loads a learner's rows of a sharded table, in order with {@link #release}. */
  public CompletionStage<Boolean> loadRows(int learner) {
    PreparedRun known = prepared;
    return known
        .assembly()
        .shards()
        .map(rows ->
            ask(() -> rows.load(learner, known.loading()))
                .thenCompose(loading -> loading.thenApply(loaded -> true)))
        .orElseGet(() -> CompletableFuture.completedFuture(true));
  }

  /**
   * Lets a learner of the prepared run take a slot.
   *
   * @param earlier empty for a learner that has never run
   * @param startActor sends {@link LearnerMessage.Start} to the learner's actor; called on any
   *     thread
   * @return the learner's update count; never completes if the learner is released before
   */
  public CompletionStage<Long> admit(
      int learner, int incarnation, Optional<LearnerImage> earlier, Runnable startActor) {
    Admission admission = Admission.of(prepared, learner, incarnation, earlier);
    return ask(() -> admissions.put(learner, admission))
        .thenCompose(done -> admission.state())
        .thenRun(startActor)
        .thenCompose(done -> admission.started());
  }

  /** Removes a learner, its admission and its rows, and returns its state if {@code keepsState}. */
  public CompletionStage<LearnerImage> release(int learner, boolean keepsState) {
    PreparedRun known = prepared;
    return ask(() -> {
      admissions.remove(learner);
      LearnerSlot slot = run == null ? null : run.membership().slotOf(learner);
      LearnerImage image =
          slot != null && keepsState ? run.imageOf(slot) : LearnerImage.withoutModel(0);
      if (slot != null && keepsState && slot.isSaveable()) {
        // The move may never complete, as when all nodes are stopped.
        run.checkpoints().saveLast(slot);
      }
      if (slot != null) {
        slot.evict();
      }
      known.assembly().shards().ifPresent(rows -> rows.release(learner));
      return image;
    });
  }

  @Override
  public Optional<Slot> claimSlot(int learner, ActorRef<LearnerMessage> self) {
    Admission admission = admissions.get(learner);
    if (admission == null || !admission.state().isDone() || admittingRun != prepared) {
      return Optional.empty();
    }
    admissions.remove(learner);
    if (placedRun != prepared) {
      closeRun();
      placedRun = prepared;
      placedRun.python().bind();
      laneClock.reset(!placedRun.description().clock().isPaced());
      log.track().begin(placedRun.key());
      run = new LaneRun(placedRun, plane.lanesInUse(), clock, laneClock, log, watch);
      receiver.listenTo(run);
      if (placedRun.hasBegun()) {
        // This node's clocks started before the lane had a learner.
        run.begin();
      }
    }
    LearnerSlot slot =
        run.take(
            learner,
            admission.incarnation(),
            admission.state().join(),
            self,
            plane,
            directory,
            index);

    admission.started().complete(slot.updates());
    return Optional.of(slot);
  }

  /** Shows {@code watch} the frames of every run that gets its first learner here from now on. */
  public void watchFrames(FrameWatch watch) {
    this.watch = watch;
  }

  /** Starts the clocks of the learners that have a slot now or take one later. */
  public CompletionStage<Boolean> begin() {
    return ask(() -> {
      if (run != null) {
        run.begin();
      }
      return true;
    });
  }

  /**
   * Applies joins, departures and speed changes to this lane's learners, and sets their reachable
   * peers to {@code known}.
   */
  public CompletionStage<Boolean> change(List<LearnerChange> changes, BitSet known) {
    return ask(() -> {
      if (run != null) {
        run.change(changes, known);
      }
      return true;
    });
  }

  /** Stops all clocks; afterwards no θ on this lane changes. */
  public CompletionStage<Boolean> stopClocks() {
    return ask(() -> {
      if (run != null) {
        run.stopClocks();
      }
      return true;
    });
  }

  /** Gives each learner its best model back after the clocks have stopped, one per duty cycle. */
  public CompletionStage<Boolean> restoreBestModels(boolean hasMetTarget, Runnable onRestored) {
    return ask(() -> run == null ? List.<LearnerSlot>of() : List.copyOf(run.learnerSlots().taken()))
        .thenCompose(slots -> {
          CompletionStage<Boolean> all = CompletableFuture.completedFuture(true);
          for (LearnerSlot slot : slots) {
            all =
                all.thenCompose(done ->
                    ask(() -> {
                      slot.restoreBestModel(hasMetTarget);
                      onRestored.run();
                      return true;
                    }));
          }
          return all;
        });
  }

  /**
   * Saves a final checkpoint of every learner after the clocks have stopped.
   *
   * @return whether all learners were saved before the timeout
   */
  public CompletionStage<Boolean> saveLast() {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    execute(() -> {
      if (run == null || !run.checkpoints().isOn()) {
        answer.complete(true);
      } else {
        new LastCheckpoints(this, run, log, clock, answer).run();
      }
    });
    return answer;
  }

  /** Returns the nanoseconds without sending or receiving, to detect that frames have drained. */
  public CompletionStage<Long> quietNs() {
    return ask(
        () -> run == null ? Long.MAX_VALUE : run.learnerSlots().isSending() ? 0 : cycle.quietNs());
  }

  /** Returns the progress of this lane's learners. */
  public CompletionStage<OwnProgress> progress() {
    return ask(() -> run == null ? OwnProgress.NONE : run.learnerSlots().progress());
  }

  /** Returns a snapshot of this lane's statistics. */
  public CompletionStage<LaneSnapshot> snapshot() {
    return ask(() -> {
      if (run == null) {
        return LaneSnapshot.empty(log);
      }
      run.checkpoints().noteFailures();
      return LaneSnapshot.of(run, log);
    });
  }

  /**
   * Evaluates every learner of this lane on {@code part}, one at a time.
   *
   * @param onScored called on the lane after each learner
   */
  public CompletionStage<ScoredModels> score(DataSet part, Runnable onScored) {
    CompletableFuture<ScoredModels> answer = new CompletableFuture<>();
    execute(() -> new EvaluationRound(this, run, part, onScored, answer).run());
    return answer;
  }

  /**
   * Returns the traffic and staleness of each link in this lane's run, or null if nothing was
   * measured.
   */
  public CompletionStage<LinkTable> links() {
    return ask(() ->
        placedRun == null || placedRun.grid() == null
            ? null
            : placedRun.grid().links(placedRun.links()));
  }

  /**
   * Copies up to {@code most} parameters of a learner of this lane.
   *
   * @return null if the learner is not on this lane, or has lost its model
   */
  public CompletionStage<float[]> parameters(int learner, int from, int most) {
    return ask(() -> {
      LearnerSlot slot = run == null ? null : run.learnerSlots().get(learner);
      return slot == null || isLost(slot.learner())
          ? null
          : copy(slot.learner().model(), from, most);
    });
  }

  /** Copies up to {@code most} values of {@link FinalScores#predictionsOf}. */
  public CompletionStage<float[]> predictions(int learner, int from, int most) {
    return ask(() -> {
      float[] all = run == null ? new float[0] : run.finalScores().predictionsOf(learner);
      int start = Math.clamp(from, 0, all.length);
      return Arrays.copyOfRange(all, start, start + Math.min(most, all.length - start));
    });
  }

  private static float[] copy(ParameterVector theta, int from, int most) {
    float[] values = new float[Math.max(0, Math.min(most, theta.length() - from))];
    theta.copyTo(Math.min(from, theta.length()), values, 0, values.length);
    return values;
  }

  private static boolean isLost(Learner learner) {
    return !Device.fetch(learner.model());
  }

  /**
   * Runs {@code action} on each learner of this lane that has not lost its model. The action must
   * not modify the learner.
   */
  public CompletionStage<Boolean> visit(Consumer<Learner> action) {
    return ask(() -> {
      if (run != null) {
        run.learners().stream().filter(learner -> !isLost(learner)).forEach(action);
      }
      return true;
    });
  }

  @Override
  public void close() {
    isClosing = true;
    wake();
    CloseHelper.close(runner);
  }

  @Override
  public void onClose() {
    closed = true;
    closeRun();
  }

  private void closeRun() {
    receiver.listenTo(null);
    CloseHelper.close(run);
    run = null;
    placedRun = null;
    log.reset();
  }
}
