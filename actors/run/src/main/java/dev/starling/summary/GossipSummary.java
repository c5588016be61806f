package dev.starling.summary;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.MeasuredWindow;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The gossip process. Rates are λ: pushes per second of one learner.
 *
 * @param rate achieved, counting pushes that were mixed whole
 * @param configuredRate asked for; null when a controller chooses it
 * @param required by the law for the staleness target at the achieved update rate; null without a
 *     target, or where the law does not hold
 * @param sent pushes handed to the transport whole
 * @param mixed pushes mixed whole
 * @param partial pushes of which some frames are missing
 * @param lost pushes sent but received neither complete nor in part, including those in flight
 * @param busy gossip ticks skipped because the last push was still being sent
 * @param dropped frames dropped, by reason, in alphabetical order; empty when none was
 * @param bytes moved by pushes, versions included
 * @param lateMs how late gossip ticks ran; null in virtual time
 * @param clamp how far link and lane held it back; null when they never did
 * @param packing what was done to send less; null for nothing
 */
public record GossipSummary(
    Double rate,
    Double configuredRate,
    Double required,
    long sent,
    long mixed,
    long partial,
    long lost,
    long busy,
    Map<String, Long> dropped,
    long bytes,
    LatenessMillis lateMs,
    Clamp clamp,
    Packing packing) {
  /** Copies the reasons, sorted, and drops what is not finite. */
  public GossipSummary {
    rate = Finite.orNull(rate);
    configuredRate = Finite.orNull(configuredRate);
    required = Finite.orNull(required);
    dropped =
        Collections.unmodifiableSortedMap(new TreeMap<>(dropped == null ? Map.of() : dropped));
  }

  /** Whether link or lane held so much back that it has to be said. */
  @JsonIgnore
  public boolean isHeldBack() {
    return clamp != null && clamp.isWorthTelling();
  }

  /** Frames dropped for whatever reason. */
  public long droppedFrames() {
    return dropped.values().stream().mapToLong(Long::longValue).sum();
  }

  static GossipSummary of(RunMeasurements measured) {
    RunDescription run = measured.run();
    RunLaw law = RunLaw.of(run);
    CounterTotals totals = measured.totals();
    MeasuredWindow window = measured.window();
    boolean hasConfiguredRate = run.gossip().isFixedRate() && !run.gossip().isByUpdates();
    return new GossipSummary(
        measured.gossipRate(),
        hasConfiguredRate ? run.gossip().rate() : null,
        law.requiredGossipRate(measured.updateRate()),
        totals.get(LearnerCounter.PUSHES_SENT),
        totals.get(LearnerCounter.PUSHES_MIXED),
        totals.get(LearnerCounter.PUSHES_PARTIAL),
        totals.pushesLost(),
        totals.get(LearnerCounter.PUSHES_BUSY),
        totals.droppedByReason(),
        totals.get(LaneCounter.BYTES_SENT),
        measured.host().isRealTime() ? LatenessMillis.of(measured.last().tickLateness()) : null,
        Clamp.everHeld(window.isEmpty() ? measured.last().carried() : window.carried()),
        Packing.of(
            totals.get(LearnerCounter.PUSHES_PACKED), totals.get(LearnerCounter.UPDATES_SLOWED)));
  }
}
