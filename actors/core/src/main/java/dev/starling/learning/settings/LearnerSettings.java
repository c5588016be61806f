package dev.starling.learning.settings;

import dev.starling.gossiprate.CapacitySettings;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * How a learner learns and gossips: the same record for every learner of a run, but for the pace of
 * its updates. Immutable and checked. {@link #defaults()} trains with a constant step size of 0.1
 * and gossips for a staleness of 1.
 *
 * @param updates what an update is, how many, and how fast
 * @param optimizer the SGD step
 * @param objective whose loss is minimised
 * @param gossip what is said to a peer
 * @param mixing how much of a received model is taken
 * @param capacity how the gossip rate is decided
 * @param divergence when a model counts as diverged, and what then
 * @param versions which origins are tracked
 * @param commonInit whether all learners start from one θ, else each from its own
 * @param slotCount pushes that may be under way to one learner at a time, at least 1; when one more
 *     arrives, the one that was quiet for longest is given up
 */
@RecordBuilder
public record LearnerSettings(
    UpdateSettings updates,
    OptimizerSettings optimizer,
    Objective objective,
    GossipSettings gossip,
    GossipMixingRule mixing,
    CapacitySettings capacity,
    DivergenceSettings divergence,
    VersionSettings versions,
    boolean commonInit,
    int slotCount)
    implements LearnerSettingsBuilder.With {
  private static final int DEFAULT_SLOTS = 16;

  public LearnerSettings {
    requireAtLeast("slot count", slotCount, 1);
    if (gossip.protocol() == GossipSettings.Protocol.EXCHANGE
        && !mixing.equals(GossipMixingRule.half())) {
      throw new IllegalArgumentException(
          "an exchange averages both models, so its mixing weight is 1/2; the rule was " + mixing);
    }
    if (gossip.protocol() == GossipSettings.Protocol.ROUNDS && !divergence.restartsFromPush()) {
      throw new IllegalArgumentException(
          "in rounds all wait for a learner that has diverged, so it must restart, not stay out");
    }
  }

  public static LearnerSettings defaults() {
    return new LearnerSettings(
        new UpdateSettings(1, 0, false, UpdatePace.NATURAL),
        new OptimizerSettings(StepSchedule.constant(0.1), 0, 0),
        new Objective(true, 0, Objective.DEFAULT_SCALE_CAP),
        GossipSettings.PUSH,
        GossipMixingRule.half(),
        CapacitySettings.Law.feedForward(1),
        new DivergenceSettings(
            DivergenceSettings.DEFAULT_PARAMETER_BOUND,
            DivergenceSettings.DEFAULT_LOSS_BOUND,
            DivergenceSettings.Recovery.RESTART_FROM_PUSH),
        new VersionSettings(VersionSettings.DEFAULT_FULL_UP_TO, VersionSettings.DEFAULT_TRACKED),
        true,
        DEFAULT_SLOTS);
  }

  public LearnerSettings withPace(UpdatePace changed) {
    return withUpdates(updates.withPace(changed));
  }

  /** The same learner with nobody to gossip with. */
  public LearnerSettings alone() {
    return withGossip(GossipSettings.PUSH).withCapacity(new CapacitySettings.Fixed(0));
  }

  static void requireAtLeast(String name, long value, long least) {
    if (value < least) {
      throw new IllegalArgumentException(name + " must be at least " + least + ", was " + value);
    }
  }
}
