package dev.starling.measure;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.Anneal;
import dev.starling.model.Criterion;
import dev.starling.model.MetricValue;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The state of a whole run at one moment, aggregated from its {@link NodeReport}s. Accuracies and
 * losses are from the last evaluation on the validation set, over the learners that have not
 * diverged. An unknown number is NaN. "Interval" is the time since the previous progress.
 *
 * @param counts the totals of all nodes, including departed ones
 * @param gauges the current state of the learners that are present
 * @param updatesMin fewest updates of a learner, including lost learners that are expected back
 * @param updateRate r: updates per second and learner in the interval
 * @param gossipRate λ: fully mixed pushes per second and learner in the interval
 * @param gossipRateRequired the λ that the staleness target requires at {@code updateRate}
 * @param metrics those of the user's model and algorithm, from the same evaluation
 * @param trainingLoss mean loss of the mini-batches in the interval; NaN under DP-SGD or with
 *     stages
 * @param consensusRms {@link ConsensusMoments#rms} over all nodes
 * @param burnInOver whether {@code staleness} leaves out the burn-in; false for a single learner
 * @param staleness exact staleness since the end of the burn-in, or since the start during it
 * @param stalenessLaw the analytical prediction for the two rates; NaN if there is none
 * @param stalenessLocal mean of the learners' own samples in the interval
 * @param stalenessRecent mean exact staleness in the interval
 * @param stalenessSteps {@code stalenessRecent} in SGD steps
 * @param updateLateness lateness of paced updates
 * @param tickLateness lateness of gossip ticks
 * @param memory memory taken by the run; measured only at its end
 * @param stalest the stalest learner in the steady state
 * @param slowest the slowest learner in the steady state
 * @param worst the worst model over the last evaluations
 * @param laneBusy {@link NodeReport#laneBusy} of all nodes, in no particular order
 * @param anneal the end of a plateau schedule, once it has been decided
 */
@RecordBuilder
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record RunProgress(
    CounterSnapshot counts,
    int nodes,
    LearnerGauges gauges,
    long updatesMin,
    double updateRate,
    double gossipRate,
    double gossipRateRequired,
    double accuracyMin,
    double accuracyMedian,
    double accuracyMax,
    double accuracyMean,
    double lossMin,
    double lossMedian,
    double lossMax,
    double lossMean,
    List<MetricSpread> metrics,
    double trainingLoss,
    double consensusRms,
    boolean burnInOver,
    StalenessSummary staleness,
    double stalenessLaw,
    double stalenessLocal,
    double stalenessRecent,
    double stalenessSteps,
    Lateness updateLateness,
    Lateness tickLateness,
    NodeMemory memory,
    LearnerDiagnosis stalest,
    LearnerDiagnosis slowest,
    WorstModel worst,
    double[] laneBusy,
    Anneal anneal) {

  /** Returns a builder in which all optional measurements are unknown. */
  public static RunProgressBuilder builder(CounterSnapshot counts, LearnerGauges gauges) {
    return RunProgressBuilder.builder()
        .counts(counts)
        .gauges(gauges)
        .gossipRateRequired(Double.NaN)
        .accuracyMin(Double.NaN)
        .accuracyMedian(Double.NaN)
        .accuracyMax(Double.NaN)
        .accuracyMean(Double.NaN)
        .lossMin(Double.NaN)
        .lossMedian(Double.NaN)
        .lossMax(Double.NaN)
        .lossMean(Double.NaN)
        .metrics(List.of())
        .trainingLoss(Double.NaN)
        .consensusRms(Double.NaN)
        .stalenessLaw(Double.NaN)
        .stalenessLocal(Double.NaN)
        .stalenessRecent(Double.NaN)
        .stalenessSteps(Double.NaN)
        .staleness(StalenessPart.NONE.summary())
        .updateLateness(Lateness.NONE)
        .tickLateness(Lateness.NONE)
        .memory(NodeMemory.NONE)
        .stalest(LearnerDiagnosis.NONE)
        .slowest(LearnerDiagnosis.NONE)
        .worst(WorstModel.NONE)
        .anneal(Anneal.NONE)
        .laneBusy(new double[0]);
  }

  /** Returns the worst learner's score; NaN if it is unknown. */
  public double worstScore(Criterion criterion) {
    return MetricValue.find(
        criterion.name(),
        lossMax,
        accuracyMin,
        metrics.stream()
            .map(each -> new MetricValue(each.name(), criterion.worse(each.min(), each.max())))
            .toList());
  }

  public double elapsedSeconds() {
    return counts.seconds();
  }

  public CounterTotals totals() {
    return counts.totals();
  }

  /** Returns the number of worker threads of all nodes; 0 in the simulator. */
  public int lanes() {
    return laneBusy.length;
  }

  public int learners() {
    return gauges.learners();
  }

  public int running() {
    return gauges.running();
  }

  public int quarantined() {
    return gauges.quarantined();
  }

  /** Returns the mean updates of the learners that are present; 0 without any. */
  public double updatesMean() {
    return (double) gauges.updatesSum() / Math.max(1, learners());
  }

  /** Returns the updates of all learners, including those that have left. */
  public long updatesTotal() {
    // A lost node's updates since its last report are missing from the totals.
    return Math.max(totals().get(LearnerCounter.UPDATES), gauges.updatesSum());
  }

  public long updatesMax() {
    return gauges.updatesMax();
  }

  /** Returns the mean gossip rate λ that the learners request now. */
  public double gossipRateAsked() {
    return gauges.gossipRateSum() / learners();
  }

  /** Returns the current back-pressure on gossip. */
  public AchievedGossip achieved() {
    return gauges.achieved();
  }

  /** Returns the worst, slowest and stalest learners. */
  public LastLearners stragglers() {
    return new LastLearners(worst, slowest, stalest, staleness.byHolder());
  }
}
