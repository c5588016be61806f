package dev.starling.cluster.messages;

import dev.starling.actor.ControlMessage;
import dev.starling.cluster.churn.NodeOutages;
import dev.starling.measure.AchievedGossip;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LearnerActivity;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.StalenessPart;
import java.util.List;

/**
 * What one node's learners have done by one moment. Totals are since the clocks started and add
 * over nodes.
 *
 * @param elapsedSeconds since the clocks started on that node
 * @param lanes of the node
 * @param learners hosted there
 * @param running of these, those that train
 * @param quarantined of these, those that have diverged
 * @param updatesMin fewest updates of a learner; {@link Long#MAX_VALUE} without learners
 * @param updatesMax most updates of a learner
 * @param gossipRateSum sum of the rates λ that learners ask for now, in pushes per second
 * @param networkRateSum sum of their estimates of the network's update rate, per second
 * @param carried what links and lanes carry of it
 * @param totals of all lanes
 * @param updateLateness of paced updates
 * @param tickLateness of gossip ticks
 * @param memory that the run has taken; known at its end
 * @param outages of its media driver
 * @param burnInOver whether the staleness is of after the burn-in, so that it counts
 * @param staleness exact, of the pairs whose holders live on this node
 * @param stalest of its learners as a holder, while all trained
 * @param slowest of its learners, while all trained; compared within this node only
 * @param activities of each learner, so that the coordinator can compare learners across nodes
 * @param laneBusy for each lane, the share of its time that it has worked, 0 to 1; NaN for a lane
 *     whose clocks have not started
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record NodeReport(
    String runId,
    String node,
    double elapsedSeconds,
    int lanes,
    int learners,
    int running,
    int quarantined,
    long updatesMin,
    long updatesMax,
    double gossipRateSum,
    double networkRateSum,
    AchievedGossip carried,
    CounterTotals totals,
    Lateness updateLateness,
    Lateness tickLateness,
    NodeMemory memory,
    NodeOutages outages,
    boolean burnInOver,
    StalenessPart staleness,
    LearnerDiagnosis stalest,
    LearnerDiagnosis slowest,
    List<LearnerActivity> activities,
    double[] laneBusy)
    implements ControlMessage {

  public NodeReport {
    activities = List.copyOf(activities);
  }

  /** Returns a small copy for status answers, without histograms and per-learner figures. */
  public NodeReport withoutStaleness() {
    return new NodeReport(
        runId,
        node,
        elapsedSeconds,
        lanes,
        learners,
        running,
        quarantined,
        updatesMin,
        updatesMax,
        gossipRateSum,
        networkRateSum,
        carried,
        totals,
        Lateness.NONE,
        Lateness.NONE,
        memory,
        outages,
        burnInOver,
        StalenessPart.NONE,
        stalest,
        slowest,
        List.of(),
        laneBusy);
  }
}
