package dev.starling.sim.experiment;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The validation scores of one run over time. Immutable.
 *
 * @param samples in the order of time; empty if the run recorded no curve
 */
public record TrialCurve(List<Sample> samples) {
  public static final TrialCurve NONE = new TrialCurve(List.of());

  private static final int MAX_SAMPLES = 200;

  public TrialCurve {
    samples = List.copyOf(samples);
  }

  /** A measure of a run's progress, which never decreases. */
  public enum Axis {
    SECONDS("run time (s)"),
    STEPS("mean SGD steps per learner"),
    MEGABYTES("total traffic (MB)");

    private final String title;

    Axis(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }

    /** Returns the name in CSV files. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * One evaluation.
   *
   * @param scores by the keys of their metrics, accuracies in percent; NaN or absent if a learner
   *     has diverged, and for the accuracy of a regression
   */
  public record Sample(double seconds, double steps, double megabytes, Map<String, Double> scores) {
    public Sample {
      scores = Map.copyOf(scores);
    }

    public double on(Axis axis) {
      return switch (axis) {
        case SECONDS -> seconds;
        case STEPS -> steps;
        case MEGABYTES -> megabytes;
      };
    }

    public double score(SweptFigure metric) {
      return scores.getOrDefault(metric.key(), Double.NaN);
    }
  }

  /** Keeps at most {@value #MAX_SAMPLES} evenly spaced samples, with the first and the last. */
  public static TrialCurve thinned(List<Sample> all) {
    if (all.size() <= MAX_SAMPLES) {
      return new TrialCurve(all);
    }
    return new TrialCurve(
        LongStream.range(0, MAX_SAMPLES)
            .mapToObj(k -> all.get((int) (k * (all.size() - 1) / (MAX_SAMPLES - 1))))
            .toList());
  }

  public boolean isEmpty() {
    return samples.isEmpty();
  }

  /** Returns the position of the first sample, which must exist. */
  public double start(Axis axis) {
    return samples.get(0).on(axis);
  }

  /** Returns the position of the last sample, which must exist. */
  public double end(Axis axis) {
    return samples.getLast().on(axis);
  }

  /**
   * Interpolates a metric linearly. If several samples have one position, the last is used.
   *
   * @param position from {@link #start} to {@link #end}
   */
  public double at(SweptFigure metric, Axis axis, double position) {
    int index = samples.size() - 1;
    while (samples.get(index).on(axis) > position) {
      index--;
    }
    Sample before = samples.get(index);
    if (before.on(axis) >= position) {
      return before.score(metric);
    }
    Sample after = samples.get(index + 1);
    double share = (position - before.on(axis)) / (after.on(axis) - before.on(axis));
    return before.score(metric) + share * (after.score(metric) - before.score(metric));
  }
}
