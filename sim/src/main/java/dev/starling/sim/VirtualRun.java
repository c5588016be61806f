package dev.starling.sim;

import dev.starling.baseline.Fingerprint;
import dev.starling.data.DataSet;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.stage.MicroBatchScheduler;
import dev.starling.learning.stage.StageProtocol;
import dev.starling.measure.LearnerGauges;
import dev.starling.measure.ModelDistance;
import dev.starling.measure.NodeReport;
import dev.starling.measure.RunProgress;
import dev.starling.measure.ScoredModels;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.ReportAggregator;
import dev.starling.model.Evaluation;
import dev.starling.params.ParameterVector;
import dev.starling.privacy.StepAccount;
import dev.starling.run.ChurnOptions;
import dev.starling.run.LearnerSource;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import dev.starling.run.VirtualTime;
import dev.starling.run.Workspace;
import dev.starling.summary.RunEnd;
import dev.starling.summary.RunMeasurements;
import dev.starling.version.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Simulates one run from its description to its final scores. The same description, seed and
 * options give the same outcome on a machine of any speed. Used by one thread; concurrent runs
 * share only their assembly.
 */
public final class VirtualRun {
  private static final double NANOS = 1e9;
  private static final String NODE = "virtual";

  private final RunAssembly assembly;
  private final RunDescription run;
  private final ReportAggregator statistics;
  private final VirtualRunListener listener;
  private final Workspace workspace;
  private final VirtualCluster cluster;
  private final EvaluatedModels models;
  private final StalenessMeter meter;
  private final Scoring scoring;
  private final List<MetricsRow> metrics = new ArrayList<>();

  private VirtualRun(
      RunAssembly assembly,
      VirtualOptions options,
      VirtualRunListener listener,
      Workspace workspace,
      VirtualCluster cluster,
      EvaluatedModels models) {
    this.models = models;
    this.assembly = assembly;
    this.run = assembly.description();
    statistics = new ReportAggregator(run);
    this.listener = listener;
    this.workspace = workspace;
    this.cluster = cluster;
    meter =
        new StalenessMeter(
            cluster,
            assembly.origins(),
            run.measuring().gridSeconds(),
            RunLaw.of(run)::burnInSeconds);
    scoring = new Scoring(assembly, workspace, cluster, models, options.evaluatedLearners());
  }

  /**
   * Runs to the end.
   *
   * @throws IllegalArgumentException if the options are incompatible with the run
   */
  public static VirtualOutcome run(
      RunAssembly assembly, VirtualOptions options, VirtualRunListener listener) {
    RunDescription run = assembly.description();
    if (options.churn().restartsLearners() && run.limits().seconds() == 0) {
      throw new IllegalArgumentException(
          "restarted learners count their updates from 0, so a run with such churn"
              + " needs run.seconds above 0");
    }
    if (run.isStaged() && !options.churn().equals(ChurnOptions.NONE)) {
      throw new IllegalArgumentException(
          "run.stages = %d cannot be combined with simulated churn".formatted(run.stages()));
    }
    try (Workspace workspace = assembly.newLearnersWorkspace();
        VirtualCluster cluster =
            new VirtualCluster(
                run.learners(),
                run.seed(),
                run.clock().isPaced(),
                run.faults().loss(),
                new AssembledLearners(assembly, workspace, new HashMap<>()),
                options);
        EvaluatedModels models =
            new EvaluatedModels(cluster, workspace.parameters(), run.isStaged())) {
      return new VirtualRun(assembly, options, listener, workspace, cluster, models).toEnd();
    }
  }

