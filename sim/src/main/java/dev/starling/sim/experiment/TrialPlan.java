package dev.starling.sim.experiment;

import dev.starling.config.RunConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a run of learners in an experiment is to do. Immutable.
 *
 * @param overrides of the run's configuration, without its seed
 * @param method how the learners learn
 * @param burnInSeconds what is averaged over time counts from here on
 * @param repeats runs whose mean is the result of one seed, at least 1
 * @param figures what is to be measured
 * @param stepSizes tried, of which the one with the best validation loss of the worst learner
 *     counts; empty for the run's own
 * @param condition further overrides, which do not hold while the step size is chosen; null for a
 *     plan that chooses it anew in each run
 */
public record TrialPlan(
    List<String> overrides,
    TrialMethod method,
    double burnInSeconds,
    int repeats,
    Set<LearnerFigure> figures,
    List<String> stepSizes,
    List<String> condition) {
  /** Parts the seeds of repeated runs, so that no two experiments share one. */
  private static final long BETWEEN_REPEATS = 1_000_000;

  /** Checks the numbers. */
  public TrialPlan {
    overrides = List.copyOf(overrides);
    figures = Set.copyOf(figures);
    stepSizes = List.copyOf(stepSizes);
    condition = condition == null ? null : List.copyOf(condition);
    if (!(burnInSeconds >= 0) || Double.isInfinite(burnInSeconds)) {
      throw new IllegalArgumentException("trial.burn-in must be 0 or more, was " + burnInSeconds);
    }
    if (repeats < 1) {
      throw new IllegalArgumentException("trial.repeats must be at least 1, was " + repeats);
    }
  }

  /** With the run's own step size. */
  public TrialPlan(
      List<String> overrides,
      TrialMethod method,
      double burnInSeconds,
      int repeats,
      Set<LearnerFigure> figures) {
    this(overrides, method, burnInSeconds, repeats, figures, List.of(), null);
  }

  /** The same with one more setting, and one step size. */
  public TrialPlan with(String override) {
    List<String> all = new ArrayList<>(overrides);
    all.add(override);
    return new TrialPlan(all, method, burnInSeconds, repeats, figures, List.of(), condition);
  }

  /** The same with more overrides, which stand over those of its condition. */
  public TrialPlan under(String... more) {
    List<String> all = new ArrayList<>(condition);
    all.addAll(List.of(more));
    return new TrialPlan(overrides, method, burnInSeconds, repeats, figures, stepSizes, all);
  }

  /** Whether the step size is chosen once, without the condition, and then kept. */
  public boolean keepsStepSize() {
    return condition != null && !stepSizes.isEmpty();
  }

  /** The same without its condition. */
  public TrialPlan quiet() {
    return new TrialPlan(overrides, method, burnInSeconds, repeats, figures, stepSizes, List.of());
  }

  /** The seed of repetition {@code k}, counted from 0; the first one has the seed itself. */
  public long seed(long seed, int k) {
    return seed + BETWEEN_REPEATS * k;
  }

  /** The configuration of a run with this seed. */
  public RunConfig config(long seed) {
    List<String> all = new ArrayList<>(overrides);
    if (condition != null) {
      all.addAll(condition);
    }
    all.add("run.seed=" + seed);
    return RunConfig.load(Optional.empty(), all);
  }
}
