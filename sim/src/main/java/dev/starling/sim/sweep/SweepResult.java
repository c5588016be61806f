package dev.starling.sim.sweep;

import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.SweepPoint;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.experiment.TrialResult;
import dev.starling.sim.staleness.Estimate;
import dev.starling.sim.staleness.StalenessTheory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One metric at one sweep point: the estimate over seeds and the theoretical prediction. Immutable.
 *
 * @param point the configuration that was run
 * @param figure the metric
 * @param measured estimate over the seeds; its mean is NaN for a theory-only point
 * @param runsWithValue how many of the runs have a value; the mean is NaN unless all have one
 * @param hasMissedRates whether a run in real time did not sustain its rates, and so has no value
 * @param theory prediction averaged over the seeds, since a seed may draw the rates; NaN if none
 * @param kind whether the prediction is exact, an estimate or a bound
 */
public record SweepResult(
    SweepPoint point,
    SweptFigure figure,
    Estimate measured,
    int runsWithValue,
    boolean hasMissedRates,
    double theory,
    StalenessTheory.Kind kind) {

  /** The outcome of the comparison with theory. */
  public enum Verdict {
    CLOSED_FORM,
    MISSED_RATES,
    NO_THEORY,
    ESTIMATE,
    MET,
    TOO_COARSE,
    NOT_MET;

    /** Returns the name that {@code summary.csv} stores. */
    public String label() {
      return name().replace('_', ' ');
    }
  }

  /** Returns all results of a finished sweep, point by point. */
  public static List<SweepResult> all(FinishedSweep sweep) {
    Experiment experiment = sweep.experiment();
    List<SweepResult> results = new ArrayList<>();
    for (SweepPoint point : experiment.points()) {
      List<TrialResult> runs = sweep.runs().get(point);
      List<TrialResult> predictions =
          runs.isEmpty() ? List.of(point.trial().theory(point.firstSeed())) : runs;
      boolean hasMissed = runs.stream().anyMatch(run -> run.hasMissedRates(experiment.engine()));
      for (SweptFigure figure : experiment.figures()) {
        int column = experiment.engine().figures().indexOf(figure);
        results.add(of(point, figure, column, runs, hasMissed, predictions));
      }
    }
    return results;
  }

  private static SweepResult of(
      SweepPoint point,
      SweptFigure figure,
      int column,
      List<TrialResult> runs,
      boolean hasMissedRates,
      List<TrialResult> predictions) {
    double stored =
        Estimate.of(predictions.stream().mapToDouble(row -> row.theory().get(column)).toArray())
            .mean();
    double theory =
        runs.isEmpty() || Double.isNaN(stored) || point.trial().mayPredict(figure)
            ? stored
            : Double.NaN;
    double[] values = runs.stream().mapToDouble(row -> row.measured().get(column)).toArray();
    return new SweepResult(
        point,
        figure,
        runs.isEmpty() ? new Estimate(Double.NaN, Double.NaN, 0) : Estimate.of(values),
        (int) Arrays.stream(values).filter(value -> !Double.isNaN(value)).count(),
        hasMissedRates,
        theory,
        Double.isNaN(theory) ? StalenessTheory.Kind.NONE : figure.kind(predictions.get(0).kind()));
  }

  /** Returns the figure that the experiment file quotes for comparison; "" if there is none. */
  public String reference() {
    return point.references().getOrDefault(figure.key(), "");
  }

  /** Returns whether a run has no value, which leaves the point without a mean. */
  public boolean lacksValue() {
    return runsWithValue < measured.runs();
  }

  /** Returns the number of runs, as in "3", or as in "1 of 3" if only some have a value. */
  public String runsText() {
    return (lacksValue() ? runsWithValue + " of " : "") + measured.runs();
  }

  /** Returns the half-width of the 95 % Student's t interval; NaN with fewer than two runs. */
  public double halfWidth() {
    return measured.halfWidth();
  }

  /** Returns the interval's lower end, clipped to the metric's range; NaN without an interval. */
  public double low() {
    return Math.max(figure.minimum(), measured.mean() - halfWidth());
  }

  /** Returns the interval's upper end, clipped to the metric's range; NaN without an interval. */
  public double high() {
    return Math.min(figure.maximum(), measured.mean() + halfWidth());
  }

  /** Returns whether the metric's range cuts off part of the interval. */
  public boolean isClipped() {
    double half = halfWidth();
    return measured.mean() - half < figure.minimum() || measured.mean() + half > figure.maximum();
  }

  /** Returns whether there is an analytical prediction to compare with. */
  public boolean hasPrediction() {
    return !Double.isNaN(theory) && kind != StalenessTheory.Kind.NONE;
  }

  /**
   * Returns the relative error (measured − theory)/{@link SweptFigure#scale}; NaN if either value
   * is missing.
   */
  double deviation() {
    return (measured.mean() - theory) / figure.scale(theory);
  }

  public Verdict verdict() {
    if (measured.runs() == 0) {
      return Verdict.CLOSED_FORM;
    }
    if (hasMissedRates) {
      return Verdict.MISSED_RATES;
    }
    if (!hasPrediction()) {
      return Verdict.NO_THEORY;
    }
    if (kind == StalenessTheory.Kind.ESTIMATE) {
      return Verdict.ESTIMATE;
    }
    return switch (measured.agreementWith(theory, figure.scale(theory))) {
      case MET -> Verdict.MET;
      case TOO_COARSE -> Verdict.TOO_COARSE;
      case NOT_MET ->
          kind == StalenessTheory.Kind.UPPER_BOUND && measured.mean() < theory
              ? Verdict.MET
              : Verdict.NOT_MET;
    };
  }
}
