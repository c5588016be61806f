package dev.starling.gossiprate;

import dev.starling.version.Origins;

/**
 * A gossip-rate controller that holds the mean staleness at a target S*, with λ = r̂·H(n−1)/S*·e^I,
 * which grows like log n. The prediction of {@link StalenessLaw} is the feed-forward part. The
 * integral term I, in natural-log units and clamped to ±2, corrects for effects that the prediction
 * ignores, such as lost pushes. Each mixed push updates it:
 *
 * <pre>  I ← (1−w)·I + w·I_p          averaged like the models
 *   I ← I + g·(S/S* − 1)         S: number of new updates of the source p</pre>
 *
 * <p>Poisson arrivals see time averages, so the mean of S is the mean staleness. The averaging
 * matters: a learner's pushes reduce its peers' staleness, so private integral terms drift apart
 * when n is small. Under back-pressure ({@link BackPressureLimiter}) S is reported as NaN and I is
 * only averaged, to prevent integral windup. When only m of n origins are tracked, only pushes from
 * those are informative, so g is multiplied by n/m, up to {@value #LARGEST_GAIN}. The cap is needed
 * because the learners' I and λ scatter more at higher gains, which puts S below its target by 3 %
 * at 0.04 and 9 % at 0.1 (simulated, n = 1025, m = 64). With g = 0.01, S* = 1 and a push that
 * brings 3 updates, I rises by 0.02 and λ by 2 %. The closed loop is a proposal of this project.
 *
 * <p>A push does not show the D updates that its source made during the flight, so the staleness is
 * the mean of S plus D. A moving average of {@link #onLag} estimates D from version vectors alone,
 * without a clock, and S* − D takes the place of S* above. Where {@link StalenessLaw#latencyFloor}
 * is above the target, the floor is held instead, with no fewer pushes than without latency. D is 0
 * within a machine, and is not saved: a restarted learner measures its links again. Over such links
 * the prediction is far off, and a gain of g takes 1/g pushes to correct it, so the gain starts at
 * {@value #FIRST_GAIN} and falls to g like 1/k in the pushes k, as in stochastic approximation.
 *
 * <p>An exchange informs two learners where a push informs one, so it needs half the λ. The
 * prediction holds only on the complete graph. On other graphs λ = r̂/S*·e^I, feedback is always
 * on, and the controlled quantity is the staleness between neighbours. A learner without peers has
 * λ = 0. Used by one thread.
 */
public final class StalenessTargetCapacity implements CapacityController {
  /** Largest |I|: a factor of 7.4 either way. */
  public static final double INTEGRAL_LIMIT = 2;

  private static final double LARGEST_GAIN = 0.04;

  /** Weight of the newest push in the estimate of D. */
  private static final double LAG_SMOOTHING = 1.0 / 32;

  private static final double FIRST_GAIN = 0.1;
  private static final double HALVING_PUSHES = 40;

  private final double target;
  private final int learners;
  private final int readersPerEvent;
  private final boolean followsLaw;
  private final boolean feedback;
  private final double gain;

  private double integral;
  private int factorOf;
  private double factor;
  private double lag;
  private long delayed;
  private double floorPerLag = StalenessLaw.latencyFloor(2, 1);

  StalenessTargetCapacity(
      CapacitySettings.Law settings, boolean completeGraph, Origins origins, int readersPerEvent) {
    this.target = settings.target();
    this.learners = origins.learners();
    this.readersPerEvent = readersPerEvent;
    this.followsLaw = completeGraph;
    this.feedback = settings.feedback() || !completeGraph;
    double scaled = settings.gain() * origins.learners() / origins.count();
    this.gain = Math.max(settings.gain(), Math.min(LARGEST_GAIN, scaled));
  }

  @Override
  public double rate(double updateRate, int live) {
    if (live < 2) {
      return 0;
    }
    if (live != factorOf) {
      factorOf = live;
      factor = (followsLaw ? StalenessLaw.harmonic(live - 1) : 1) / readersPerEvent;
      floorPerLag = StalenessLaw.latencyFloor(followsLaw ? live : 2, 1);
    }
    return updateRate * factor / setpoint() * StrictMath.exp(integral);
  }

  @Override
  public void onMixed(double staleness, double weight, double sourceIntegral) {
    if (!feedback) {
      return;
    }
    integral = (1 - weight) * integral + weight * sourceIntegral;
    if (!Double.isNaN(staleness)) {
      double early = delayed == 0 ? 0 : FIRST_GAIN / (1 + delayed / HALVING_PUSHES);
      integral += Math.max(gain, early) * (staleness / setpoint() - 1);
    }
    integral = Math.max(-INTEGRAL_LIMIT, Math.min(INTEGRAL_LIMIT, integral));
  }

  @Override
  public void onLag(double updates, boolean isDelayed) {
    if (feedback) {
      delayed += isDelayed ? 1 : 0;
      // Origins that are absent make no updates.
      double perLive = followsLaw && factorOf > 0 ? updates * learners / factorOf : updates;
      // A push from across a healed partition is far behind, but says nothing about latency.
      double most = 2 * (target + Math.abs(lag));
      lag += LAG_SMOOTHING * Math.max(-most, Math.min(most, perLive - lag));
    }
  }

  /**
   * Takes back what the high first gain has added to I, and the estimate of D. A link that was
   * filling looked like latency, but more pushes only keep its queues full.
   */
  @Override
  public void onQueued() {
    if (delayed > 0) {
      lag *= 1 - LAG_SMOOTHING;
      integral -= LAG_SMOOTHING * Math.max(0, integral);
    }
  }

  /** Returns the mean of S to hold. */
  private double setpoint() {
    return Math.max(target - lag, Math.min(target, (floorPerLag - 1) * lag));
  }

  @Override
  public double integral() {
    return integral;
  }

  @Override
  public void restoreIntegral(double saved) {
    integral = saved;
  }
}