  private VirtualOutcome toEnd() {
    if (run.limits().updates() > 0 || run.endsOnPlateau()) {
      cluster.haltWhenFinished();
    }
    listener.onPlaced(cluster);
    scoring.begin(statistics.annealQuorum());
    IntFunction<ParameterVector> usable = models::usable;
    cluster.afterEachStep(slot -> listener.onStepped(usable));
    cluster.start();
    RunEnd exit = null;
    long evaluationNs = Math.max(1, VirtualTime.nanos(run.measuring().evaluationSeconds()));
    long nextRowNs = evaluationNs;
    long gridNs = Math.max(1, VirtualTime.nanos(run.measuring().gridSeconds()));
    while (exit == null) {
      boolean isLate = meter.isClosed() && listener.needsLateGrid();
      long nextGridNs = isLate ? (cluster.nowNs() / gridNs + 1) * gridNs : meter.nextNs();
      boolean halted = cluster.runUntil(Math.min(endNs(), Math.min(nextRowNs, nextGridNs)));
      if (meter.nextNs() <= cluster.nowNs()) {
        meter.record();
        listener.onGrid(cluster);
      }
      boolean isOver = halted || cluster.nowNs() >= endNs() || isStuck();
      if (listener.needsLateGrid() && (isOver || (isLate && cluster.nowNs() >= nextGridNs))) {
        listener.onLateGrid(cluster);
      }
      if (isOver || cluster.nowNs() >= nextRowNs) {
        nextRowNs = cluster.nowNs() + evaluationNs;
        if (isOver || listener.isInterrupted() || scoring.isDue()) {
          evaluate();
        }
        exit = measure(halted);
      }
    }
    cluster.stop();
    scoring.restoreBestModels(exit);
    try (ModelDistance disagreement = newDistance()) {
      return outcome(exit, disagreement);
    }
  }

  private void evaluate() {
    DataSet validation = scoring.rows();
    try (ModelDistance disagreement = newDistance()) {
      ScoredModels scored = scoring.score(disagreement);
      statistics.add(NODE, scored, validation.size());
      listener.onScored(cluster, scored, evaluateMean(disagreement, validation));
    }
  }

  private ModelDistance newDistance() {
    return workspace.create(() -> new ModelDistance(workspace.parameters()));
  }

  private Evaluation evaluateMean(ModelDistance of, DataSet part) {
    return listener.scoresMeanModel()
        ? of.mean()
            .map(mean -> assembly.evaluateCommon(workspace, mean, part))
            .orElse(Evaluation.NONE)
        : Evaluation.NONE;
  }

  /**
   * Adds a row with the latest scores, and returns the reason to end the run; null if it continues.
   */
  private RunEnd measure(boolean halted) {
    RunProgress progress = report(!meter.isClosed());
    meter.window().sample(progress.achieved());
    MetricsRow row = MetricsRow.of(progress, run, MetricsRow.Memory.NONE);
    metrics.add(row);
    listener.onLast(progress.stragglers());
    listener.onRow(row, share(progress));
    if (halted) {
      return RunEnd.UPDATES;
    } else if (cluster.nowNs() >= endNs()) {
      return RunEnd.SECONDS;
    } else if (isStuck()) {
      return RunEnd.DIVERGED;
    }
    return statistics
        .earlyStop(progress)
        .orElseGet(() -> listener.isInterrupted() ? RunEnd.STOPPED : null);
  }

  /** Reports all learners as those of one node, and returns the aggregate. */
  private RunProgress report(boolean isSteady) {
    LearnerGauges gauges = LearnerGauges.NONE;
    for (int id = cluster.live().nextSetBit(0); id >= 0; id = cluster.live().nextSetBit(id + 1)) {
      Learner learner = cluster.learner(id);
      long updates = Version.count(learner.versions().own());
      gauges =
          gauges.plus(
              LearnerGauges.of(learner, updates, learner.state() == LearnerState.QUARANTINED));
    }
    statistics.add(
        NodeReport.builder(run.id(), NODE, cluster.snapshot(), gauges)
            .isSteady(isSteady)
            .burnInOver(meter.isBurnInOver())
            .staleness(meter.part())
            .activities(
                cluster.activities(
                    id -> run.clock().updateRate() * run.clock().speedOf(id, run.learners())))
            .build());
    return statistics.progress();
  }

  /** Returns whether no learner trains and no unfinished learner can recover. */
  private boolean isStuck() {
    boolean nobodyTrains = cluster.count(LearnerState.RUNNING) == 0;
    boolean isDeadlocked =
        !run.divergence().restartsFromPush() || cluster.count(LearnerState.FINISHED) == 0;
    return cluster.isIdle()
        || (nobodyTrains && cluster.count(LearnerState.QUARANTINED) > 0 && isDeadlocked);
  }

  private long endNs() {
    double seconds = run.limits().seconds();
    return seconds == 0 ? Long.MAX_VALUE : VirtualTime.nanos(seconds);
  }

