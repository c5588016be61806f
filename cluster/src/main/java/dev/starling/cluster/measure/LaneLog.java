package dev.starling.cluster.measure;

import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.measure.BatchLoss;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.timeline.Occupation;
import dev.starling.timeline.Timeline;
import dev.starling.timeline.Track;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.SystemNanoClock;

/**
 * The counters and time accounting of one lane since the run began. Used by the lane's thread;
 * other threads get copies.
 */
public final class LaneLog {
  private static final double MILLIS = 1e3;
  private static final long HIGHEST_LATENESS_NS = 60_000_000_000L;

  private final Track track;
  private final LongSupplier threadCoreWaitNs;
  private CounterTotals totals = CounterTotals.none();
  private boolean timing;
  private long spentUntilNs;
  private long coreWaitAtStartNs;
  private long coreWaitAtStopNs;
  private final Histogram updateLateness = new Histogram(1_000, HIGHEST_LATENESS_NS, 2);
  private final Histogram tickLateness = new Histogram(1_000, HIGHEST_LATENESS_NS, 2);

  /** Creates a log without a timeline. */
  public LaneLog() {
    this(new Track(Timeline.NONE, 0, SystemNanoClock.INSTANCE));
  }

  /** Creates a log that also records each activity on {@code track}. */
  public LaneLog(Track track) {
    this(track, CoreWait::ofThisThreadNs);
  }

  /**
   * Creates a log with its own source of scheduler statistics.
   *
   * @param threadCoreWaitNs returns the total time for which the lane's thread has waited for a
   *     core
   */
  public LaneLog(Track track, LongSupplier threadCoreWaitNs) {
    this.track = track;
    this.threadCoreWaitNs = threadCoreWaitNs;
  }

  /** Returns the lane's track of the timeline. */
  public Track track() {
    return track;
  }

  public void add(LaneCounter counter, long amount) {
    totals.add(counter, amount);
  }

  /** Starts time accounting: from now on, all time is attributed to some counter. */
  public void startTimes(long nowNs) {
    timing = true;
    coreWaitAtStartNs = threadCoreWaitNs.getAsLong();
    spentUntilNs = nowNs;
    track.start(nowNs);
  }

  /** Attributes the remaining time to {@code kind}, and stops time accounting. */
  public void stopTimes(LaneCounter kind, long nowNs) {
    spend(kind, nowNs);
    coreWaitAtStopNs = coreWaitNs();
    timing = false;
    track.flush();
  }

  /** Returns how long the lane has waited for a core while its time was accounted. */
  public long coreWaitNs() {
    return timing
        ? Math.max(0, threadCoreWaitNs.getAsLong() - coreWaitAtStartNs)
        : coreWaitAtStopNs;
  }

  /**
   * Attributes the time since the last call to {@code kind}; does nothing while accounting is
   * stopped.
   */
  public void spend(LaneCounter kind, long nowNs) {
    if (timing) {
      totals.add(kind, nowNs - spentUntilNs);
      spentUntilNs = nowNs;
      track.fill(occupation(kind), nowNs);
    }
  }

  private static Occupation occupation(LaneCounter kind) {
    return switch (kind) {
      case POLL_NS -> Occupation.MIX;
      case SEND_NS -> Occupation.SEND;
      case IDLE_NS -> Occupation.WAIT;
      case HELD_BACK_NS -> Occupation.HELD_BACK;
      case DRIVER_NS -> Occupation.DRIVE;
      default -> Occupation.OTHER;
    };
  }

  /**
   * Attributes part of the current interval to {@code kind}, and excludes it from the next {@link
   * #spend}. Counts even while accounting is stopped.
   */
  public void spendWithin(LaneCounter kind, long tookNs) {
    totals.add(kind, tookNs);
    spentUntilNs += tookNs;
  }

  /**
   * Records a learner's measurement.
   *
   * @param stretchNs deliberate delay of the current update by its pace, which is not lateness
   */
  public void record(LearnerEffects.Measure measure, double value, long stretchNs) {
    switch (measure) {
      case UPDATE_LATENESS_NS -> addLateness((long) value - stretchNs);
      case STALENESS_SAMPLE -> {
        add(LaneCounter.STALENESS_SAMPLES, 1);
        add(LaneCounter.STALENESS_SAMPLE_MILLIS, (long) (value * MILLIS));
      }
      case BATCH_LOSS -> {
        if (BatchLoss.isCounted(value)) {
          add(LaneCounter.BATCH_LOSSES, 1);
          add(LaneCounter.BATCH_LOSS_MICROS, BatchLoss.micros(value));
        }
      }
    }
  }

  private void addLateness(long lateNs) {
    updateLateness.recordValue(Math.min(Math.max(0, lateNs), HIGHEST_LATENESS_NS));
  }

  public void addTickLateness(long lateNs) {
    tickLateness.recordValue(Math.min(Math.max(0, lateNs), HIGHEST_LATENESS_NS));
  }

  public void reset() {
    track.flush();
    totals = CounterTotals.none();
    timing = false;
    coreWaitAtStopNs = 0;
    updateLateness.reset();
    tickLateness.reset();
  }

  /** Keeps the counts of a learner that leaves. */
  public void keep(LearnerCounters leaving) {
    totals.addAll(leaving);
  }

  /**
   * Subtracts the counts that an arriving learner brings, because its previous host has reported
   * them.
   */
  public void forget(LearnerCounters brought) {
    totals = totals.since(CounterTotals.none().addAll(brought));
  }

  /** Returns the time in which the lane worked. */
  public long busyNs() {
    return totals.busyNs();
  }

  public long get(LaneCounter counter) {
    return totals.get(counter);
  }

  public CounterTotals copyTotals() {
    return totals.copy();
  }

  public Histogram copyLateness() {
    return updateLateness.copy();
  }

  public Histogram copyTickLateness() {
    return tickLateness.copy();
  }
}
