package dev.starling.sim.experiment;

import dev.starling.sim.staleness.StalenessTheory.Kind;
import java.util.List;
import java.util.Locale;

/**
 * Metrics of a training run. Those for which {@link #needsQuadratic} holds assume scalar models y
 * with quadratic objectives ½(y − s)² and one optimum s per learner: a linear model on {@code
 * synthetic:two-means}, whose pooled optimum is 0.
 */
public enum LearnerFigure implements SweptFigure {
  STALENESS("mean staleness E[S] (updates)"),
  LOCAL_STALENESS("mean of the learners' local staleness estimates (updates)"),
  GOSSIP_RATIO("gossip rate over r·H(n−1)/S* (ratio)"),
  SETTLING("settling time to within 10 % of the staleness target (s)"),
  OVERSHOOT("staleness overshoot after the change, peak/target − 1"),
  SILENCE("longest time since a learner last received, E max (s)"),
  PULL("share of its own optimum in a learner's model, E[y·s]/E[s²]"),
  POWER("mean square of the models, A = E[y²]"),
  MEAN_POWER("mean square of the mean model, E[ȳ²]"),
  MEAN_MODEL("mean of the models over time; the optima are at −1 and 1"),
  RMS_DISTANCE("distance to the optimum, root mean square over the learners"),
  WORST_DISTANCE("distance of the worst learner to the optimum, E max|y|"),
  DECAY("rate κ at which disagreement decays (1/s)"),
  MEAN_LOSS("final test loss, mean over the learners"),
  WORST_LOSS("final test loss, worst learner"),
  DISAGREEMENT("final consensus distance (rms)"),
  MEGABYTES("total traffic (MB)"),
  WORST_ACCURACY("final test accuracy, worst learner (%)"),
  SECONDS("run time (s)"),
  STRAGGLER_SECONDS("virtual time with learner 0 ten times slower (s)"),
  TARGET_SECONDS("run time until the worst learner reaches the target (s)"),
  TARGET_MEGABYTES("traffic until the worst learner reaches the target (MB)"),
  STEP_SIZE("initial learning rate"),
  UPDATES("mean updates per learner"),
  /** The mean staleness in SGD steps, which longer updates do not change. */
  STEP_STALENESS("mean staleness (SGD steps)"),
  /** The mean SGD steps per update, as configured or as the machines' controllers chose. */
  STEPS_PER_UPDATE("SGD steps per update"),
  /** The staleness over the two-level prediction for the measured local and remote push rates. */
  TWO_LEVEL_RATIO("staleness over the two-level prediction (ratio)"),
  /** The bytes that left a machine, as a mean over the machines. */
  LINK_MEGABYTES("traffic on a machine's link (MB)"),
  /** The time that one learner needs for the worst learner's test loss, over the run's time. */
  SPEED_UP("speed-up over one learner at equal test loss"),
  MEAN_ACCURACY("final test accuracy, mean over the learners (%)"),
  MEAN_MODEL_LOSS("final test loss of the mean model"),
  MEAN_MODEL_ACCURACY("final test accuracy of the mean model (%)");

  private final String title;

  LearnerFigure(String title) {
    this.title = title;
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Treats the gossip ratio's prediction as an estimate: the rate controller's integral term
   * settles only near 1/(fraction of pushes delivered).
   */
  @Override
  public Kind kind(Kind ofTheRun) {
    return this == GOSSIP_RATIO || this == TWO_LEVEL_RATIO ? Kind.ESTIMATE : ofTheRun;
  }

  /**
   * Normalizes the mean model's error by 1, the distance between the pooled optimum and a learner's
   * local one.
   */
  @Override
  public double scale(double theory) {
    return this == MEAN_MODEL ? 1 : Math.abs(theory);
  }

  @Override
  public String unit() {
    return switch (this) {
      case WORST_ACCURACY, MEAN_ACCURACY, MEAN_MODEL_ACCURACY -> "%";
      case SETTLING, SILENCE -> "s";
      default -> "";
    };
  }

  @Override
  public double minimum() {
    return switch (this) {
      case OVERSHOOT, PULL, MEAN_MODEL, DECAY -> Double.NEGATIVE_INFINITY;
      default -> 0;
    };
  }

  @Override
  public double maximum() {
    return isAccuracy() ? 100 : Double.POSITIVE_INFINITY;
  }

  @Override
  public boolean isBetterLarge() {
    return isAccuracy() || this == SPEED_UP;
  }

  private boolean isAccuracy() {
    return this == WORST_ACCURACY || this == MEAN_ACCURACY || this == MEAN_MODEL_ACCURACY;
  }

  /** Returns whether the metric is a loss or an accuracy. */
  public boolean isScore() {
    return isAccuracy() || this == MEAN_LOSS || this == WORST_LOSS || this == MEAN_MODEL_LOSS;
  }

  private boolean isOfMeanModel() {
    return this == MEAN_MODEL_LOSS || this == MEAN_MODEL_ACCURACY;
  }

  @Override
  public boolean hasCurve() {
    return isScore() || this == DISAGREEMENT;
  }

  /** Returns whether every run records the metric, because it costs nothing more. */
  public boolean isAlwaysMeasured() {
    return hasCurve()
        || List.of(
                STALENESS, STEP_STALENESS, MEGABYTES, SECONDS, STEP_SIZE, UPDATES, STEPS_PER_UPDATE)
            .contains(this);
  }

  /**
   * Excludes staleness, step size and update count from rankings. Versions record which updates a
   * model includes but not with what weight, so lower staleness does not imply a better model.
   */
  @Override
  public boolean isRanked() {
    return this != STALENESS
        && this != LOCAL_STALENESS
        && this != STEP_SIZE
        && this != UPDATES
        && this != STEPS_PER_UPDATE
        && this != TWO_LEVEL_RATIO;
  }

  /** Returns whether the metric is taken when all learners first reach the target accuracy. */
  public boolean needsTarget() {
    return this == TARGET_SECONDS || this == TARGET_MEGABYTES;
  }

  /** Returns whether the metric requires a scalar model with a quadratic objective. */
  public boolean needsQuadratic() {
    return switch (this) {
      case PULL, POWER, MEAN_POWER, MEAN_MODEL, RMS_DISTANCE, WORST_DISTANCE -> true;
      default -> false;
    };
  }

  /** Returns whether the metric requires a mid-run change and a staleness target to return to. */
  public boolean needsChange() {
    return this == SETTLING || this == OVERSHOOT;
  }

  /** Returns whether the metric also exists for methods other than gossip. */
  boolean isOfEveryMethod() {
    return this == MEGABYTES || (isScore() && !isOfMeanModel());
  }

  /** Returns whether the metric looks into all learners at one instant, or needs further runs. */
  public boolean needsSimulator() {
    return needsQuadratic()
        || needsMachines()
        || isOfMeanModel()
        || List.of(SILENCE, DECAY, STRAGGLER_SECONDS, SPEED_UP).contains(this);
  }

  /** Returns whether the figure is defined only for a simulation with machines. */
  public boolean needsMachines() {
    return this == TWO_LEVEL_RATIO || this == LINK_MEGABYTES;
  }
}
