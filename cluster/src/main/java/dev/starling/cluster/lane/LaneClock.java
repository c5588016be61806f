package dev.starling.cluster.lane;

import org.agrona.concurrent.NanoClock;

/**
 * The time source of a lane's learners.
 *
 * <p>Paced (rate-limited) clocks use the machine's time. Natural (free-running) clocks use the
 * lane's own time, which excludes stalls: training and gossip share a core, and neither advances
 * while the lane is descheduled or evaluating. On machine time, the gossip ticks missed during a
 * stall would all fire at once on unchanged models, giving redundant pushes and staleness samples
 * that are too low. A duty cycle therefore counts for at most {@value #MAX_STRETCH} times the
 * average cycle, and the excess is dropped.
 *
 * <p>Read once per cycle; used by the lane's thread.
 */
final class LaneClock implements NanoClock {
  private static final double MAX_STRETCH = 4;

  /** Smoothing factor of the exponential moving average of the cycle time. */
  private static final double RECENT = 0.02;

  private static final double FIRST_GUESS_NS = 100_000;

  /** An idle lane parks for less than this. */
  private static final long MAX_IDLE_NS = 1_000_000;

  private final NanoClock machine;
  private boolean leavesStallsOut;
  private double typicalNs = FIRST_GUESS_NS;
  private long lastNs;
  private long nowNs;
  private long cycleNs;
  private long countedNs;
  private long stalledNs;

  LaneClock(NanoClock machine) {
    this.machine = machine;
    lastNs = machine.nanoTime();
    nowNs = lastNs;
  }

  /** Resets the clock for a new run; {@code leavesStallsOut} selects the lane's own time. */
  void reset(boolean leavesStallsOut) {
    this.leavesStallsOut = leavesStallsOut;
    typicalNs = FIRST_GUESS_NS;
    lastNs = machine.nanoTime();
    nowNs = Math.max(nowNs, lastNs);
    cycleNs = 0;
  }

  /**
   * Advances the clock at the start of a duty cycle.
   *
   * @param wasBusy whether the previous cycle did any work
   */
  void beginCycle(boolean wasBusy) {
    long machineNs = machine.nanoTime();
    cycleNs = machineNs - lastNs;
    countedNs = counted(cycleNs, wasBusy);
    nowNs += countedNs;
    stalledNs += leavesStallsOut ? cycleNs - countedNs : 0;
    lastNs = machineNs;
  }

  /** Returns the machine time that this clock has left out so far; it never falls. */
  long stalledNs() {
    return stalledNs;
  }

  /** Returns the start of this cycle in machine time. */
  long cycleStartNs() {
    return lastNs;
  }

  /** Returns the machine time at the start of this cycle, or now for paced clocks. */
  long machineTime() {
    return leavesStallsOut ? lastNs : machine.nanoTime();
  }

  /** Converts a machine time within the previous cycle to lane time. */
  long at(long machineNs) {
    if (!leavesStallsOut || cycleNs == 0) {
      return leavesStallsOut ? nowNs : machineNs;
    }
    double left = Math.min(1, Math.max(0, (double) (lastNs - machineNs) / cycleNs));
    return nowNs - (long) (left * countedNs);
  }

  /** Returns the lane time at the start of this cycle, or the current time for paced clocks. */
  @Override
  public long nanoTime() {
    return leavesStallsOut ? nowNs : machine.nanoTime();
  }

  private long counted(long cycleNs, boolean wasBusy) {
    if (!wasBusy) {
      return Math.min(cycleNs, MAX_IDLE_NS);
    }
    double most = MAX_STRETCH * typicalNs;
    double kept = Math.min((double) cycleNs, most);
    typicalNs += RECENT * (kept - typicalNs);
    return (long) kept;
  }
}
