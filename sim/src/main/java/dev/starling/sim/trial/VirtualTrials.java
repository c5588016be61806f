package dev.starling.sim.trial;

import dev.starling.config.Recipe;
import dev.starling.config.RunConfig;
import dev.starling.metrics.SettlingAnalysis;
import dev.starling.run.ModuleChecks;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualOptions;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.VirtualOutcome;
import dev.starling.sim.VirtualRun;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.SweptFigure;
import dev.starling.sim.experiment.TrialHost;
import dev.starling.sim.experiment.TrialMeasurement;
import dev.starling.sim.experiment.TrialPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Executes the training runs of experiments in virtual time. Thread-safe; the only state is the
 * cache of tuned learning rates and of the baselines of speed-ups.
 */
public final class VirtualTrials implements TrialHost {
  private static final String TWO_MEANS = "synthetic:two-means";
  private static final String ID = "trial";

  private final TrialOutput output;
  private final TuningLog log = new TuningLog();
  private final StepSizeChoice choice =
      new StepSizeChoice((plan, seed) -> log.loss(plan, seed, () -> validationLoss(plan, seed)));

  private final Map<Baseline, SpeedUp> speedUps = new ConcurrentHashMap<>();

  public VirtualTrials() {
    this(TrialOutput.NONE);
  }

  public VirtualTrials(TrialOutput output) {
    this.output = output;
  }

  TrialOutput output() {
    return output;
  }

  @Override
  public void resumeIn(Path directory, String release) {
    log.open(directory, release);
  }

  @Override
  public void check(TrialPlan plan) {
    StepSizeChoice.check(plan);
    RunConfig config = plan.config(0);
    RunDescription run = config.describe(ID);
    VirtualOptions options = VirtualOptionsReader.read(config.virtual(), run);
    if (plan.figures().contains(LearnerFigure.DECAY) && options.churn().hasAbsences()) {
      throw new IllegalArgumentException(
          (run.churn().events().isEmpty() ? "churn.mean-up" : "churn.events")
              + " must not remove learners to measure "
              + LearnerFigure.DECAY.key()
              + ", which needs all models");
    }
    boolean isQuadratic =
        run.model().equals("linear") && run.data().source().text().startsWith(TWO_MEANS);
    for (LearnerFigure figure : plan.figures()) {
      if (figure.needsTarget() && run.isStaged()) {
        throw new IllegalArgumentException("run.stages must be 1 to measure " + figure.key());
      }
      if (figure.needsMachines() && options.machines().count() == 0) {
        throw new IllegalArgumentException(
            "machines.count must be above 0 to measure " + figure.key());
      }
      if (figure.needsQuadratic() && !isQuadratic) {
        throw new IllegalArgumentException(
            "run.model must be linear on data.source " + TWO_MEANS + " to measure " + figure.key());
      }
      if (figure.needsChange() && SettlingAnalysis.analyse(List.of(), run) == null) {
        throw new IllegalArgumentException(
            "churn.events must change something, and gossip.capacity be law on the complete graph,"
                + " to measure "
                + figure.key());
      }
      if (figure.needsChange()
          && run.measuring().evaluationSeconds() > run.measuring().windowSeconds()) {
        throw new IllegalArgumentException(
            "measuring.evaluation must be at most measuring.window to measure " + figure.key());
      }
    }
    if (plan.figures().contains(LearnerFigure.STRAGGLER_SECONDS)
        && (!run.clock().isPaced()
            || plan.stepSizes().isEmpty()
            || !plan.figures().contains(LearnerFigure.SECONDS))) {
      throw new IllegalArgumentException(
          "clock.kind must be paced, with trial.step-sizes set and seconds among the metrics, to measure "
              + LearnerFigure.STRAGGLER_SECONDS.key());
    }
    if (plan.figures().contains(LearnerFigure.SPEED_UP) && run.limits().updates() > 0) {
      throw new IllegalArgumentException(
          "run.updates must be 0, and run.seconds end the run, to measure "
              + LearnerFigure.SPEED_UP.key());
    }
    if (run.limits().seconds() > 0 && plan.burnInSeconds() >= run.limits().seconds()) {
      throw new IllegalArgumentException(
          "trial.burn-in of %s s leaves nothing of run.seconds = %s"
              .formatted(plan.burnInSeconds(), run.limits().seconds()));
    }
  }

  @Override
  public TrialMeasurement run(TrialPlan plan, long seed) {
    DecayProbe decay = new DecayProbe();
    TrialMeasurement mean = TrialMeasurement.mean(plan, seed, each -> run(plan, each, decay));
    return plan.figures().contains(LearnerFigure.DECAY)
        ? mean.with(LearnerFigure.DECAY, decay.rate())
        : mean;
  }

