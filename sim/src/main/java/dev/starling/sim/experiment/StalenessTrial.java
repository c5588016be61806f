package dev.starling.sim.experiment;

import dev.starling.sim.staleness.MeasuringWindow;
import dev.starling.sim.staleness.StalenessEngine;
import dev.starling.sim.staleness.StalenessExperiment;
import dev.starling.sim.staleness.StalenessFigures;
import dev.starling.sim.staleness.StalenessOutcome;
import java.nio.file.Path;
import java.util.List;

/**
 * A run of the version-only staleness simulator. Immutable.
 *
 * @param experiment the configuration; each run substitutes its own seed
 */
record StalenessTrial(StalenessExperiment experiment) implements Trial {
  static final List<OutcomeFigure<StalenessFigures>> FIGURES =
      List.of(
          new OutcomeFigure<>("mean", "mean staleness E[S] (updates)", StalenessFigures::mean),
          new OutcomeFigure<>(
              "variance", "variance of staleness Var(S) (updates²)", StalenessFigures::variance),
          new OutcomeFigure<>(
              "fresh", "share of pairs up to date, P(S = 0)", StalenessFigures::fresh, 1, false),
          new OutcomeFigure<>(
              "worst-holder",
              "staleness at the most stale holder (updates)",
              StalenessFigures::worstHolder),
          new OutcomeFigure<>(
              "freshest-holder",
              "staleness at the freshest holder (updates)",
              StalenessFigures::freshestHolder),
          new OutcomeFigure<>("age", "mean age E[T] (time units)", StalenessFigures::ageMean),
          new OutcomeFigure<>(
              "age-variance",
              "variance of the age Var(T) (time units²)",
              StalenessFigures::ageVariance),
          new OutcomeFigure<>(
              "silence",
              "longest time since a learner last received (time units)",
              StalenessFigures::silence));

  // Predictions need no simulated time, but the engine requires a non-empty window.
  private static final MeasuringWindow INSTANT = new MeasuringWindow(0, 1e-6, 5e-7);
  private static final double BEGINNING = 2e4;
  private static final double CACHED = 2.5e5;

  @Override
  public TrialResult run(long seed) {
    StalenessOutcome outcome = StalenessEngine.run(experiment.withSeed(seed));
    return new TrialResult(
        outcome.theoryKind(),
        List.of(
            outcome.coverage(),
            outcome.firstHalf(),
            outcome.secondHalf(),
            (double) outcome.gossipEvents()),
        OutcomeFigure.read(FIGURES, outcome.measured()),
        OutcomeFigure.read(FIGURES, outcome.theory()));
  }

  @Override
  public TrialResult theory(long seed) {
    // Only on the complete graph does one origin stand for all.
    int origins = experiment.isComplete() ? 1 : experiment.trackedOrigins();
    StalenessOutcome outcome =
        StalenessEngine.run(
            experiment
                .withSeed(seed)
                .withTrackedOrigins(origins)
                .withAges(false)
                .withWindow(INSTANT));
    List<Double> theory = OutcomeFigure.read(FIGURES, outcome.theory());
    return new TrialResult(
        outcome.theoryKind(), List.of(), theory.stream().map(each -> Double.NaN).toList(), theory);
  }

  @Override
  public List<TrialInput> inputs() {
    String[] parts = experiment.topology().split(":", 2);
    if (!parts[0].endsWith("edges")) {
      return List.of();
    }
    String name = StalenessKey.TOPOLOGY.key() + " = " + experiment.topology();
    return List.of(new TrialInput(name, "", List.of(Path.of(parts[1]))));
  }

  @Override
  public double work() {
    int n = experiment.learners();
    double rate = experiment.gossip().rate().second();
    double frequency = rate / (1 + rate * experiment.gossip().shift());
    // The times of another graph would take too long to derive for an estimate.
    MeasuringWindow window = experiment.withTopology("complete").resolvedWindow();
    double pushes = n * frequency * (window.burnIn() + window.duration());
    // A larger matrix causes more cache misses per push; a measurement costs one push per row.
    double looks = n * window.duration() / window.interval();
    return BEGINNING + pushes * (1 + n / CACHED) + looks;
  }

  /** Returns the key's value; a time derived from theory is shown as {@code auto}. */
  @Override
  public String setting(SweepKey key) {
    return switch ((StalenessKey) key) {
      case SCHEME -> experiment.scheme().toString();
      case TOPOLOGY -> experiment.topology();
      case UPDATE_RATE -> experiment.updates().rate().toString();
      case UPDATE_SHIFT -> Double.toString(experiment.updates().shift());
      case GOSSIP_RATE -> experiment.gossip().rate().toString();
      case GOSSIP_SHIFT -> Double.toString(experiment.gossip().shift());
      case HOP_DELAY -> Double.toString(experiment.hopDelay());
      case TRACKED_ORIGINS -> Integer.toString(experiment.trackedOrigins());
      case BURN_IN -> time(experiment.window().burnIn());
      case DURATION -> time(experiment.window().duration());
      case INTERVAL -> time(experiment.window().interval());
      case LEARNERS -> Integer.toString(experiment.learners());
    };
  }

  private static String time(double value) {
    return Double.isNaN(value) ? "auto" : Double.toString(value);
  }
}
