package dev.starling.learning.settings;

import dev.starling.check.Check;
import dev.starling.gossiprate.CapacitySettings;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * Training and gossip settings of one learner. The learners of a run differ only in update rate and
 * injected attack. Immutable, and validated on construction. {@link #defaults()} has a constant
 * learning rate of 0.1 and a staleness target of 1.
 *
 * @param updates size, number and timing of the updates
 * @param plainRateFactor the learning rate that suits plain gossip, divided by that of {@code
 *     optimizer}, in (0, 1]; read by anchored gossip only
 * @param objective weighting of the learners' losses
 * @param gossip the communication protocol
 * @param mixing decides the weight of a received model
 * @param capacity the gossip-rate policy
 * @param versions selects the origins whose versions are tracked
 * @param commonInit whether all learners start from the same θ
 * @param slotCount number of pushes that a learner receives concurrently, at least 1; a further
 *     push evicts the one that has been idle longest
 */
@RecordBuilder
public record LearnerSettings(
    UpdateSettings updates,
    OptimizerSettings optimizer,
    double plainRateFactor,
    Objective objective,
    GossipSettings gossip,
    GossipMixingRule mixing,
    CapacitySettings capacity,
    DivergenceSettings divergence,
    VersionSettings versions,
    boolean commonInit,
    int slotCount,
    EvaluationSettings evaluation)
    implements LearnerSettingsBuilder.With {
  private static final int DEFAULT_SLOTS = 16;

  public LearnerSettings {
    Check.atLeast("slot count", slotCount, 1);
    Check.fraction("plain rate factor", plainRateFactor);
    if (gossip.protocol() == GossipSettings.Protocol.EXCHANGE
        && !mixing.equals(GossipMixingRule.half())) {
      throw new IllegalArgumentException(
          "an exchange averages both models, so its mixing weight is 1/2; the rule was " + mixing);
    }
    if (gossip.protocol() == GossipSettings.Protocol.ROUNDS && !divergence.restartsFromPush()) {
      throw new IllegalArgumentException(
          "synchronous learners wait for a diverged learner, so it must restart, not stay out");
    }
  }

  public static LearnerSettings defaults() {
    return new LearnerSettings(
        new UpdateSettings(1, 0, false, UpdatePace.NATURAL),
        new OptimizerSettings(StepSchedule.constant(0.1), 0, 0),
        1,
        new Objective(true, 0, Objective.DEFAULT_SCALE_CAP),
        GossipSettings.PUSH,
        GossipMixingRule.half(),
        CapacitySettings.Law.feedForward(1),
        DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.RESTART_FROM_PUSH),
        new VersionSettings(VersionSettings.DEFAULT_FULL_UP_TO, VersionSettings.DEFAULT_TRACKED),
        true,
        DEFAULT_SLOTS,
        EvaluationSettings.CURRENT);
  }

  public LearnerSettings withPace(UpdatePace changed) {
    return withUpdates(updates.withPace(changed));
  }

  /** Returns a copy with gossip disabled, for local-only training. */
  public LearnerSettings withoutGossip() {
    return withGossip(GossipSettings.PUSH).withCapacity(new CapacitySettings.Fixed(0));
  }
}
