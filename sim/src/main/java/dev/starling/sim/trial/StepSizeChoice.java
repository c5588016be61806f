package dev.starling.sim.trial;

import dev.starling.sim.experiment.TrialPlan;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToDoubleBiFunction;

/**
 * Cached grid search for a plan's learning rate: picks the rate with the lowest mean loss over
 * dedicated tuning seeds. Thread-safe; threads that request the same plan divide its runs among
 * themselves.
 */
final class StepSizeChoice {
  /**
   * Tuning seeds. A single seed could select a learning rate that is unstable on most others.
   * Experiments count their seeds from 1, so tuning and evaluation use different seeds.
   */
  private static final List<Long> SEEDS = List.of(0L, -1L, -2L);

  private final Map<TrialPlan, List<Attempt>> attempts = new ConcurrentHashMap<>();
  private final ToDoubleBiFunction<TrialPlan, Long> lossOfRun;

  /**
   * @param lossOfRun runs a plan with a seed and returns the loss, never NaN
   */
  StepSizeChoice(ToDoubleBiFunction<TrialPlan, Long> lossOfRun) {
    this.lossOfRun = lossOfRun;
  }

  /** Returns the plan's best learning rate as an override; the first one in case of a tie. */
  String of(TrialPlan plan) {
    List<String> sizes = plan.stepSizes().stream().map(number -> "steps.size=" + number).toList();
    if (sizes.size() == 1) {
      return sizes.get(0);
    }
    sizes.forEach(size -> attemptsAt(plan.with(size)).forEach(Attempt::makeUnlessTaken));
    String best = sizes.get(0);
    for (String size : sizes) {
      best = loss(plan.with(size)) < loss(plan.with(best)) ? size : best;
    }
    return best;
  }

  private double loss(TrialPlan plan) {
    return attemptsAt(plan).stream().mapToDouble(Attempt::loss).sum();
  }

  private List<Attempt> attemptsAt(TrialPlan plan) {
    return attempts.computeIfAbsent(
        plan, first -> SEEDS.stream().map(seed -> new Attempt(first, seed)).toList());
  }

  private final class Attempt {
    private final TrialPlan plan;
    private final long seed;
    private final AtomicBoolean isTaken = new AtomicBoolean();
    private double loss = Double.NaN;

    Attempt(TrialPlan plan, long seed) {
      this.plan = plan;
      this.seed = seed;
    }

    void makeUnlessTaken() {
      if (!isTaken.getAndSet(true)) {
        loss();
      }
    }

    synchronized double loss() {
      if (Double.isNaN(loss)) {
        loss = lossOfRun.applyAsDouble(plan, seed);
      }
      return loss;
    }
  }
}
