package dev.starling.measure;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The measurements of one node at one moment. All values cover the time since the clocks started,
 * and add over nodes. The simulator reports as a single node without lanes.
 *
 * @param counts the totals of all lanes, at the node's own run time
 * @param gauges the current state of the node's learners
 * @param isSteady whether the learners can be compared to find stragglers; false once one has
 *     finished, because a finished learner is neither slow nor stale
 * @param updateLateness lateness of paced updates
 * @param tickLateness lateness of gossip ticks
 * @param memory memory taken by the run; measured only at its end
 * @param outages outages of the node's media driver
 * @param links the links from this node to the others
 * @param burnInOver whether {@code staleness} leaves out the burn-in
 * @param staleness exact staleness of the pairs whose holders are on this node
 * @param stalest the node's stalest learner in the steady state, for status answers
 * @param slowest the node's slowest learner in the steady state, for status answers
 * @param activities one entry per learner, so that learners can be compared across nodes
 * @param laneBusy per lane, the share of its time that it has worked, 0 to 1; NaN before its clocks
 *     start
 */
@RecordBuilder
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record NodeReport(
    String runId,
    String node,
    CounterSnapshot counts,
    LearnerGauges gauges,
    boolean isSteady,
    Lateness updateLateness,
    Lateness tickLateness,
    NodeMemory memory,
    NodeOutages outages,
    List<NodeLink> links,
    boolean burnInOver,
    StalenessPart staleness,
    LearnerDiagnosis stalest,
    LearnerDiagnosis slowest,
    List<LearnerActivity> activities,
    double[] laneBusy) {

  public NodeReport {
    links = List.copyOf(links);
    activities = List.copyOf(activities);
  }

  /** Returns a builder in which all optional measurements are empty. */
  public static NodeReportBuilder builder(
      String runId, String node, CounterSnapshot counts, LearnerGauges gauges) {
    return NodeReportBuilder.builder()
        .runId(runId)
        .node(node)
        .counts(counts)
        .gauges(gauges)
        .updateLateness(Lateness.NONE)
        .tickLateness(Lateness.NONE)
        .memory(NodeMemory.NONE)
        .outages(new NodeOutages(node, 0, 0))
        .links(List.of())
        .staleness(StalenessPart.NONE)
        .stalest(LearnerDiagnosis.NONE)
        .slowest(LearnerDiagnosis.NONE)
        .activities(List.of())
        .laneBusy(new double[0]);
  }

  /** Returns a small copy for status answers, without histograms and per-learner figures. */
  public NodeReport withoutStaleness() {
    return NodeReportBuilder.builder(this)
        .updateLateness(Lateness.NONE)
        .tickLateness(Lateness.NONE)
        .staleness(StalenessPart.NONE)
        .activities(List.of())
        .build();
  }

  public double elapsedSeconds() {
    return counts.seconds();
  }

  public CounterTotals totals() {
    return counts.totals();
  }

  public int lanes() {
    return laneBusy.length;
  }

  public int learners() {
    return gauges.learners();
  }
}
