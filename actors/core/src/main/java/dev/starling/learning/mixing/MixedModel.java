package dev.starling.learning.mixing;

import dev.starling.algorithm.Averaging;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;

/**
 * The learner state that a {@link GossipProtocol} operates on: θ, its version vector, the mixing
 * rule, the divergence checks and the rate control. Owns nothing; used by one thread.
 */
public record MixedModel(
    ParameterVector theta,
    VersionVector versions,
    GossipMixingRule mixing,
    FirstModels firstModels,
    ReturnSilence silence,
    DivergenceGuard guard,
    ModelCheck check,
    UpdateRateEstimator rates,
    GossipProcess gossip,
    LearnerCounters counters,
    Averaging averaging) {

  public int parameters() {
    return theta.length();
  }

  /** Mixes a slice of a received model into θ with the weight w, and into the anchor, if any. */
  public void mix(int source, int offset, ParameterView received, double weight) {
    averaging.mix(theta, offset, received, weight, gossip.importance(source));
  }

  /** Adds a slice of a move between machines to θ, and to the anchor, if any. */
  public void move(int offset, ParameterView move) {
    check.forget();
    averaging.move(theta, offset, move);
  }

  /** Returns the estimate r̂ of {@link UpdateRateEstimator}. */
  public double updatesPerSecond(long nowNs) {
    return rates.perSecond(nowNs);
  }

  /** Prefetch hook for {@code LearnerPrefetcher}. */
  public long prefetch() {
    return (firstModels.isGathering() ? 1 : 0) + silence.prefetch();
  }

  /** Returns the mixing weight w for the model that {@code metadata} describes. */
  public double weightOf(SourceMetadata metadata) {
    return firstModels.isGathering()
        ? firstModels.nextWeight()
        : mixing.weight(versions, metadata.sourceVersion(), metadata);
  }

  /**
   * Updates the versions, rate estimates and counters after a complete model was mixed in.
   *
   * @param weight the mixing weight w that was used
   * @param replaced whether the model replaced θ, in which case its versions replace the peers'
   *     entries too
   */
  public void learn(
      SourceMetadata metadata, double weight, boolean replaced, LearnerEffects effects) {
    counters.increment(LearnerCounter.PUSHES_MIXED);
    int column = versions.origins().columnOf(metadata.source());
    boolean isTracked = column >= 0;
    if (!gossip.relaysVersions()) {
      metadata.keepOnly(column);
    }
    boolean isSample = isTracked && metadata.isWithoutGap();
    if (isSample) {
      effects.record(
          LearnerEffects.Measure.STALENESS_SAMPLE,
          (double) metadata.staleness() / gossip.updateLength());
    }
    // On first contact the source's whole history counts as staleness, which says nothing about
    // the gossip rate.
    boolean isUsable = isSample && metadata.wasHeardBefore();
    if (metadata.isWithoutGap() && !replaced) {
      gossip.onLag(metadata.isDelayed() ? metadata.lagBehind(versions) : 0, metadata.isDelayed());
    }
    gossip.onMixed(isUsable ? metadata.staleness() : Double.NaN, weight, metadata.integral());
    if (replaced) {
      versions.replace(metadata.versions());
    } else {
      boolean catchesUp = versions.isCatchingUp();
      metadata.raise(versions);
      if (catchesUp) {
        rates.onCaughtUp(versions);
      } else {
        rates.onMixed(versions);
      }
    }
  }
}
