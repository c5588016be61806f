package dev.starling.cluster.measure;

import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.timeline.Occupation;
import dev.starling.timeline.Timeline;
import dev.starling.timeline.Track;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.SystemNanoClock;

/**
 * What a lane has counted since the run began. Used by the lane's thread; others ask for a copy.
 */
public final class LaneLog {
  private static final double MILLIS = 1e3;
  private static final long HIGHEST_LATENESS_NS = 60_000_000_000L;

  private final Track track;
  private CounterTotals totals = CounterTotals.none();
  private boolean timing;
  private long spentUntilNs;
  private final Histogram updateLateness = new Histogram(1_000, HIGHEST_LATENESS_NS, 2);
  private final Histogram tickLateness = new Histogram(1_000, HIGHEST_LATENESS_NS, 2);

  /** Of a lane of which nobody keeps a timeline. */
  public LaneLog() {
    this(new Track(Timeline.NONE, 0, SystemNanoClock.INSTANCE));
  }

  /**
   * @param track hears what each moment was spent on
   */
  public LaneLog(Track track) {
    this.track = track;
  }

  /** What the lane does, for those who look at it moment by moment. */
  public Track track() {
    return track;
  }

  public void add(LaneCounter tally, long amount) {
    totals.add(tally, amount);
  }

  /** The clocks start: from here on each moment is spent on something. */
  public void startTimes(long nowNs) {
    timing = true;
    spentUntilNs = nowNs;
    track.start(nowNs);
  }

  /** The clocks stop; the time up to now was spent on {@code kind}. */
  public void stopTimes(LaneCounter kind, long nowNs) {
    spend(kind, nowNs);
    timing = false;
    track.flush();
  }

  /** The time since the last call was spent on {@code kind}; nothing while no clocks run. */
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
   * Of the time since the last call of {@link #spend}, which is not over, so much was spent on
   * {@code kind}; it counts also while no clocks run.
   */
  public void spendWithin(LaneCounter kind, long tookNs) {
    totals.add(kind, tookNs);
    spentUntilNs += tookNs;
  }

  /**
   * A learner has measured something.
   *
   * @param stretchNs by which its pace has put off the update that it is in
   */
  public void record(LearnerEffects.Measure measure, double value, long stretchNs) {
    switch (measure) {
      case UPDATE_LATENESS_NS -> addLateness((long) value - stretchNs);
      case STALENESS_SAMPLE -> {
        add(LaneCounter.STALENESS_SAMPLES, 1);
        add(LaneCounter.STALENESS_SAMPLE_MILLIS, (long) (value * MILLIS));
      }
      case BATCH_LOSS -> {
        // Curves show the loss on the validation part; that of a batch is noise beside it.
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
    updateLateness.reset();
    tickLateness.reset();
  }

  /** Keeps the counts of a learner that leaves. */
  public void keep(LearnerCounters leaving) {
    totals.addAll(leaving);
  }

  /** Takes off what a learner has brought along, and was counted where it was before. */
  public void forget(LearnerCounters brought) {
    totals = totals.since(CounterTotals.none().addAll(brought));
  }

  /** Time in which the lane worked. */
  public long busyNs() {
    return totals.busyNs();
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
