package dev.starling.cluster.lane;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.frames.FrameReceiver;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.measure.LaneCounter;
import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.agrona.concurrent.NanoClock;

/**
 * The event loop of a lane. A cycle runs, in this order: due clock ticks, Aeron's fragments, the
 * exchange between machines, back-pressured pushes, and then one mailbox, which is at most one
 * mini-batch. A mini-batch is thus the longest gap between two polls. If all mailboxes were drained
 * first, gossip would wait for every learner's step, and staleness would grow with the number of
 * learners on the lane. A back-pressured push never blocks a pending mini-batch.
 *
 * <p>All time between the start and the stop of the clocks is attributed to exactly one activity,
 * or to idling.
 *
 * <p>Any thread may {@link #add} a task; all other methods are confined to the lane's thread.
 */
final class DutyCycle {
  /**
   * Due gossip is processed in rounds of a few ticks, with a poll after each round. Otherwise a
   * lane that sends to itself would fill its own log buffer, and learners whose push is
   * back-pressured there would count their next ticks as busy.
   */
  private static final int MAX_TICKS_PER_ROUND = 4;

  /**
   * After this many rounds a mini-batch runs, whatever else is due. At 4 ticks per round this is
   * twice the gossip per mini-batch that the analytical prediction requires of a lane at a million
   * learners.
   */
  private static final int MAX_ROUNDS = 8;

  /** Much longer than the sleep of an idle lane, and than most mini-batches. */
  private static final long MAX_POLL_GAP_NS = 5_000_000;

  private final int lane;
  private final DataPlane plane;
  private final NanoClock clock;
  private final LaneClock laneClock;
  private final LaneLog log;
  private final FrameReceiver receiver;
  private final ManyToOneConcurrentLinkedQueue<Runnable> tasks =
      new ManyToOneConcurrentLinkedQueue<>();
  private final Deque<Runnable> slices = new ArrayDeque<>();

  private long lastPollNs;
  private long quietNs;
  private boolean busy;

  DutyCycle(
      int lane,
      DataPlane plane,
      NanoClock clock,
      LaneClock laneClock,
      LaneLog log,
      FrameReceiver receiver) {
    this.lane = lane;
    this.plane = plane;
    this.clock = clock;
    this.laneClock = laneClock;
    this.log = log;
    this.receiver = receiver;
  }

  /** Appends a task to the queue. */
  void add(Runnable task) {
    tasks.offer(task);
  }

  boolean hasTask() {
    return !tasks.isEmpty();
  }

  /** Runs {@code slice} once in the next cycle, in addition to a mini-batch. */
  void addSlice(Runnable slice) {
    slices.add(slice);
  }

  /**
   * Returns the time spent polling since the last frame arrived. A pause of the thread counts for
   * at most {@value #MAX_POLL_GAP_NS} ns, because frames sent meanwhile may still await delivery by
   * the media driver.
   */
  long quietNs() {
    return quietNs;
  }

  /**
   * Runs one cycle.
   *
   * @param run null while the lane has no run; a task may end the run and begin the next
   * @return the work count
   */
  int run(LaneRun run) {
    laneClock.beginCycle(busy);
    // The thread may have slept since the last cycle.
    log.spend(idleness(run), laneClock.cycleStartNs());
    if (run != null) {
      run.countStalls();
    }
    int work = run == null ? plane.runDriver(lane) + receiver.poll() : gossip(run);
    work += runOne(tasks.poll()) + runOne(slices.poll());
    busy = work > 0;
    return work;
  }

  /**
   * Processes due ticks, frames and pushes. A sample time of the staleness grid is ordered among
   * the ticks by its deadline: earlier ticks run first, then the versions are recorded, then the
   * remaining ticks run.
   */
  private int gossip(LaneRun run) {
    SlotTable slots = run.learnerSlots();
    int work = 0;
    int round = 0;
    boolean goesOn;
    do {
      boolean isRowDue = run.nextRowNs() <= laneClock.machineTime();
      long untilNs = isRowDue ? laneClock.at(run.nextRowNs()) : laneClock.nanoTime();
      int progress = gossipRound(run, untilNs);
      goesOn = progress > 0 && slots.isWaiting(untilNs);
      if (isRowDue && (!goesOn || round == MAX_ROUNDS - 1)) {
        // A saturated lane never drains its ticks, so it records the row in this cycle anyway.
        run.recordRow();
        log.spend(LaneCounter.CHORES_NS, clock.nanoTime());
        goesOn = true;
      }
      work += progress;
      round++;
    } while (goesOn && round < MAX_ROUNDS);
    return work + run.checkpoints().saveDue();
  }

  private int gossipRound(LaneRun run, long untilNs) {
    int ticks = run.learnerSlots().tick(untilNs, MAX_TICKS_PER_ROUND);
    spend(LaneCounter.SEND_NS, ticks, run);
    int frames = receiver.poll();
    long polledNs = spend(LaneCounter.POLL_NS, frames, run);
    quietNs = frames > 0 ? 0 : quietNs + Math.min(polledNs - lastPollNs, MAX_POLL_GAP_NS);
    lastPollNs = polledNs;
    int exchanged = run.exchanges() == null ? 0 : run.exchanges().poll();
    if (exchanged > 0) {
      spend(LaneCounter.SEND_NS, exchanged, run);
    }
    // Running the driver now frees space for waiting pushes, and cleans log memory that is still
    // in the CPU cache.
    int driverWork = plane.runDriver(lane);
    if (driverWork > 0) {
      spend(LaneCounter.DRIVER_NS, driverWork, run);
    }
    int sends = run.learnerSlots().sendWaiting();
    spend(LaneCounter.SEND_NS, sends, run);
    return ticks + driverWork + frames + exchanged + sends;
  }

  private int runOne(Runnable task) {
    if (task == null) {
      return 0;
    }
    task.run();
    log.spend(LaneCounter.CHORES_NS, clock.nanoTime());
    return 1;
  }

  /** Attributes the time up to now to {@code kind} if work was done, and to idling otherwise. */
  private long spend(LaneCounter kind, int work, LaneRun run) {
    long nowNs = clock.nanoTime();
    log.spend(work > 0 ? kind : idleness(run), nowNs);
    return nowNs;
  }

  private static LaneCounter idleness(LaneRun run) {
    return run != null && run.learnerSlots().isSending()
        ? LaneCounter.HELD_BACK_NS
        : LaneCounter.IDLE_NS;
  }
}