  private double share(RunProgress progress) {
    long planned = run.plannedUpdates(progress.anneal());
    if (planned == 0 && run.limits().seconds() == 0) {
      return Double.NaN;
    }
    double bySeconds =
        run.limits().seconds() == 0 ? 0 : cluster.nowNs() / NANOS / run.limits().seconds();
    double byUpdates =
        planned == 0
            ? 0
            : run.countedUpdates(progress.updatesMin(), progress.updatesTotal()) / (double) planned;
    return Math.min(1, Math.max(bySeconds, byUpdates));
  }

  private VirtualOutcome outcome(RunEnd exit, ModelDistance disagreement) {
    List<LearnerResult> results = new ArrayList<>();
    TraceHash models = new TraceHash();
    FinalEvaluation scores =
        new FinalEvaluation(assembly, workspace, this.models, finalValidationRows());
    List<Learner> withModels =
        IntStream.range(0, run.learners())
            .mapToObj(cluster::learner)
            .filter(learner -> learner != null && hasModel(learner))
            .toList();
    listener.clockOfAllCores().ifPresent(clock -> scores.computeInParallel(withModels, clock));
    for (int id = 0; id < run.learners(); id++) {
      Learner learner = cluster.learner(id);
      if (learner != null) {
        LearnerResult result = resultOf(learner, scores);
        results.add(result);
        models.add(id);
        models.add(result.fingerprint());
        if (result.isScored()) {
          disagreement.add(this.models.of(learner));
        }
      }
    }
    RunMeasurements measured =
        new RunMeasurements(
            run,
            exit,
            cluster.nowNs() / NANOS,
            report(false),
            meter.window().measured(),
            meter::links,
            results.stream()
                .map(result ->
                    result.score(result.validation(), cluster.host(result.learner()).best()))
                .toList(),
            results.stream()
                .map(result -> result.score(result.test(), cluster.host(result.learner()).best()))
                .toList(),
            results.stream()
                .filter(result -> result.state() == LearnerState.FINISHED)
                .map(LearnerResult::learner)
                .collect(Collectors.toSet()),
            disagreement.rms(),
            RunMeasurements.Host.virtual(cluster.churn()));
    int first = listener.onScored(measured.validation());
    listener.onPredicted(scores.scores()::predictionsOf);
    results.stream()
        .sorted(Comparator.comparing(result -> result.learner() != first))
        .forEach(result -> listener.onStopped(cluster.learner(result.learner())));
    return new VirtualOutcome(
        measured,
        metrics,
        results,
        evaluateMean(disagreement, assembly.data().test()),
        cluster.counters(),
        cluster.network(),
        cluster.inputs(),
        cluster.traceHash(),
        models.value());
  }

  private LearnerResult resultOf(Learner learner, FinalEvaluation scores) {
    LearnerState state = cluster.stateBeforeStop(learner.id());
    return new LearnerResult(
        learner.id(),
        Version.count(learner.versions().own()),
        state,
        hasModel(learner) ? scores.of(learner, finalValidationRows()) : Evaluation.NONE,
        hasModel(learner) ? scores.of(learner, assembly.data().test()) : Evaluation.NONE,
        Fingerprint.of(learner.model()),
        StageProtocol.passesOf(learner).map(MicroBatchScheduler::meanDelay).orElse(Double.NaN));
  }

  private DataSet finalValidationRows() {
    return listener.needsWholeValidationSet() ? assembly.data().validation() : scoring.rows();
  }

  private boolean hasModel(Learner learner) {
    return cluster.stateBeforeStop(learner.id()) != LearnerState.AWAITING_MODEL;
  }

  /** Creates the learners of an assembly; they share a workspace, because one thread runs them. */
  private record AssembledLearners(
      RunAssembly assembly, Workspace workspace, Map<Integer, StepAccount> accounts)
      implements LearnerSource {
    @Override
    public Learner newLearner(int id, int incarnation) {
      return assembly.newSimulatedLearner(id, incarnation, workspace, accounts);
    }

    @Override
    public double speed(int id) {
      RunDescription run = assembly.description();
      return run.clock().speedOf(id, run.learners());
    }
  }
}
