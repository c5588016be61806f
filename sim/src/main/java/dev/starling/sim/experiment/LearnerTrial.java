package dev.starling.sim.experiment;

import dev.starling.baseline.BaselineProgress;
import dev.starling.baseline.CentralisedSgd;
import dev.starling.baseline.LocalOnlyBaseline;
import dev.starling.config.IdleKey;
import dev.starling.config.Recipe;
import dev.starling.config.RunConfig;
import dev.starling.keys.Keys;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ValidationPoint;
import dev.starling.model.Criterion;
import dev.starling.model.Evaluation;
import dev.starling.run.ModuleChecks;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.run.Workspace;
import dev.starling.sim.staleness.StalenessTheory;
import dev.starling.summary.SummaryJson;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A training run, with gossip or with one of its baselines. Immutable and thread-safe.
 *
 * @param settings the values by key, as the tables show them
 * @param figures all metrics of the engine, in the order of its columns
 * @param checks those of the engine
 */
record LearnerTrial(
    TrialHost host,
    TrialPlan plan,
    Map<String, String> settings,
    List<SweptFigure> figures,
    List<SweepEngine.SweepCheck> checks)
    implements Trial {
  private static final TrialMeasurement NOTHING = new TrialMeasurement(Map.of(), TrialCurve.NONE);

  /** Approximate cost of a mini-batch, in pushes. */
  private static final double BATCH_WORK = 3;

  /** Approximate number of pushes that are simulated in a second of real time. */
  private static final double SECOND_WORK = 1e6;

  LearnerTrial {
    settings = Map.copyOf(settings);
  }

  /**
   * Validates the plan.
   *
   * @throws IllegalArgumentException with a message that begins with the offending key
   */
  void check(long seed) {
    RunDescription run = plan.config(seed).describe("trial");
    if (plan.stepSizeFactor() > 0 && seed < 1) {
      throw new IllegalArgumentException(
          "trial.step-size-factor tunes with the seeds 0, -1 and -2, so seed must be at least 1, was "
              + seed);
    }
    if (!plan.stepSizes().isEmpty() && !run.data().source().validates()) {
      throw new IllegalArgumentException(
          "trial.step-sizes needs a validation set, but data.validation is none");
    }
    if (plan.method() == TrialMethod.GOSSIP) {
      host.check(plan);
      return;
    }
    if (run.limits().updates() == 0) {
      throw new IllegalArgumentException(
          "trial.method " + plan.method().key() + " needs run.updates above 0");
    }
    boolean hasRate = run.gossip().isFixedRate() && run.gossip().rate() > 0;
    if (plan.method() == TrialMethod.SYNCHRONOUS && !hasRate) {
      throw new IllegalArgumentException(
          "gossip.rate must be above 0 and gossip.capacity fixed for trial.method "
              + plan.method().key()
              + ", which averages as often as the bytes of that rate allow; were "
              + run.gossip().rate()
              + " and "
              + run.gossip().capacity());
    }
    if (isRealTime()) {
      host.check(plan);
    }
    for (LearnerFigure figure : plan.figures()) {
      if (!figure.isOfEveryMethod()) {
        throw new IllegalArgumentException(
            "trial.method %s has no %s: it is defined for gossip only"
                .formatted(plan.method().key(), figure.key()));
      }
    }
  }

  /** Returns the file's value of a key; empty if this point leaves the key at its default. */
  @Override
  public String setting(SweepKey key) {
    return settings.getOrDefault(key.key(), "");
  }

  @Override
  public TrialResult run(long seed) {
    TrialMeasurement measured =
        switch (plan.method()) {
          case GOSSIP -> host.run(plan, seed);
          case SYNCHRONOUS -> synchronous(seed);
          case ISOLATED, CENTRALISED -> TrialMeasurement.mean(plan, seed, this::baseline);
        };
    return result(measured, seed);
  }

  /** The baselines that only train have no clocks. */
  @Override
  public boolean isRealTime() {
    return "real".equals(settings.get(LearnerSweep.TIME))
        && (plan.method() == TrialMethod.GOSSIP || plan.method() == TrialMethod.SYNCHRONOUS);
  }

  @Override
  public TrialResult theory(long seed) {
    return result(NOTHING, seed);
  }

  @Override
  public boolean mayPredict(SweptFigure figure) {
    if (!(figure instanceof LearnerFigure known) || plan.method() != TrialMethod.GOSSIP) {
      return false;
    }
    // The quadratic theory would read the data, and holds only where that of the decay does.
    LearnerFigure asked = known.needsQuadratic() ? LearnerFigure.DECAY : known;
    return !Double.isNaN(host.theory(plan.withoutMetrics(), 0).getOrDefault(asked, Double.NaN));
  }

  @Override
  public Optional<LearningRate> learningRate() {
    if (!plan.stepSizes().isEmpty() && plan.method() == TrialMethod.GOSSIP) {
      return Optional.empty();
    }
    String key = Keys.STEP_SIZE.name();
    return Optional.of(
        new LearningRate(
            plan.config(0).describe().steps().stepSize(),
            !settings.containsKey(key) && !isSetByCondition(key)));
  }

  @Override
  public List<TrialInput> inputs() {
    List<TrialInput> inputs = new ArrayList<>(TrialInput.filesOf(plan.config(0)));
    if (plan.condition() != null) {
      inputs.add(new TrialInput(condition(), String.join("; ", plan.condition()), List.of()));
    }
    host.realNodes()
        .ifPresent(nodes -> inputs.add(new TrialInput("--jvms or --cluster", nodes, List.of())));
    return inputs;
  }

  @Override
  public List<IdleKey> warnings() {
    List<IdleKey> lines = new ArrayList<>(host.idleKeys(plan));
    lines.replaceAll(idle ->
        isSetByCondition(idle.key())
            ? new IdleKey(LearnerSweep.CONDITION, false, condition() + ": " + idle.warning())
            : idle);
    if (!plan.needsTarget()) {
      idle(LearnerSweep.TARGET_ACCURACY, "measure has neither target-seconds nor target-megabytes")
          .ifPresent(lines::add);
    }
    if (plan.stepSizes().isEmpty()) {
      idle(LearnerSweep.STEP_SIZE_FACTOR, "it extends trial.step-sizes, which is not set")
          .ifPresent(lines::add);
    } else if (plan.method() != TrialMethod.GOSSIP) {
      idle(
              LearnerSweep.STEP_SIZES,
              "trial.method = " + plan.method().key() + " is not tuned; use steps.size")
          .ifPresent(lines::add);
    } else if (!plan.figures().contains(LearnerFigure.SPEED_UP)) {
      idle(Keys.STEP_SIZE.name(), "trial.step-sizes chooses the learning rate")
          .ifPresent(lines::add);
    }
    return lines;
  }

  @Override
  public Optional<IdleKey> overriddenRate() {
    String key = Keys.GOSSIP_RATE.name();
    if (!settings.containsKey(key)) {
      return Optional.empty();
    }
    RunDescription.Gossip gossip = plan.config(0).describe().gossip();
    return gossip.capacity().equals("law") && gossip.rate() > 0
        ? idle(key, "gossip.capacity is law, which derives the rate from gossip.staleness-target")
        : Optional.empty();
  }

  private Optional<IdleKey> idle(String key, String cause) {
    return Optional.ofNullable(settings.get(key)).map(value -> IdleKey.of(key, value, cause));
  }

  private String condition() {
    return LearnerSweep.CONDITION + " = " + settings.get(LearnerSweep.CONDITION);
  }

  private boolean isSetByCondition(String key) {
    return plan.condition() != null
        && plan.condition().stream()
            .anyMatch(override -> override.split("=", 2)[0].strip().equals(key));
  }

  @Override
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    host.realNodes()
        .ifPresent(nodes -> notes.add("The runs in real time were made on " + nodes + "."));
    if (plan.targetAccuracy() > 0 || !plan.needsTarget()) {
      return notes;
    }
    TrialPlan.Target target = plan.target(plan.config(0).describe("trial"));
    Criterion criterion = target.score().criterion();
    BigDecimal value = BigDecimal.valueOf(target.score().value());
    notes.add(
        "The target is a %s %s of %s."
            .formatted(
                target.endsRun() ? "validation" : "test",
                criterion.name(),
                criterion.equals(Criterion.ACCURACY)
                    ? value.movePointRight(2).toPlainString() + " %"
                    : value.toPlainString()));
    return notes;
  }

  @Override
  public double work() {
    RunDescription run = plan.config(0).describe("trial");
    double updateRate = run.clock().updateRate();
    double seconds =
        run.limits().seconds() > 0 ? run.limits().seconds() : run.limits().updates() / updateRate;
    if (isRealTime()) {
      return plan.repeats() * seconds * SECOND_WORK;
    }
    double batches = updateRate * run.steps().perUpdate();
    double pushes = run.gossip().isFixedRate() ? run.gossip().rate() : 5 * updateRate;
    return plan.repeats() * run.learners() * seconds * (pushes + BATCH_WORK * batches);
  }

  /** Has no curve, because the simulated traffic is not that of the ring all-reduce. */
  private TrialMeasurement synchronous(long seed) {
    SynchronousAveraging averaging = new SynchronousAveraging(plan.config(seed).describe("trial"));
    TrialMeasurement measured = host.run(averaging.inRounds(plan), seed);
    return new TrialMeasurement(measured.figures(), TrialCurve.NONE, measured.recipe())
        .with(LearnerFigure.MEGABYTES, averaging.bytes() / 1e6);
  }

  private TrialMeasurement baseline(long seed) {
    RunConfig config = plan.config(seed);
    RunAssembly assembly = RunAssembly.open(config.describe("trial"));
    Optional<String> optimizer = ModuleChecks.beforeTraining(assembly);
    RunDescription run = assembly.description();
    long updates = run.limits().updates();
    BaselineProgress progress = new BaselineProgress(Long.MAX_VALUE, share -> {});
    double seconds = updates / run.clock().updateRate();
    List<Evaluation> scores =
        plan.method() == TrialMethod.CENTRALISED
            ? List.of(new CentralisedSgd(assembly, seconds).train(updates, progress).test())
            : isolated(assembly, updates, seconds, progress);
    List<LearnerScore> learners =
        scores.stream()
            .map(
                each -> new LearnerScore(0, updates, each, false, Double.NaN, ValidationPoint.NONE))
            .toList();
    Map<String, String> recipe = Recipe.of(config, optimizer);
    recipe.keySet().removeIf(key -> key.startsWith("algorithm.") || key.startsWith("gossip."));
    return new TrialMeasurement(
            ScoreFigures.of(run, learners, Evaluation.NONE), TrialCurve.NONE, recipe)
        .with(LearnerFigure.MEGABYTES, 0);
  }

  private static List<Evaluation> isolated(
      RunAssembly assembly, long updates, double seconds, BaselineProgress progress) {
    LocalOnlyBaseline learners = new LocalOnlyBaseline(assembly, seconds);
    List<Evaluation> scores = new ArrayList<>();
    try (Workspace workspace = assembly.newWorkspace()) {
      for (int id = 0; id < assembly.description().learners(); id++) {
        scores.add(learners.train(id, updates, workspace, progress).test());
      }
    }
    return scores;
  }

  private TrialResult result(TrialMeasurement run, long seed) {
    boolean hasMissedRates = run.figures().getOrDefault(SweepEngine.SHORTFALL.column(), 0.0) > 0;
    TrialMeasurement measured = hasMissedRates ? NOTHING : run;
    Map<SweptFigure, Double> theory =
        plan.method() == TrialMethod.GOSSIP ? host.theory(plan, seed) : Map.of();
    return new TrialResult(
        StalenessTheory.Kind.EXACT,
        checks.stream()
            .map(check -> run.figures().getOrDefault(check.column(), Double.NaN))
            .toList(),
        figures.stream().map(measured::get).toList(),
        figures.stream().map(figure -> theory.getOrDefault(figure, Double.NaN)).toList(),
        measured.curve(),
        run.recipe().isEmpty() ? "" : SummaryJson.line(run.recipe()));
  }
}
