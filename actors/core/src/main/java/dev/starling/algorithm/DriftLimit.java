package dev.starling.algorithm;

import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * Moves anchored gossip toward plain gossip while the {@link Anchor} is far from the pushed model.
 *
 * <p>A learner takes its gradient at x, near the anchor, and adds the step to y − p. The distance
 * between the two is the <em>drift</em>. While all learners train, their steps cancel and the drift
 * is about one step. While only some train, as on machines that run alternately, their steps add
 * up. The gradient at x does not shrink as y moves, so y overshoots, and training oscillates or
 * diverges. This class therefore pulls x toward y − p, in the manner of a trust region:
 *
 * <pre>
 *  θ = max(0, 1 − κ·√(τ·ℓ)·s/d)
 *  before a step:  y ← y − θ·p;   p ← (1 − θ)·p;   ν + θ·(1 − ν) replaces ν
 *  learning rate × max(f, 1/(1 + 4·θ))
 * </pre>
 *
 * <p>d and s are moving averages of the drift and of the length of a step, κ is {@link #MAX_DRIFT},
 * τ the number of steps per update, and ℓ the {@link #setUpdateLength update length}. About τ·ℓ
 * steps are unmixed at the default staleness target. Their noise alone gives a drift of √(τ·ℓ)
 * steps, as in a random walk, which is no overshoot. The learning rate falls because the anchor is
 * what allows a high one; f leaves the rate that suits plain gossip. Used by one thread.
 */
public final class DriftLimit {
  public static final Setting MAX_DRIFT =
      Setting.ofDouble(
          "max-drift",
          1.25,
          "[0, inf)",
          "Mean distance, in steps, between the pushed model and the point where the gradient is"
              + " taken, above which a learner moves toward plain gossip; 0 for no limit."
              + " The limit grows with the square root of the steps per update.");

  /** Steps per measurement, which costs several passes over the model. */
  private static final int PERIOD_STEPS = 4;

  /** Weight of the latest measurement; the averages span about 40 steps. */
  private static final double SMOOTHING = 0.1;

  /** Halves the learning rate at θ = ¼. */
  private static final double RATE_DAMPING = 4;

  private final double maxDriftSteps;
  private final double minRateFactor;

  private long steps;
  private long measurements;
  private double meanDrift;
  private double meanStepLength;
  private double objectiveScale = 1;

  /** √ℓ. It is not saved, because the node's next plan sets it again. */
  private double lengthFactor = 1;

  /**
   * @param stepsPerUpdate τ
   * @param minRateFactor f, in (0, 1]
   */
  public DriftLimit(AlgorithmSettings settings, int stepsPerUpdate, double minRateFactor) {
    maxDriftSteps = settings.getDouble(MAX_DRIFT) * Math.sqrt(stepsPerUpdate);
    this.minRateFactor = minRateFactor;
  }

  /** Sets ℓ, the updates that count as one; at least 1. See {@link Anchor#allowDrift}. */
  void setUpdateLength(int updates) {
    lengthFactor = Math.sqrt(updates);
  }

  void observeScale(double scale) {
    objectiveScale = scale;
  }

  /** Counts a step, and returns whether the caller must measure it and call {@link #observe}. */
  boolean countStep() {
    return maxDriftSteps > 0 && ++steps % PERIOD_STEPS == 0;
  }

  /** Records the drift before a step, and that step's length. Ignores a diverged model. */
  void observe(double drift, double stepLength) {
    // The drift is due to all learners, so a learner with little data compares it with the step
    // that it would take with an average share of the data.
    double length = stepLength / Math.min(1, objectiveScale);
    if (Double.isFinite(drift + length)) {
      double weight = Math.max(SMOOTHING, 1.0 / ++measurements);
      meanDrift += weight * (drift - meanDrift);
      meanStepLength += weight * (length - meanStepLength);
    }
  }

  /** Returns θ, in [0, 1]. */
  double excess() {
    double allowed = maxDriftSteps * lengthFactor * meanStepLength;
    return maxDriftSteps > 0 && meanDrift > allowed ? 1 - allowed / meanDrift : 0;
  }

  /** Returns the factor on the learning rate, in [f, 1]. */
  double rateFactor() {
    return Math.max(minRateFactor, 1 / (1 + RATE_DAMPING * excess()));
  }

  /** Forgets the measurements, after the model has been replaced. */
  void reset() {
    measurements = 0;
    meanDrift = 0;
    meanStepLength = 0;
  }

  void save(StateWriter out) {
    out.putLong(steps);
    out.putLong(measurements);
    out.putDouble(meanDrift);
    out.putDouble(meanStepLength);
    out.putDouble(objectiveScale);
  }

  void restore(StateReader in) {
    steps = in.getLong();
    measurements = in.getLong();
    meanDrift = in.getDouble();
    meanStepLength = in.getDouble();
    objectiveScale = in.getDouble();
  }
}
