package dev.starling.summary;

import dev.starling.baseline.Baselines;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LearnerScore;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import java.util.Arrays;

/**
 * Derives the keys of {@code summary.json} from a {@link RunMeasurements}. Both hosts use this
 * class, so each key has one definition. The keys of a section are derived in that section's
 * record, such as {@link GossipSummary#of}. Diverged learners are left out of accuracy and loss.
 */
public final class RunSummariser {

  private final RunMeasurements measured;
  private final RunDescription run;
  private final RunMeasurements.Host host;

  private RunSummariser(RunMeasurements measured) {
    this.measured = measured;
    run = measured.run();
    host = measured.host();
  }

  /**
   * Returns the summary, without the sections that need the saved model or the metrics rows.
   *
   * @param version the version of Starling
   * @param worstSecondsTo80 null if the worst learner never reached 80 % validation accuracy
   * @param baselines null if they were not computed
   */
  public static RunSummary summarise(
      RunMeasurements measured, String version, Double worstSecondsTo80, Baselines baselines) {
    return new RunSummariser(measured).summary(version, worstSecondsTo80, baselines);
  }

  private RunSummary summary(String version, Double worstSecondsTo80, Baselines baselines) {
    return RunSummary.builder(identity(version))
        .accuracy(
            AccuracySummary.of(
                Spread.of(measured.test(), LearnerScore::accuracy), worstSecondsTo80))
        .loss(Spread.of(measured.test(), LearnerScore::loss))
        .consensus(new ConsensusSummary(measured.consensusRms()))
        .validation(ValidationSummary.of(measured))
        .stages(stages())
        .bounds(BaselineSummary.of(baselines))
        .updates(UpdateSummary.of(measured))
        .gossip(RunLaw.of(run).gossips() ? GossipSummary.of(measured) : null)
        .staleness(measured.hasStaleness() ? MeasuredStaleness.of(measured) : null)
        .anchor(AnchorSummary.of(measured))
        .divergence(divergence())
        .lanes(host.isRealTime() ? LaneShares.of(measured) : null)
        .checkpoints(
            host.isRealTime() && run.checkpoints().isOn() ? CheckpointSummary.of(measured) : null)
        .memory(MemorySummary.of(measured.last().memory(), run.learners()))
        .churn(host.churn())
        .departures(host.departures())
        .arrivals(host.arrivals())
        .returns(host.returns())
        .outages(host.outages())
        .transport(host.transport())
        .unlisted(host.unlisted())
        .build();
  }

  private RunIdentity identity(String version) {
    return new RunIdentity(
        run.id(),
        run.seed(),
        version,
        host.name(),
        run.learners(),
        measured.last().nodes(),
        measured.seconds(),
        measured.last().updatesMin(),
        measured.end().label(),
        run.data().source().text(),
        run.model(),
        run.data().placement().isLocal()
            ? run.data().split() + " of each node's own data"
            : run.data().split(),
        run.clock().kind(),
        run.gossip().algorithmName(),
        run.topology());
  }

  private StagesSummary stages() {
    double[] delays = new double[run.learners()];
    Arrays.fill(delays, Double.NaN);
    measured.validation().forEach(score -> delays[score.learner()] = score.passDelay());
    return StagesSummary.of(run.stages(), delays);
  }

  private DivergenceSummary divergence() {
    return DivergenceSummary.of(
        measured.test().stream()
            .filter(LearnerScore::quarantined)
            .map(LearnerScore::learner)
            .map(id -> new DivergenceSummary.Diverged(id, host.nodeOfLearner().get(id)))
            .toList(),
        measured.totals().get(LearnerCounter.QUARANTINES));
  }
}
