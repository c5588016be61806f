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
 * <p>An exchange informs two learners where a push informs one, so it needs half the λ. The
 * prediction holds only on the complete graph. On other graphs λ = r̂/S*·e^I, feedback is always
 * on, and the controlled quantity is the staleness between neighbours. A learner without peers has
 * λ = 0. Used by one thread.
 */
public final class StalenessTargetCapacity implements CapacityController {
  /** Largest |I|: a factor of 7.4 either way. */
  public static final double INTEGRAL_LIMIT = 2;

  private static final double LARGEST_GAIN = 0.04;

  private final double target;
  private final int readersPerEvent;
  private final boolean followsLaw;
  private final boolean feedback;
  private final double gain;

  private double integral;
  private int factorOf;
  private double factor;

  StalenessTargetCapacity(
      CapacitySettings.Law settings, boolean completeGraph, Origins origins, int readersPerEvent) {
    this.target = settings.target();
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
    }
    return updateRate * factor / target * StrictMath.exp(integral);
  }

  @Override
  public void onMixed(double staleness, double weight, double sourceIntegral) {
    if (!feedback) {
      return;
    }
    integral = (1 - weight) * integral + weight * sourceIntegral;
    if (!Double.isNaN(staleness)) {
      integral += gain * (staleness / target - 1);
    }
    integral = Math.max(-INTEGRAL_LIMIT, Math.min(INTEGRAL_LIMIT, integral));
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
