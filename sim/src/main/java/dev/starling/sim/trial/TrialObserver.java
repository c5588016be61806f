package dev.starling.sim.trial;

import dev.starling.gossiprate.Placement;
import dev.starling.gossiprate.pacing.TwoLevelLaw;
import dev.starling.keys.Keys;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ScoredModels;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.Evaluation;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualCluster;
import dev.starling.sim.VirtualOutcome;
import dev.starling.sim.VirtualRunListener;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.ScoreFigures;
import dev.starling.sim.experiment.TrialCurve;
import dev.starling.sim.experiment.TrialMeasurement;
import dev.starling.sim.experiment.TrialPlan;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/** Samples a run on its measurement grid and computes its metrics at the end. Not thread-safe. */
final class TrialObserver implements VirtualRunListener, AutoCloseable {
  private static final double NANOS = 1e9;

  private final TrialPlan plan;
  private final RunDescription run;
  private final DecayProbe decay;
  private final Consumer<MetricsRow> output;
  private final Consumer<Learner> models;

  /** Null without machines. */
  private Placement placement;

  private final SilenceProbe silence = new SilenceProbe();
  private final QuadraticProbe quadratic;
  private final boolean followsDecay;
  private final boolean followsSettling;
  private final List<MetricsRow> rows = new ArrayList<>();
  private final Map<String, DoubleSummaryStatistics> recorded = new HashMap<>();

  /** Null if no metric needs it. */
  private final TargetProbe target;

  /** Null unless a metric of the plan has a curve, and the models are evaluated during the run. */
  private final CurveProbe curve;

  /**
   * @param decay the probe shared with the earlier repeats
   */
  TrialObserver(
      RunAssembly assembly,
      TrialPlan plan,
      DecayProbe decay,
      Consumer<MetricsRow> output,
      Consumer<Learner> models) {
    this.models = models;
    this.output = output;
    this.plan = plan;
    this.decay = decay;
    decay.begin();
    run = assembly.description();
    boolean isQuadratic = plan.figures().stream().anyMatch(LearnerFigure::needsQuadratic);
    quadratic = isQuadratic ? new QuadraticProbe(Optima.of(assembly)) : null;
    target = plan.needsTarget() ? new TargetProbe(assembly, plan) : null;
    boolean evaluatesOften = run.measuring().evaluationSeconds() < Keys.EVALUATION.range().max();
    curve = plan.hasCurves() && evaluatesOften ? new CurveProbe(run) : null;
    followsDecay = plan.figures().contains(LearnerFigure.DECAY);
    followsSettling = plan.figures().stream().anyMatch(LearnerFigure::needsChange);
  }

  @Override
  public void onPlaced(VirtualCluster cluster) {
    placement = cluster.placement().orElse(null);
    cluster.sendMetricsTo((metric, value) -> {
      if (cluster.nowNs() / NANOS >= plan.burnInSeconds() && !Double.isNaN(value)) {
        recorded
            .computeIfAbsent(metric.name(), name -> new DoubleSummaryStatistics())
            .accept(value);
      }
    });
  }

  @Override
  public void onScored(VirtualCluster cluster, ScoredModels scored, Evaluation ofMeanModel) {
    if (curve != null) {
      curve.look(cluster, scored, ofMeanModel);
    }
    if (target != null) {
      target.look(cluster, ScoreFigures.withModel(scored.scores()));
    }
  }

  @Override
  public boolean scoresMeanModel() {
    return plan.scoresModels();
  }

  @Override
  public void onRow(MetricsRow row, double share) {
    output.accept(row);
    if (followsSettling) {
      rows.add(row);
    }
  }

  @Override
  public void onGrid(VirtualCluster cluster) {
    if (target != null) {
      target.look(cluster);
    }
    double seconds = cluster.nowNs() / NANOS;
    if (seconds < plan.burnInSeconds()) {
      return;
    }
    silence.look(cluster);
    if (quadratic != null) {
      quadratic.look(cluster);
    }
    if (followsDecay) {
      decay.look(cluster, seconds);
    }
  }

  @Override
  public void onStopped(Learner learner) {
    models.accept(learner);
  }

  @Override
  public boolean needsLateGrid() {
    return target != null && target.needsLateLooks();
  }

  @Override
  public void onLateGrid(VirtualCluster cluster) {
    target.look(cluster);
  }

  @Override
  public void close() {
    CloseHelper.close(target);
  }

  /** Returns the requested and the cheap metrics, and those of a user's model and algorithm. */
  TrialMeasurement measurement(VirtualOutcome outcome) {
    Map<String, Double> figures = shared(outcome).alwaysMeasured(outcome.meanModel());
    recorded.forEach((name, values) -> figures.put(name, values.getAverage()));
    plan.figures()
        .forEach(figure -> figures.computeIfAbsent(figure.key(), _ -> figure(figure, outcome)));
    return new TrialMeasurement(figures, curve == null ? TrialCurve.NONE : curve.curve());
  }

  private double figure(LearnerFigure figure, VirtualOutcome outcome) {
    return switch (figure) {
      case SILENCE -> silence.meanSeconds();
      case PULL, POWER, MEAN_POWER, MEAN_MODEL, RMS_DISTANCE, WORST_DISTANCE ->
          quadratic.get(figure);
      case DECAY -> decay.rate();
      case TARGET_SECONDS -> target.seconds();
      case TARGET_MEGABYTES -> target.megabytes();
      case TWO_LEVEL_RATIO -> twoLevelRatio(outcome);
      case LINK_MEGABYTES ->
          outcome.measured().totals().get(LaneCounter.LINK_BYTES) / 1e6 / placement.machines();
      default -> shared(outcome).get(figure);
    };
  }

  private RunFigures shared(VirtualOutcome outcome) {
    List<LearnerScore> test = outcome.measured().test();
    return new RunFigures(
        outcome.measured(),
        rows,
        IntStream.range(0, test.size())
            .filter(i -> outcome.learners().get(i).state() != LearnerState.AWAITING_MODEL)
            .mapToObj(test::get)
            .toList(),
        outcome.network().sent(),
        outcome.network().bytes());
  }

  /** Returns NaN without the machines' controllers, where gossip has only one level. */
  private double twoLevelRatio(VirtualOutcome outcome) {
    CounterTotals totals = outcome.measured().totals();
    double updates = (double) totals.get(LearnerCounter.UPDATES);
    double remote = totals.get(LaneCounter.PUSHES_REMOTE) / updates;
    double local = totals.get(LearnerCounter.PUSHES_SENT) / updates - remote;
    TwoLevelLaw law = TwoLevelLaw.of(placement);
    return remote == 0
        ? Double.NaN
        : outcome.measured().staleness().meanVersions() / law.mean(local, remote * law.size());
  }
}
