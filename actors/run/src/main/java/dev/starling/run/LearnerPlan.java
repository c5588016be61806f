package dev.starling.run;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.Anchor;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.Objective;
import dev.starling.learning.settings.UpdatePace;

/** Turns a run's description into the settings of one learner. */
final class LearnerPlan {

  private LearnerPlan() {}

  static LearnerSettings of(RunDescription run, double meanSamples, double frequency, int learner) {
    double scaleCap =
        run.gossip().algorithm().isAnchored() ? Anchor.MAX_SCALE : Objective.DEFAULT_SCALE_CAP;
    // IID partitions share one optimum, and a slow learner's longer step would be unstable.
    boolean scalesSteps = run.steps().pooled() && !run.gossip().algorithm().isPrimal();
    return LearnerSettings.defaults()
        .withUpdates(
            run.steps()
                .updates()
                .withLimit(run.limits().updates())
                .withIsLimitShared(run.limits().areUpdatesShared())
                .withMayStopEarly(run.limits().stopsEarly() || run.endsOnPlateau())
                .withFirstIncarnation(run.checkpoints().firstIncarnation())
                .withResumedUpdates(run.checkpoints().fromUpdates() / run.learners())
                .withPace(pace(run, learner))
                .withLead(run.clock().lead()))
        .withOptimizer(run.steps().optimizer())
        .withObjective(new Objective(scalesSteps, meanSamples, scaleCap, frequency))
        .withGossip(gossip(run.gossip(), run.faults().attacks().of(learner)))
        .withEvaluation(run.measuring().evaluatedModel())
        .withMixing(run.gossip().mixing())
        .withCapacity(capacity(run.gossip()))
        .withDivergence(run.divergence())
        .withVersions(run.versions())
        .withCommonInit(run.commonInit());
  }

  private static GossipSettings gossip(RunDescription.Gossip gossip, String attack) {
    AlgorithmSettings algorithm = gossip.algorithm();
    long timeoutNs = Math.round(gossip.timeoutSeconds() * 1e9);
    return switch (algorithm.timing()) {
      case SYNCHRONOUS ->
          GossipSettings.rounds(algorithm.attacking(attack)).withTimeoutNs(timeoutNs);
      case ASYNCHRONOUS -> GossipSettings.asynchronous(algorithm.attacking(attack));
      case GOSSIP -> {
        if (algorithm.isCustom()) {
          yield GossipSettings.customPush(algorithm.attacking(attack));
        }
        if (gossip.isCompressedPush()) {
          yield GossipSettings.compressedPush(algorithm);
        }
        if (algorithm.keepsAverage()) {
          yield GossipSettings.anchoredPush(algorithm);
        }
        yield gossip.isExchange()
            ? GossipSettings.EXCHANGE.withTimeoutNs(timeoutNs)
            : GossipSettings.PUSH;
      }
    };
  }

  private static UpdatePace pace(RunDescription run, int learner) {
    RunDescription.Clock clock = run.clock();
    if (!clock.isPaced()) {
      return UpdatePace.NATURAL;
    }
    double rate = clock.updateRate() * clock.speedOf(learner, run.learners());
    return clock.pace().withUpdateRate(rate);
  }

  private static CapacitySettings capacity(RunDescription.Gossip gossip) {
    return switch (gossip.capacity()) {
      case "fixed" -> new CapacitySettings.Fixed(gossip.rate());
      case "own-model" -> opportunistic(CapacitySettings.Scheme.OWN_MODEL, gossip);
      case "freshest" -> opportunistic(CapacitySettings.Scheme.FRESHEST, gossip);
      case "last-updater" -> opportunistic(CapacitySettings.Scheme.LAST_UPDATER, gossip);
      default -> gossip.law();
    };
  }

  private static CapacitySettings opportunistic(
      CapacitySettings.Scheme scheme, RunDescription.Gossip gossip) {
    return gossip.isFixedRate()
        ? CapacitySettings.Opportunistic.ofRate(scheme, gossip.rate())
        : CapacitySettings.Opportunistic.ofTarget(scheme, gossip.stalenessTarget());
  }
}
