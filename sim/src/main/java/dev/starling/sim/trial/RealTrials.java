package dev.starling.sim.trial;

import dev.starling.config.IdleKey;
import dev.starling.config.Recipe;
import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.MetricSpread;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.Evaluation;
import dev.starling.model.TorchSpec;
import dev.starling.run.ModuleChecks;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.ModelMetricFigure;
import dev.starling.sim.experiment.ScoreFigures;
import dev.starling.sim.experiment.SweepEngine;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.experiment.TrialCurve;
import dev.starling.sim.experiment.TrialHost;
import dev.starling.sim.experiment.TrialMeasurement;
import dev.starling.sim.experiment.TrialPlan;
import dev.starling.summary.RateShortfall;
import dev.starling.summary.RunEnd;
import dev.starling.summary.RunMeasurements;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Executes the training runs of experiments on real nodes, one at a time.
 *
 * @param simulator tunes the learning rates, and runs the points in virtual time
 */
public record RealTrials(VirtualTrials simulator, Nodes nodes) implements TrialHost {

  /** The nodes that serve all runs of an experiment. */
  public interface Nodes {

    /** Describes the nodes, as in "4 local JVMs"; runs on other nodes cannot be combined. */
    String text();

    /** Trains to the end, and passes on each report with its row of metrics. */
    RunMeasurements train(RunConfig config, BiConsumer<RunProgress, MetricsRow> reports);
  }

  @Override
  public Optional<String> realNodes() {
    return Optional.of(nodes.text());
  }

  @Override
  public void resumeIn(Path directory, String release) {
    simulator.resumeIn(directory, release);
  }

  @Override
  public void check(TrialPlan plan) {
    RunDescription run = config(plan, 0).describe();
    if (run.isStaged()) {
      throw new IllegalArgumentException("run.stages must be 1 in an experiment in real time");
    }
    for (LearnerFigure figure : plan.figures()) {
      if (figure.needsSimulator()) {
        throw figure.refusalInRealTime();
      }
    }
    if (plan.needsTarget() && !plan.target(run).endsRun()) {
      throw new IllegalArgumentException(
          "trial.target-accuracy is a test accuracy, which real nodes compute only at the end; for the time to a target, set run.until in its place");
    }
    simulator.check(plan);
  }

  @Override
  public List<IdleKey> idleKeys(TrialPlan plan) {
    return plan.idleKeys(RunCommand.REAL_EXPERIMENT).stream()
        .filter(idle -> !RealCounterparts.isSimulated(idle))
        .toList();
  }

  /**
   * Like the simulator's, the predictions ignore delays, and are absent where they are injected.
   */
  @Override
  public Map<SweptFigure, Double> theory(TrialPlan plan, long seed) {
    RunDescription.Faults faults = plan.config(seed).describe().faults();
    boolean onlyLoses =
        faults.equals(new RunDescription.Faults(faults.loss(), "none", 0, "", 0, faults.attack()));
    return onlyLoses ? simulator.theory(plan, seed) : Map.of();
  }

  @Override
  public TrialMeasurement run(TrialPlan plan, long seed) {
    return TrialMeasurement.mean(plan, seed, each -> runOnce(simulator.tuned(plan, each), each));
  }

  private static RunConfig config(TrialPlan plan, long seed) {
    return RealCounterparts.config(VirtualTrials.comparable(plan, seed), seed);
  }

  private TrialMeasurement runOnce(TrialPlan plan, long seed) {
    RunConfig config = config(plan, seed);
    List<MetricsRow> rows = new ArrayList<>();
    List<TrialCurve.Sample> samples = new ArrayList<>();
    Consumer<MetricsRow> output = simulator.output().rowsOf(plan, seed);
    RunMeasurements measured =
        nodes.train(
            config,
            (progress, row) -> {
              rows.add(row);
              output.accept(row);
              if (!Double.isNaN(progress.lossMean())) {
                samples.add(sample(progress, config.describe()));
              }
            });
    double shortfall = RateShortfall.of(measured).map(RateShortfall::share).orElse(0.0);
    RunFigures run =
        new RunFigures(
            measured,
            rows,
            ScoreFigures.withModel(measured.test()),
            measured.totals().get(LearnerCounter.PUSHES_SENT),
            measured.totals().get(LaneCounter.BYTES_SENT));
    Map<String, Double> figures = run.alwaysMeasured(Evaluation.NONE);
    figures.put(SweepEngine.SHORTFALL.column(), shortfall);
    plan.figures().forEach(figure -> figures.computeIfAbsent(figure.key(), _ -> run.get(figure)));
    if (plan.needsTarget() && measured.end() == RunEnd.ACCURACY) {
      figures.put(LearnerFigure.TARGET_SECONDS.key(), run.get(LearnerFigure.SECONDS));
      figures.put(LearnerFigure.TARGET_MEGABYTES.key(), run.get(LearnerFigure.MEGABYTES));
    }
    boolean hasCurve =
        plan.hasCurves() && !config.describe().measuring().limitsEvaluation() && samples.size() > 1;
    Optional<String> optimizer =
        TorchSpec.namesOptimizer(measured.run().model())
            ? ModuleChecks.describeOptimizer(RunAssembly.open(config.describe()))
            : Optional.empty();
    return new TrialMeasurement(
        figures,
        hasCurve ? TrialCurve.thinned(samples) : TrialCurve.NONE,
        Recipe.of(config, optimizer));
  }

  private static TrialCurve.Sample sample(RunProgress now, RunDescription run) {
    Map<String, Double> scores = new HashMap<>();
    scores.put(LearnerFigure.MEAN_ACCURACY.key(), 100 * now.accuracyMean());
    scores.put(LearnerFigure.WORST_ACCURACY.key(), 100 * now.accuracyMin());
    scores.put(LearnerFigure.MEAN_LOSS.key(), now.lossMean());
    scores.put(LearnerFigure.WORST_LOSS.key(), now.lossMax());
    scores.put(LearnerFigure.DISAGREEMENT.key(), now.consensusRms());
    for (MetricSpread each : now.metrics()) {
      scores.putIfAbsent(each.name(), each.mean());
      TorchSpec.metricsOf(run.model()).stream()
          .filter(metric -> metric.name().equals(each.name()))
          .flatMap(ModelMetricFigure::of)
          .forEach(figure ->
              scores.put(figure.key(), figure.valueIn(each.min(), each.max(), each.mean())));
    }
    return new TrialCurve.Sample(
        now.elapsedSeconds(),
        (double) now.updatesTotal() * run.steps().perUpdate() / run.learners(),
        now.totals().get(LaneCounter.BYTES_SENT) / 1e6,
        // As in a simulation, a diverged learner leaves the sample without scores.
        now.quarantined() > 0 ? Map.of() : scores);
  }
}
