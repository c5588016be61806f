package dev.starling.sim.experiment;

import dev.starling.sim.staleness.StalenessTheory;
import java.util.List;

/**
 * The measurements of one run and their theoretical predictions. Immutable.
 *
 * @param kind whether the predictions are exact, estimates or bounds
 * @param checks diagnostics, in the order of the engine's checks
 * @param measured in the order of the engine's metrics; NaN if not measured
 * @param theory in the order of the engine's metrics; NaN if there is no prediction
 * @param curve the run's learning curve, which may be empty
 * @param recipe the hyperparameters that the run has used, as JSON; empty if they are unknown
 */
public record TrialResult(
    StalenessTheory.Kind kind,
    List<Double> checks,
    List<Double> measured,
    List<Double> theory,
    TrialCurve curve,
    String recipe) {
  /** Copies the lists. */
  public TrialResult {
    checks = List.copyOf(checks);
    measured = List.copyOf(measured);
    theory = List.copyOf(theory);
  }

  /** Creates a result without a learning curve and a recipe. */
  public TrialResult(
      StalenessTheory.Kind kind, List<Double> checks, List<Double> measured, List<Double> theory) {
    this(kind, checks, measured, theory, TrialCurve.NONE, "");
  }

  /** Returns whether this was a run in real time that did not sustain its rates. */
  public boolean hasMissedRates(SweepEngine engine) {
    int column = engine.checks().indexOf(SweepEngine.SHORTFALL);
    return column >= 0 && checks.get(column) > 0;
  }

  public TrialResult withCurve(TrialCurve other) {
    return new TrialResult(kind, checks, measured, theory, other, recipe);
  }
}
