package dev.starling.privacy;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import org.apache.commons.math3.analysis.UnivariateFunction;
import org.apache.commons.math3.analysis.solvers.BrentSolver;
import org.apache.commons.math3.optim.MaxEval;
import org.apache.commons.math3.optim.nonlinear.scalar.GoalType;
import org.apache.commons.math3.optim.univariate.BrentOptimizer;
import org.apache.commons.math3.optim.univariate.SearchInterval;
import org.apache.commons.math3.optim.univariate.UnivariateObjectiveFunction;

/**
 * Composes sampled Gaussian mechanisms by Rényi differential privacy (RDP), and converts the sum:
 *
 * <pre>  ε = min over α of RDP(α) + ln(1 − 1/α) − ln(δ·α)/(α − 1)</pre>
 *
 * <p>The conversion is proposition 12 of Canonne, Kamath and Steinke, "The discrete Gaussian for
 * differential privacy" (NeurIPS 2020), as in Opacus and TensorFlow Privacy. Those libraries try a
 * list of orders. This class minimises over all real orders; every order gives a valid bound.
 * Immutable.
 */
public final class RdpAccountant {
  /** An accountant to which nothing has been charged. */
  public static final RdpAccountant EMPTY = new RdpAccountant(List.of());

  private static final double MIN_ORDER = 1.01;
  private static final double MAX_ORDER = 10_000;
  private static final double MAX_NOISE_MULTIPLIER = 1e6;
  private static final int MAX_EVALUATIONS = 500;

  /** Accuracy of the searches, which run over logarithms. */
  private static final double TOLERANCE = 1e-7;

  private static final MathContext FOUR_DIGITS_UP = new MathContext(4, RoundingMode.UP);

  private final List<SampledGaussian> mechanisms;

  private RdpAccountant(List<SampledGaussian> mechanisms) {
    this.mechanisms = mechanisms;
  }

  /** Returns an accountant to which {@code mechanism} has been charged too. */
  public RdpAccountant plus(SampledGaussian mechanism) {
    List<SampledGaussian> all = new ArrayList<>();
    long steps = mechanism.steps();
    for (SampledGaussian charged : mechanisms) {
      if (charged.withSteps(0).equals(mechanism.withSteps(0))) {
        steps += charged.steps();
      } else {
        all.add(charged);
      }
    }
    if (steps > 0) {
      all.add(mechanism.withSteps(steps));
    }
    return new RdpAccountant(all);
  }

  /** Returns the ε that has been spent at {@code delta}; 0 if nothing has been charged. */
  public double epsilon(double delta) {
    if (mechanisms.isEmpty()) {
      return 0;
    }
    UnivariateFunction ofLogOrder = x -> epsilon(delta, 1 + StrictMath.exp(x));
    double least =
        new BrentOptimizer(TOLERANCE, TOLERANCE)
            .optimize(
                new MaxEval(MAX_EVALUATIONS),
                new UnivariateObjectiveFunction(ofLogOrder),
                GoalType.MINIMIZE,
                new SearchInterval(StrictMath.log(MIN_ORDER - 1), StrictMath.log(MAX_ORDER - 1)))
            .getValue();
    return Math.max(0, least);
  }

  /** Returns the bound on ε that a single order α above 1 gives. */
  double epsilon(double delta, double order) {
    double rdp = 0;
    for (SampledGaussian mechanism : mechanisms) {
      rdp += mechanism.rdp(order);
    }
    return rdp + StrictMath.log1p(-1 / order) - StrictMath.log(delta * order) / (order - 1);
  }

  /** Returns whether all that has been charged lies within {@code budget}. */
  public boolean isWithin(PrivacyBudget budget) {
    return epsilon(budget.delta()) <= budget.epsilon();
  }

  /**
   * Finds the least noise multiplier, rounded up to four digits, with which further steps stay
   * within the budget together with all that has been charged.
   *
   * @return empty if no noise is enough
   */
  public OptionalDouble leastNoise(PrivacyBudget budget, double samplingRate, long steps) {
    UnivariateFunction excess =
        logNoise ->
            plus(new SampledGaussian(samplingRate, noiseAt(logNoise), steps))
                    .epsilon(budget.delta())
                - budget.epsilon();
    double enough = StrictMath.log(MAX_NOISE_MULTIPLIER);
    if (excess.value(enough) >= 0) {
      return OptionalDouble.empty();
    }
    // Bracket from above, because the divergence is slow to compute where there is little noise.
    while (excess.value(enough - 1) < 0) {
      enough--;
      if (noiseAt(enough) == SampledGaussian.MIN_NOISE_MULTIPLIER) {
        return OptionalDouble.of(SampledGaussian.MIN_NOISE_MULTIPLIER);
      }
    }
    double root = new BrentSolver(TOLERANCE).solve(MAX_EVALUATIONS, excess, enough - 1, enough);
    double noise = noiseAt(root);
    do {
      noise = new BigDecimal(noise * (1 + TOLERANCE), FOUR_DIGITS_UP).doubleValue();
    } while (!plus(new SampledGaussian(samplingRate, noise, steps)).isWithin(budget));
    return OptionalDouble.of(noise);
  }

  private static double noiseAt(double logNoise) {
    return Math.max(SampledGaussian.MIN_NOISE_MULTIPLIER, StrictMath.exp(logNoise));
  }

  /**
   * Returns the steps with the least noise that stay within {@code budget} on their own.
   *
   * @throws IllegalArgumentException if no noise is enough
   */
  public static SampledGaussian calibrate(PrivacyBudget budget, double samplingRate, long steps) {
    double noise =
        EMPTY
            .leastNoise(budget, samplingRate, steps)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "no noise is enough for %d steps at epsilon = %s and delta = %s: raise one of the two"
                        .formatted(steps, budget.epsilon(), budget.delta())));
    return new SampledGaussian(samplingRate, noise, steps);
  }
}
