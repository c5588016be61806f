package dev.starling.federation;

import dev.starling.algorithm.Setting;
import dev.starling.keys.Keys;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.RefusedException;
import dev.starling.policy.Release;
import dev.starling.policy.SitePolicy;
import dev.starling.privacy.DpSgdPlan;
import dev.starling.privacy.NoiseSource;
import dev.starling.privacy.NoisyCount;
import dev.starling.privacy.PrivacyBudget;
import dev.starling.privacy.PrivacyLedger;
import dev.starling.privacy.RdpAccountant;
import dev.starling.privacy.SampledGaussian;
import dev.starling.privacy.StepAccount;
import dev.starling.run.PrivacyPlans;
import dev.starling.run.PrivacySettings;
import dev.starling.run.RunDescription;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Enforces differential privacy at a site for one run. Two budgets apply: the run's own, and the
 * policy's for all runs together. The site computes its noise itself, and takes only the steps, the
 * sampling rate and the clip norm from the submitter; no choice of those weakens the guarantee.
 * Thread-safe.
 */
public final class SitePrivacy {
  /** The ledger's name in a site's directory. */
  public static final String LEDGER_FILE = "privacy-ledger.jsonl";

  /** The row count has this many times σ₁ of noise, so that the steps need 1 % more noise. */
  private static final double COUNT_NOISE_FACTOR = 7;

  /**
   * A site raises a run's noise by at most this factor to fit its budget, which lets a run ask for
   * the whole budget although the row count has taken a little.
   */
  private static final double MAX_EXTRA_NOISE = 1.05;

  /** A budget counts as spent when the ε of another run would be below this part of it. */
  private static final double LEAST_USEFUL_FRACTION = 0.05;

  private static final MathContext THREE_DIGITS = new MathContext(3, RoundingMode.HALF_UP);

  private final SitePolicy policy;
  private final PrivacyLedger ledger;
  private final RunDescription run;
  private final Optional<PrivacyBudget> total;

  public SitePrivacy(SitePolicy policy, PrivacyLedger ledger, RunDescription run) {
    this.policy = policy;
    this.ledger = ledger;
    this.run = run;
    total = policy.budget().map(budget -> new PrivacyBudget(budget.epsilon(), budget.delta()));
  }

  /** Returns whether the run or the policy asks for differential privacy. */
  public boolean isPrivate() {
    return total.isPresent() || run.privacy().isEnabled();
  }

  /**
   * Checks the run against the policy's budget. Call it before {@link #statedRows}, so that a run
   * that is refused costs nothing.
   *
   * @throws RefusedException if the run asks for no ε, or for more than is left
   */
  public void requireWithinBudget() {
    if (total.isPresent() && !run.privacy().isEnabled()) {
      throw beyondBudget();
    }
    // Full batches need the least noise, and the rate is unknown until the rows are stated.
    total.ifPresent(any -> steps(1));
  }

  /** Returns the ε of a run that would use up the budget; 0 if too little is left. */
  private double epsilonLeft() {
    PrivacyBudget budget = total.orElseThrow();
    OptionalDouble noise = ledger.spent().leastNoise(budget, 1, 1);
    if (noise.isEmpty()) {
      return 0;
    }
    double left =
        RdpAccountant.EMPTY
            .plus(new SampledGaussian(1, noise.getAsDouble(), 1))
            .epsilon(budget.delta());
    left = Math.min(rounded(left), Math.min(budget.epsilon(), Keys.DP_EPSILON.range().max()));
    return left >= LEAST_USEFUL_FRACTION * budget.epsilon() && Keys.DP_EPSILON.accepts(left)
        ? left
        : 0;
  }

  /**
   * Returns the number of rows that others may know: the exact one if the policy declares it
   * public, else a noisy count that is charged to the ledger. A site with a budget pays for one
   * count and repeats it in all runs.
   */
  public int statedRows(int rows) {
    if (policy.releases(Release.ROWS, isPrivate())) {
      return rows;
    }
    return earlierCount().orElseGet(() -> count(rows)).rows();
  }

  /**
   * Returns the number that {@link #statedRows} has given, and charges nothing; 0 if there is none.
   */
  public int statedRowsSoFar(int rows) {
    if (policy.releases(Release.ROWS, isPrivate())) {
      return rows;
    }
    return earlierCount().map(NoisyCount::rows).orElse(0);
  }

  private Optional<NoisyCount> earlierCount() {
    return total.isPresent() ? ledger.firstRowCount() : ledger.rowCountOf(run.id());
  }

