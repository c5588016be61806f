package dev.starling.learning.settings;

import dev.starling.check.Check;
import java.util.List;
import java.util.Locale;

/**
 * Learning-rate schedule: constant, η = η₀, {@link Shape#PLATEAU}, {@link Shape#MULTISTEP}, or
 * cosine annealing without restarts, η = ½·η₀·(1 + cos(π·x)) (Loshchilov and Hutter, "SGDR", ICLR
 * 2017). The cosine is 0 from x = 1 on.
 *
 * <p>The progress x is the larger of updates/horizonUpdates, with the learners' mean number of
 * updates, and time/horizonNs. The rate has therefore decayed whichever limit ends the run.
 *
 * @param initialRate η₀, above 0
 * @param horizonUpdates updates per learner at which the cosine reaches 0; 0 for none
 * @param horizonNs nanoseconds after the start at which the cosine reaches 0; 0 for none
 * @param milestones the values of x at which {@link Shape#MULTISTEP} multiplies η by {@code gamma}
 * @param warmupUpdates the length of the warm-up of {@link Shape#WARMUP_COSINE}, at least 1
 */
public record StepSchedule(
    Shape shape,
    double initialRate,
    long horizonUpdates,
    long horizonNs,
    List<Double> milestones,
    double gamma,
    int warmupUpdates) {

  /** The longest default of {@link #warmupUpdates}. */
  public static final int COSINE_WARMUP_UPDATES = 100;

  private static final int MAX_POWER = 23;
  private static final double PLATEAU_WARMUP_UPDATES = 20;

  /** The last share of the horizon, over which a plateau schedule decays if no plateau has come. */
  private static final double DECAY_SHARE = 0.25;

  /** Shape of the schedule. */
  public enum Shape {
    /** The initial rate throughout. */
    CONSTANT,
    /** Half a cosine from the initial rate down to 0. */
    COSINE,
    /**
     * Warmup-stable-decay: a linear warm-up, then the initial rate until the validation loss levels
     * off and the host starts an {@link Anneal}. The horizon is only a cap.
     */
    PLATEAU,
    /**
     * {@link #COSINE} times a linear warm-up. Adam's first steps move every weight by the whole
     * rate, which at a high rate leaves a wide ReLU layer almost entirely dead.
     */
    WARMUP_COSINE,
    /** Piecewise constant, as PyTorch's {@code MultiStepLR}. */
    MULTISTEP;

    /** Returns the shape of a value of {@code steps.schedule}. */
    public static Shape named(String name) {
      return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Returns the value of {@code steps.schedule}. */
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isCosine() {
      return this == COSINE || this == WARMUP_COSINE;
    }
  }

  public StepSchedule {
    Check.above("learning rate", initialRate, 0);
    milestones = List.copyOf(milestones);
    if (horizonUpdates < 0 || horizonNs < 0) {
      throw new IllegalArgumentException(
          "a horizon must not be negative: " + horizonUpdates + " updates, " + horizonNs + " ns");
    }
    if ((shape.isCosine() || shape == Shape.MULTISTEP) && horizonUpdates == 0 && horizonNs == 0) {
      throw new IllegalArgumentException(
          "a %s schedule needs the length of the run: limit its updates or its time, or use a constant learning rate"
              .formatted(shape.text()));
    }
  }

  /** Creates a schedule without milestones. */
  public StepSchedule(Shape shape, double initialRate, long horizonUpdates, long horizonNs) {
    this(shape, initialRate, horizonUpdates, horizonNs, List.of(), 1, COSINE_WARMUP_UPDATES);
  }

  public StepSchedule withInitialRate(double rate) {
    return new StepSchedule(
        shape, rate, horizonUpdates, horizonNs, milestones, gamma, warmupUpdates);
  }

  public StepSchedule withHorizon(long updates, long ns) {
    return new StepSchedule(shape, initialRate, updates, ns, milestones, gamma, warmupUpdates);
  }

  public static StepSchedule constant(double rate) {
    return new StepSchedule(Shape.CONSTANT, rate, 0, 0);
  }

  /** Returns η, at least 0, at the given mean number of updates per learner and elapsed time. */
  public double rateAt(double updates, long elapsedNs) {
    if (shape == Shape.CONSTANT) {
      return initialRate;
    }
    double progress = progressAt(updates, elapsedNs);
    if (shape == Shape.PLATEAU) {
      double ramp = Math.min((updates + 1) / PLATEAU_WARMUP_UPDATES, (1 - progress) / DECAY_SHARE);
      return initialRate * Math.max(0, Math.min(1, ramp));
    }
    double rate = initialRate;
    if (shape == Shape.MULTISTEP) {
      for (int i = 0; i < milestones.size(); i++) {
        rate *= progress >= milestones.get(i) ? gamma : 1;
      }
      return rate;
    }
    if (shape == Shape.WARMUP_COSINE) {
      rate *= Math.min(1, (updates + 1) / warmupUpdates);
    }
    if (progress == 0) {
      return rate;
    }
    return progress >= 1 ? 0 : 0.5 * rate * (1 + cosineOfHalfTurns(progress));
  }

  /** Returns x, which is 0 without a horizon. */
  public double progressAt(double updates, long elapsedNs) {
    return Math.max(share(updates, horizonUpdates), share((double) elapsedNs, horizonNs));
  }

  /**
   * Returns the mean number of updates per learner at which x reaches 1, if the learners keep their
   * speed so far. Without a horizon, returns {@code updates}.
   */
  public double expectedUpdates(double updates, long elapsedNs) {
    double progress = progressAt(updates, elapsedNs);
    return progress == 0 ? updates : updates / progress;
  }

  /**
   * Computes cos(π·x) for x in [0, 1], accurate to the last digit or two, from the Taylor series of
   * −sin(π·(x − ½)) up to the 23rd power. {@link StrictMath#cos} allocates on newer JDKs, and this
   * method runs once per update.
   */
  private static double cosineOfHalfTurns(double x) {
    double angle = Math.PI * (x - 0.5);
    double square = angle * angle;
    double term = angle;
    double sine = angle;
    for (int power = 3; power <= MAX_POWER; power += 2) {
      term *= -square / ((power - 1.0) * power);
      sine += term;
    }
    return -sine;
  }

  private static double share(double done, long horizon) {
    return horizon == 0 ? 0 : done / horizon;
  }
}
