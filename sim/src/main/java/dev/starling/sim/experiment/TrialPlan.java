package dev.starling.sim.experiment;

import dev.starling.config.ExperimentConfig;
import dev.starling.config.IdleKey;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.model.Criterion;
import dev.starling.run.RunDescription;
import dev.starling.run.ScoreTarget;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Specification of a training run in an experiment. Immutable.
 *
 * @param overrides run configuration overrides, excluding the seed
 * @param method the training method
 * @param burnInSeconds the time at which time averages start
 * @param repeats number of runs averaged into the result of one seed, at least 1
 * @param figures the metrics to measure
 * @param stepSizes candidate learning rates; the one that minimizes the worst learner's validation
 *     loss is used. Empty to use the configured rate
 * @param stepSizeFactor factor, from 1.1 to 2, by which the candidates are extended until the best
 *     is neither the smallest nor the largest; 0 to try only {@code stepSizes}
 * @param condition further overrides that are not applied while the learning rate is tuned; null if
 *     there is none. Without a condition or a factor, the rate is tuned anew in each run
 * @param targetAccuracy the test accuracy for the time to a target, in (0, 1]; 0 if not stated
 */
@RecordBuilder
public record TrialPlan(
    List<String> overrides,
    TrialMethod method,
    double burnInSeconds,
    int repeats,
    Set<LearnerFigure> figures,
    List<String> stepSizes,
    double stepSizeFactor,
    List<String> condition,
    double targetAccuracy) {
  private static final double DEFAULT_TARGET_ACCURACY = 0.8;

  /** Seed stride between repeats, large enough that runs of different seeds do not collide. */
  private static final long BETWEEN_REPEATS = 1_000_000;

  private static final String UPDATES = "run.updates";

  /** The beginnings of the keys that define the task and the speed of one learner. */
  private static final List<String> TASK_KEYS =
      List.of(
          "data.",
          "steps.",
          "privacy.",
          "run.model",
          "run.normalizer",
          "run.from",
          "run.seconds",
          UPDATES,
          "clock.kind",
          "clock.update-rate",
          "virtual.step-",
          "measuring.evaluation");

  /** Validates the burn-in, the number of repeats and the factor. */
  public TrialPlan {
    overrides = List.copyOf(overrides);
    figures = Set.copyOf(figures);
    stepSizes = List.copyOf(stepSizes);
    condition = condition == null ? null : List.copyOf(condition);
    if (!(burnInSeconds >= 0) || Double.isInfinite(burnInSeconds)) {
      throw new IllegalArgumentException("trial.burn-in must be 0 or more, was " + burnInSeconds);
    }
    if (!(targetAccuracy >= 0 && targetAccuracy <= 1)) {
      throw new IllegalArgumentException(
          "trial.target-accuracy must be a share in (0, 1], such as 0.85, was " + targetAccuracy);
    }
    if (repeats < 1) {
      throw new IllegalArgumentException("trial.repeats must be at least 1, was " + repeats);
    }
    if (stepSizeFactor != 0 && !(stepSizeFactor >= 1.1 && stepSizeFactor <= 2)) {
      throw new IllegalArgumentException(
          "trial.step-size-factor must be from 1.1 to 2, or 0 for a fixed grid, was "
              + stepSizeFactor);
    }
  }

  /** Returns a copy with one more override and no learning-rate search. */
  public TrialPlan with(String override) {
    List<String> all = new ArrayList<>(overrides);
    all.add(override);
    return TrialPlanBuilder.builder(this)
        .overrides(all)
        .stepSizes(List.of())
        .stepSizeFactor(0)
        .build();
  }

  /** Returns a copy with more overrides, which take precedence over those of the condition. */
  public TrialPlan under(String... more) {
    List<String> all = new ArrayList<>(condition);
    all.addAll(List.of(more));
    return TrialPlanBuilder.builder(this).condition(all).build();
  }

  /** Returns whether the learning rate is tuned once, without the condition, and then reused. */
  public boolean keepsStepSize() {
    return (condition != null || stepSizeFactor > 0) && !stepSizes.isEmpty();
  }

  /** Returns whether a metric is taken when all learners first reach the target accuracy. */
  public boolean needsTarget() {
    return figures.stream().anyMatch(LearnerFigure::needsTarget);
  }

  /** Returns whether the plan measures the quality of models. */
  public boolean scoresModels() {
    return needsTarget() || figures.stream().anyMatch(LearnerFigure::isScore);
  }

  /** Returns whether a metric of the plan has a curve. */
  public boolean hasCurves() {
    return needsTarget() || figures.stream().anyMatch(LearnerFigure::hasCurve);
  }

  /** Returns a copy without the overrides of its condition. */
  public TrialPlan quiet() {
    return TrialPlanBuilder.builder(this).condition(condition == null ? null : List.of()).build();
  }

  /** Returns a copy that measures nothing. */
  public TrialPlan withoutMetrics() {
    return TrialPlanBuilder.builder(this).figures(Set.of()).build();
  }

  /**
   * Returns the same task for one learner that has all the data, at the learning rate {@code
   * steps.size}. Plans that differ only in algorithm, tuning, network or faults give equal results.
   */
  public TrialPlan ofOneLearner() {
    List<String> all = new ArrayList<>(overrides);
    if (condition != null) {
      all.addAll(condition);
    }
    all.removeIf(set -> TASK_KEYS.stream().noneMatch(set::startsWith));
    all.addAll(List.of("run.learners=1", "data.split=iid", "algorithm.name=auto"));
    return new TrialPlan(all, method, 0, 1, Set.of(), List.of(), 0, null, 0);
  }

  /**
   * The score that the worst learner must reach.
   *
   * @param endsRun whether it is the validation score of {@code run.until}, not a test accuracy
   */
  public record Target(ScoreTarget score, boolean endsRun) {
    static Target onTest(double accuracy) {
      return new Target(new ScoreTarget(Criterion.ACCURACY, accuracy), false);
    }
  }

  /** Returns the target of the time to accuracy in a run of this plan. */
  public Target target(RunDescription run) {
    if (targetAccuracy > 0) {
      return Target.onTest(targetAccuracy);
    }
    ScoreTarget until = run.limits().until();
    return until.isPresent() ? new Target(until, true) : Target.onTest(DEFAULT_TARGET_ACCURACY);
  }

  /** Returns the seed of repeat {@code k}, counted from 0; repeat 0 uses {@code seed} itself. */
  public long seed(long seed, int k) {
    return seed + BETWEEN_REPEATS * k;
  }

  /** Returns the run configuration for this seed. */
  public RunConfig config(long seed) {
    List<String> all = keys(seed);
    RunConfig config = ExperimentConfig.load(all);
    RunDescription.Limits limits = config.describe().limits();
    if (!limits.areUpdatesShared() || all.stream().anyMatch(set -> set.startsWith(UPDATES))) {
      return config;
    }
    // Arms are compared at equal updates of each learner, unless the experiment states auto.
    all.add(UPDATES + "=" + limits.updates());
    return ExperimentConfig.load(all);
  }

  /** Returns the stated settings that have no effect. */
  public List<IdleKey> idleKeys(RunCommand command) {
    return ExperimentConfig.load(keys(0)).idleKeys(command);
  }

  /** Returns the keys of the run with this seed; a later value replaces an earlier one. */
  public Map<String, String> settings(long seed) {
    Map<String, String> all = new LinkedHashMap<>();
    keys(seed).stream()
        .map(each -> each.split("=", 2))
        .forEach(parts -> all.put(parts[0].strip(), parts[parts.length - 1].strip()));
    return all;
  }

  private List<String> keys(long seed) {
    // An experiment that names no algorithm is about the paper's method.
    List<String> all = new ArrayList<>(List.of("algorithm.name=gossip"));
    all.addAll(overrides);
    if (condition != null) {
      all.addAll(condition);
    }
    all.add("run.seed=" + seed);
    return all;
  }
}