  private NoisyCount count(int rows) {
    PrivacyBudget budget = total.orElseGet(() -> run.privacy().budget());
    double deviation = COUNT_NOISE_FACTOR * PrivacySettings.singleStepNoise(budget);
    NoisyCount count =
        NoisyCount.of(rows, deviation, Math.max(1, policy.minRows()), NoiseSource.secure());
    if (!ledger.chargeRowCount(run.id(), count, total)) {
      throw beyondBudget();
    }
    return count;
  }

  /**
   * Plans the site's DP-SGD; empty if neither the run nor the policy asks for it.
   *
   * @param rows the exact number of training rows
   * @throws RefusedException if the run does not fit the policy's budget
   */
  public Optional<PrivacyPlans> plan(int rows) {
    if (!isPrivate()) {
      return Optional.empty();
    }
    requireWithinBudget();
    PrivacySettings asked = run.privacy();
    int stated = statedRows(rows);
    SampledGaussian steps = steps(asked.samplingRate(stated, run.steps().batch()));
    DpSgdPlan plan = new DpSgdPlan(steps, asked.clipNorm(), stated);
    return Optional.of(
        new PrivacyPlans() {
          @Override
          public DpSgdPlan planOf(int learner) {
            return plan;
          }

          @Override
          public StepAccount accountOf(int learner, int incarnation) {
            return ledger.account(run.id(), steps, total);
          }
        });
  }

  /** Returns the run's steps with the least noise that both budgets allow. */
  private SampledGaussian steps(double samplingRate) {
    long steps = run.stepsPerLearner();
    PrivacyBudget ofRun = run.privacy().budget();
    Optional<SampledGaussian> begun = ledger.stepsOf(run.id()).map(old -> old.withSteps(steps));
    if (begun.isPresent()) {
      // The site returns to this run. The ledger allows only the steps that are left.
      if (!RdpAccountant.EMPTY.plus(begun.get()).isWithin(ofRun)) {
        throw new RefusedException(PolicyRule.REPLAY, "this run's id was used with another budget");
      }
      return begun.get();
    }
    RdpAccountant counted =
        ledger
            .rowCountOf(run.id())
            .filter(count -> total.isEmpty())
            .map(count -> RdpAccountant.EMPTY.plus(count.mechanism()))
            .orElse(RdpAccountant.EMPTY);
    double noise =
        counted
            .leastNoise(ofRun, samplingRate, steps)
            .orElseThrow(() ->
                new RefusedException(PolicyRule.PRIVACY_BUDGET, "no noise fits the run's budget"));
    if (total.isPresent()) {
      OptionalDouble needed = ledger.spent().leastNoise(total.get(), samplingRate, steps);
      if (needed.isEmpty() || needed.getAsDouble() > MAX_EXTRA_NOISE * noise) {
        throw beyondBudget();
      }
      noise = Math.max(noise, needed.getAsDouble());
    }
    return new SampledGaussian(samplingRate, noise, steps);
  }

  private RefusedException beyondBudget() {
    PrivacyBudget budget = total.orElseThrow();
    double left = epsilonLeft();
    return new RefusedException(
        PolicyRule.PRIVACY_BUDGET,
        "%sthis site has spent ε = %s of its budget ε = %s, δ = %s; %s"
            .formatted(
                run.privacy().isEnabled()
                    ? ""
                    : "the run needs --dp-epsilon and --dp-delta, which say how much it may spend; ",
                Setting.format(rounded(ledger.spent().epsilon(budget.delta()))),
                Setting.format(budget.epsilon()),
                Setting.format(budget.delta()),
                left == 0
                    ? "nothing is left for another run"
                    : "a run can ask for ε = " + Setting.format(left) + " at that δ"));
  }

  /** Returns what the ledger holds now. Depends on no row, so it may leave the site. */
  public PrivacySpent spent() {
    if (!run.privacy().isEnabled()) {
      return PrivacySpent.NONE;
    }
    double delta = total.map(PrivacyBudget::delta).orElse(run.privacy().delta());
    Optional<SampledGaussian> steps = ledger.stepsOf(run.id());
    return new PrivacySpent(
        ledger.spent().epsilon(delta),
        delta,
        total.map(PrivacyBudget::epsilon).orElse(0.0),
        steps.map(SampledGaussian::steps).orElse(0L),
        steps.map(SampledGaussian::samplingRate).orElse(0.0),
        steps.map(SampledGaussian::noiseMultiplier).orElse(0.0),
        !policy.releases(Release.ROWS, true));
  }

  private static double rounded(double epsilon) {
    return new BigDecimal(epsilon, THREE_DIGITS).doubleValue();
  }
}
