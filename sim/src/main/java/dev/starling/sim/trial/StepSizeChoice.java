package dev.starling.sim.trial;

import dev.starling.sim.experiment.TrialPlan;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.ToDoubleBiFunction;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Cached grid search for a plan's learning rate: picks the rate with the lowest mean loss over
 * dedicated tuning seeds, and extends the grid if the plan has a factor. Thread-safe; threads that
 * request the same plan divide its runs among themselves.
 */
final class StepSizeChoice {
  /**
   * Tuning seeds. A single seed could select a learning rate that is unstable on most others.
   * Experiments count their seeds from 1, so tuning and evaluation use different seeds.
   */
  private static final List<Long> SEEDS = List.of(0L, -1L, -2L);

  /** The ratio to the smallest given rate at which a search gives up. */
  private static final double MAX_RANGE = 10_000;

  private static final String KEY = "steps.size=";

  private final Map<TrialPlan, List<FutureTask<Double>>> attempts = new ConcurrentHashMap<>();
  private final ToDoubleBiFunction<TrialPlan, Long> lossOfRun;

  /**
   * @param lossOfRun runs a plan with a seed and returns the loss, never NaN
   */
  StepSizeChoice(ToDoubleBiFunction<TrialPlan, Long> lossOfRun) {
    this.lossOfRun = lossOfRun;
  }

  /**
   * Validates the start of a grid that extends itself.
   *
   * @throws IllegalArgumentException unless there is a rate, and all rates are positive numbers
   */
  static void check(TrialPlan plan) {
    List<String> rates = plan.stepSizes();
    if (plan.stepSizeFactor() > 0
        && (rates.isEmpty() || !rates.stream().allMatch(rate -> numberOrNaN(rate) > 0))) {
      throw new IllegalArgumentException(
          "trial.step-sizes must be one or more positive learning rates, from which"
              + " trial.step-size-factor extends the grid; was '"
              + String.join(", ", rates)
              + "'");
    }
  }

  /**
   * Returns the plan's best learning rate as an override; the first one in case of a tie.
   *
   * @throws IllegalArgumentException if the loss still falls far from the given rates
   */
  String of(TrialPlan plan) {
    if (plan.stepSizeFactor() > 0) {
      return KEY + bestOfExtendedGrid(plan);
    }
    List<String> rates = plan.stepSizes();
    return KEY + (rates.size() == 1 ? rates.get(0) : best(plan, rates));
  }

  /** Extends the grid on the side of its best rate until that rate has two neighbours. */
  private String bestOfExtendedGrid(TrialPlan plan) {
    List<String> grid = new ArrayList<>(plan.stepSizes());
    grid.sort(Comparator.comparingDouble(Double::parseDouble));
    double start = Double.parseDouble(grid.get(0));
    while (true) {
      String best = best(plan, grid);
      double lowest = loss(plan.with(KEY + best));
      // A tie with an edge is a plateau, unless all rates diverge.
      for (int i = 1; i < grid.size() - 1 && Double.isFinite(lowest); i++) {
        if (loss(plan.with(KEY + grid.get(i))) == lowest) {
          return grid.get(i);
        }
      }
      double rate = Double.parseDouble(best);
      if (rate > start * MAX_RANGE || rate < start / MAX_RANGE) {
        throw new IllegalArgumentException(
            "trial.step-sizes: found no best learning rate between %s and %s; start from another rate, or check the run: %s"
                .formatted(grid.get(0), grid.getLast(), String.join("; ", plan.overrides())));
      }
      String largest = grid.getLast();
      boolean isLargestAsGood = Double.isFinite(lowest) && loss(plan.with(KEY + largest)) == lowest;
      if (isLargestAsGood) {
        grid.add(rounded(Double.parseDouble(largest) * plan.stepSizeFactor()));
      } else {
        grid.add(0, rounded(rate / plan.stepSizeFactor()));
      }
    }
  }

  private String best(TrialPlan plan, List<String> rates) {
    // A task that another thread has begun returns at once.
    rates.forEach(rate -> attemptsAt(plan.with(KEY + rate)).forEach(FutureTask::run));
    String best = rates.get(0);
    for (String rate : rates) {
      best = loss(plan.with(KEY + rate)) < loss(plan.with(KEY + best)) ? rate : best;
    }
    return best;
  }

  private static String rounded(double rate) {
    return BigDecimal.valueOf(rate).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  private static double numberOrNaN(String text) {
    try {
      return new BigDecimal(text).doubleValue();
    } catch (NumberFormatException e) {
      return Double.NaN;
    }
  }

  private double loss(TrialPlan plan) {
    return attemptsAt(plan).stream().mapToDouble(StepSizeChoice::result).sum();
  }

  private List<FutureTask<Double>> attemptsAt(TrialPlan plan) {
    return attempts.computeIfAbsent(
        plan,
        first ->
            SEEDS.stream()
                .map(seed -> new FutureTask<>(() -> lossOfRun.applyAsDouble(first, seed)))
                .toList());
  }

  /** Waits for a run that some thread has begun. */
  private static double result(FutureTask<Double> attempt) {
    try {
      return attempt.get();
    } catch (ExecutionException e) {
      throw ExceptionUtils.asRuntimeException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a learning rate was tuned", e);
    }
  }
}
