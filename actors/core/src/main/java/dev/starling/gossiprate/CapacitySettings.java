package dev.starling.gossiprate;

import dev.starling.check.Check;

/** Settings of the gossip-rate policy ("capacity"), which chooses a learner's gossip rate λ. */
public sealed interface CapacitySettings {
  /** Returns the staleness target in updates; 0 if the rate is fixed. */
  default double target() {
    return 0;
  }

  /**
   * A constant λ.
   *
   * @param rate pushes per second; 0 for no gossip
   */
  record Fixed(double rate) implements CapacitySettings {
    public Fixed {
      Check.atLeast("gossip rate per second", rate, 0);
    }
  }

  /**
   * λ is derived from a staleness target; see {@link StalenessTargetCapacity}.
   *
   * @param target S*: target mean staleness in updates, above 0
   * @param feedback whether an integral controller corrects λ from the observed staleness
   * @param gain the integral gain g, in (0, 1]
   */
  record Law(double target, boolean feedback, double gain) implements CapacitySettings {
    /** The gain at which the closed loop held its target in all simulated runs. */
    public static final double DEFAULT_GAIN = 0.01;

    public Law {
      Check.above("staleness target", target, 0);
      Check.fraction("feedback gain", gain);
    }

    /** Returns open-loop settings: the analytical rate without feedback. */
    public static Law feedForward(double target) {
      return new Law(target, false, DEFAULT_GAIN);
    }
  }

  /**
   * An opportunistic scheme; see {@link OpportunisticCapacity}. Exactly one of the rate and the
   * target must be set.
   *
   * @param scheme the scheme to use
   * @param rate mean pushes per second; 0 if the target is set
   * @param target S*: target mean staleness in updates; 0 if the rate is set
   */
  record Opportunistic(Scheme scheme, double rate, double target) implements CapacitySettings {
    public Opportunistic {
      boolean isRate = rate > 0 && !Double.isInfinite(rate) && target == 0;
      boolean isTarget = target > 0 && !Double.isInfinite(target) && rate == 0;
      if (!isRate && !isTarget) {
        throw new IllegalArgumentException(
            "an opportunistic scheme needs either a rate or a target above 0, was rate %s, target %s"
                .formatted(rate, target));
      }
    }

    public static Opportunistic ofRate(Scheme scheme, double rate) {
      return new Opportunistic(scheme, rate, 0);
    }

    public static Opportunistic ofTarget(Scheme scheme, double target) {
      return new Opportunistic(scheme, 0, target);
    }
  }

  /** Determines which learners push when, and which versions a push carries. */
  enum Scheme {
    /** Every learner pushes at all times, with only its own version. */
    OWN_MODEL,
    /** The last learner to update pushes, with only its own version: freshest takes all. */
    FRESHEST,
    /** The last learner to update pushes, with its whole version vector. */
    LAST_UPDATER
  }
}
