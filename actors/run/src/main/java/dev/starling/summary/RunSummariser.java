package dev.starling.summary;

import dev.starling.baseline.Baselines;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.Spread;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import java.util.Arrays;

/**
 * Derives the keys of {@code summary.json} from a {@link RunMeasurements}. Both hosts use this
 * class, so each key has one definition. The keys of a section are derived in that section's
 * record, such as {@link GossipSummary#of}. Diverged learners are left out of accuracy and loss.
 */
public final class RunSummariser {

  private RunSummariser() {}

  /**
   * Returns the summary, without the sections that need the saved model or the metrics rows.
   *
   * @param version the version of Starling
   * @param worstSecondsTo80 null if the worst learner never reached 80 % validation accuracy
   * @param baselines null if they were not computed
   */
  public static RunSummary summarise(
      RunMeasurements measured, String version, Double worstSecondsTo80, Baselines baselines) {
    RunDescription run = measured.run();
    RunMeasurements.Host host = measured.host();
    boolean hasCheckpoints =
        host.isRealTime()
            && (run.checkpoints().isOn() || run.isSavedOnNodes())
            && measured.seconds() >= run.checkpoints().quietSeconds();
    return RunSummary.builder(identity(measured, version))
        .accuracy(AccuracySummary.of(measured.test(), worstSecondsTo80))
        .loss(Spread.of(measured.test(), LearnerScore::loss))
        .scores(ScoreSummary.of(measured.test()))
        .consensus(new ConsensusSummary(measured.consensusRms()))
        .validation(ValidationSummary.of(measured))
        .stages(stages(measured))
        .bounds(BaselineSummary.of(baselines))
        .updates(UpdateSummary.of(measured))
        .gossip(RunLaw.of(run).gossips() ? GossipSummary.of(measured) : null)
        .staleness(measured.hasStaleness() ? MeasuredStaleness.of(measured) : null)
        .anchor(AnchorSummary.of(measured))
        .divergence(divergence(measured))
        .lanes(host.isRealTime() ? LaneShares.of(measured) : null)
        .checkpoints(hasCheckpoints ? CheckpointSummary.of(measured) : null)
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

  private static RunIdentity identity(RunMeasurements measured, String version) {
    RunDescription run = measured.run();
    return new RunIdentity(
        run.id(),
        run.seed(),
        version,
        measured.host().name(),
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

  private static StagesSummary stages(RunMeasurements measured) {
    double[] delays = new double[measured.run().learners()];
    Arrays.fill(delays, Double.NaN);
    measured.validation().forEach(score -> delays[score.learner()] = score.passDelay());
    return StagesSummary.of(measured.run().stages(), delays);
  }

  private static DivergenceSummary divergence(RunMeasurements measured) {
    return DivergenceSummary.of(
        measured.test().stream()
            .filter(LearnerScore::quarantined)
            .map(LearnerScore::learner)
            .map(id -> new DivergenceSummary.Diverged(id, measured.host().nodeOfLearner().get(id)))
            .toList(),
        measured.totals().get(LearnerCounter.QUARANTINES));
  }
}