  private TrialMeasurement run(TrialPlan plan, long seed, DecayProbe decay) {
    Measured best =
        output.keepsModels()
            ? runAndKeepModels(tuned(plan, seed), seed, decay)
            : runAtBestRate(plan, seed, decay);
    TrialMeasurement measured = best.metrics();
    if (plan.figures().contains(LearnerFigure.STRAGGLER_SECONDS)) {
      String speeds = "0.1" + ",1".repeat(plan.config(seed).describe(ID).learners() - 1);
      Measured slowed = runOnce(best.plan().with("clock.speeds=[" + speeds + "]"), seed, decay);
      measured =
          measured.with(
              LearnerFigure.STRAGGLER_SECONDS, slowed.metrics().get(LearnerFigure.SECONDS));
    }
    if (plan.figures().contains(LearnerFigure.SPEED_UP)) {
      SpeedUp speedUp =
          speedUps.computeIfAbsent(new Baseline(plan.ofOneLearner(), seed), this::speedUp);
      measured = measured.with(LearnerFigure.SPEED_UP, speedUp.at(best.testLoss()));
    }
    return measured;
  }

  /** The runs of one learner with which all arms and sizes of a seed are compared. */
  private record Baseline(TrialPlan plan, long seed) {}

  private SpeedUp speedUp(Baseline of) {
    return new SpeedUp(
        of.plan.config(of.seed).describe(ID).limits().seconds(),
        seconds ->
            runOnce(of.plan.with("run.seconds=" + seconds), of.seed, new DecayProbe()).testLoss());
  }

  /** Returns the plan with the learning rate that is best in virtual time. */
  TrialPlan tuned(TrialPlan plan, long seed) {
    if (plan.keepsStepSize()) {
      return plan.with(choice.of(plan.quiet()));
    }
    return plan.stepSizes().isEmpty() ? plan : runAtBestRate(plan, seed, new DecayProbe()).plan();
  }

  /**
   * Runs {@code plan} with the learning rate that is best on the tuning seeds, if it keeps one.
   * Otherwise runs it with each rate, and returns the run with the lowest validation loss.
   */
  private Measured runAtBestRate(TrialPlan plan, long seed, DecayProbe decay) {
    if (plan.keepsStepSize()) {
      return runOnce(tuned(plan, seed), seed, decay);
    }
    return plan.stepSizes().stream()
        .map(rate -> runOnce(plan.with("steps.size=" + rate), seed, decay))
        .reduce((best, next) -> next.validationLoss() < best.validationLoss() ? next : best)
        .orElseGet(() -> runOnce(plan, seed, decay));
  }

  /**
   * @param validationLoss the worst learner's cost under {@code run.monitor}; infinite if any
   *     learner has diverged
   * @param testLoss the worst learner's loss on the test set
   */
  private record Measured(
      TrialPlan plan, TrialMeasurement metrics, double validationLoss, double testLoss) {}

  /** Runs {@code plan} without its metrics, whose probes can take longer than the training. */
  private double validationLoss(TrialPlan plan, long seed) {
    return measure(
            comparable(plan, seed).config(seed), plan.withoutMetrics(), new DecayProbe(), false)
        .validationLoss();
  }

  private Measured runOnce(TrialPlan plan, long seed, DecayProbe decay) {
    return measure(comparable(plan, seed).config(seed), plan, decay, false);
  }

  private Measured runAndKeepModels(TrialPlan plan, long seed, DecayProbe decay) {
    return measure(comparable(plan, seed).config(seed), plan, decay, true);
  }

  /** Returns the plan with the keys that make algorithms comparable. */
  static TrialPlan comparable(TrialPlan plan, long seed) {
    // At most instants some synchronous learner has stepped and not yet mixed, and would be the
    // worst.

    return EqualWork.of(plan.needsTarget() ? plan.with("measuring.after-mixing=true") : plan, seed);
  }

  private Measured measure(
      RunConfig config, TrialPlan plan, DecayProbe decay, boolean keepsModels) {
    RunAssembly assembly = RunAssembly.openForAllLearners(config.describe(ID));
    assembly.requireScoresOfLimits();
    Optional<String> optimizer = ModuleChecks.beforeTraining(assembly);
    RunDescription run = assembly.description();
    VirtualOptions options = VirtualOptionsReader.read(config.virtual(), run);
    try (TrialObserver observer =
        new TrialObserver(
            assembly,
            plan,
            decay,
            output.rowsOf(plan, run.seed()),
            keepsModels ? output.modelsOf(plan, config, assembly) : _ -> {})) {
      VirtualOutcome outcome = VirtualRun.run(assembly, options, observer);
      double worst =
          outcome.learners().stream()
              .mapToDouble(learner -> run.limits().monitor().cost(learner.validation()))
              .map(loss -> Double.isNaN(loss) ? Double.POSITIVE_INFINITY : loss)
              .max()
              .orElse(Double.POSITIVE_INFINITY);
      TrialMeasurement metrics =
          observer.measurement(outcome).withRecipe(Recipe.of(config, optimizer));
      return new Measured(plan, metrics, worst, metrics.get(LearnerFigure.WORST_LOSS));
    }
  }

  @Override
  public Map<SweptFigure, Double> theory(TrialPlan plan, long seed) {
    RunConfig config = plan.config(seed);
    RunDescription run = config.describe(ID);
    VirtualOptions options = VirtualOptionsReader.read(config.virtual(), run);
    boolean needsData = plan.figures().stream().anyMatch(LearnerFigure::needsQuadratic);
    return new TrialTheory(run, options, needsData ? Optima.of(RunAssembly.open(run)) : Optima.NONE)
        .figures();
  }
}
