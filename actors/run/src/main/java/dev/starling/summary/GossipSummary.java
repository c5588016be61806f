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
 * Gossip traffic. Rates are λ, in pushes per second and learner.
 *
 * <p>The counts leave out control messages. A model that an asynchronous algorithm replaces with a
 * newer one is neither mixed nor lost, except that a resumed run counts those before the stop as
 * lost. Between machines, a request and its reply count as one push each. With the algorithm {@code
 * exchange}, {@code sent} counts the initiator and {@code mixed} both partners, and {@code lost}
 * counts the exchanges that got no answer. {@code busy} includes back-pressure from the peer.
 *
 * @param rate achieved rate, counting fully mixed pushes
 * @param configuredRate null if a controller chooses the rate
 * @param required the rate that the staleness target requires at the achieved update rate; null
 *     without a target, or if the analytical prediction does not apply
 * @param sent pushes handed to the transport completely
 * @param mixed pushes mixed completely
 * @param partial pushes that arrived with frames missing
 * @param lost pushes sent but received neither complete nor in part, including those in flight
 * @param busy gossip ticks skipped because the previous push was still being sent
 * @param dropped dropped frames by reason, in alphabetical order
 * @param bytes bytes sent, including version metadata
 * @param lateMs lateness of gossip ticks; null in virtual time
 * @param clamp back-pressure; null if there was none
 * @param packing compression and throttling; null if there was none
 * @param control what the nodes' controllers chose; null if none was active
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
    Packing packing,
    ControlSummary control) {
  public GossipSummary {
    rate = Finite.orNull(rate);
    configuredRate = Finite.orNull(configuredRate);
    required = Finite.orNull(required);
    dropped =
        Collections.unmodifiableSortedMap(new TreeMap<>(dropped == null ? Map.of() : dropped));
  }

  /** Returns whether the back-pressure warrants a warning. */
  @JsonIgnore
  public boolean isHeldBack() {
    return clamp != null && clamp.isSignificant();
  }

  static GossipSummary of(RunMeasurements measured) {
    RunDescription run = measured.run();
    RunLaw law = RunLaw.of(run);
    CounterTotals totals = measured.totals();
    MeasuredWindow window = measured.window();
    ControlSummary control = ControlSummary.of(measured);
    boolean hasConfiguredRate = run.gossip().isFixedRate() && !run.gossip().isByUpdates();
    return new GossipSummary(
        measured.gossipRate(),
        hasConfiguredRate ? run.gossip().rate() : null,
        totals.isControlledBetweenMachines()
            ? Double.NaN
            : law.requiredGossipRate(measured.updateRate() / totals.updateLength()),
        totals.get(LearnerCounter.PUSHES_SENT),
        totals.get(LearnerCounter.PUSHES_MIXED),
        totals.get(LearnerCounter.PUSHES_PARTIAL),
        totals.pushesLost(),
        totals.get(LearnerCounter.PUSHES_BUSY),
        totals.droppedByReason(),
        totals.get(LaneCounter.BYTES_SENT),
        measured.host().isRealTime() ? LatenessMillis.of(measured.last().tickLateness()) : null,
        Clamp.ifEverLimited(window.isEmpty() ? measured.last().achieved() : window.achieved()),
        control == null
            ? Packing.of(
                totals.get(LearnerCounter.PUSHES_PACKED), totals.get(LearnerCounter.UPDATES_SLOWED))
            : null,
        control);
  }
}
