package dev.starling.sim.trial;

import dev.starling.config.RunConfig;
import dev.starling.metrics.SettlingAnalysis;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.sim.VirtualOptions;
import dev.starling.sim.VirtualOptionsReader;
import dev.starling.sim.VirtualOutcome;
import dev.starling.sim.VirtualRun;
import dev.starling.sim.experiment.LearnerFigure;
import dev.starling.sim.experiment.TrialCurve;
import dev.starling.sim.experiment.TrialHost;
import dev.starling.sim.experiment.TrialMeasurement;
import dev.starling.sim.experiment.TrialPlan;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Executes the training runs of experiments in virtual time. Thread-safe; the only state is the
 * cache of tuned learning rates and of the baselines of speed-ups.
 */
public final class VirtualTrials implements TrialHost {
  private static final String TWO_MEANS = "synthetic:two-means";
  private static final String ID = "trial";

  private final TuningLog log = new TuningLog();
  private final StepSizeChoice choice =
      new StepSizeChoice((plan, seed) -> log.loss(plan, seed, () -> validationLoss(plan, seed)));

  private final Map<Baseline, SpeedUp> speedUps = new ConcurrentHashMap<>();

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
          "trial.burn-in of "
              + plan.burnInSeconds()
              + " s leaves nothing of run.seconds = "
              + run.limits().seconds());
    }
  }

  @Override
  public TrialMeasurement run(TrialPlan plan, long seed) {
    double[] mean = new double[LearnerFigure.values().length];
    DecayProbe decay = new DecayProbe();
    TrialCurve curve = TrialCurve.NONE;
    Map<String, Double> custom = new HashMap<>();
    for (int k = 0; k < plan.repeats(); k++) {
      Measured one = run(plan, plan.seed(seed, k), decay);
      if (k == 0) {
        curve = one.curve();
        one.customMetrics().keySet().forEach(name -> custom.put(name, 0.0));
      }
      custom.replaceAll(
          (name, sum) -> sum + one.customMetrics().getOrDefault(name, Double.NaN) / plan.repeats());
      for (int i = 0; i < mean.length; i++) {
        mean[i] += one.figures()[i] / plan.repeats();
      }
    }
    if (plan.figures().contains(LearnerFigure.DECAY)) {
      mean[LearnerFigure.DECAY.ordinal()] = decay.rate();
    }
    return new TrialMeasurement(mean, curve, custom);
  }

  private Measured run(TrialPlan plan, long seed, DecayProbe decay) {
    Measured measured =
        plan.stepSizes().isEmpty() ? runOnce(plan, seed, decay) : runAtBestRate(plan, seed, decay);
    if (plan.figures().contains(LearnerFigure.SPEED_UP)) {
      SpeedUp speedUp =
          speedUps.computeIfAbsent(new Baseline(plan.ofOneLearner(), seed), Baseline::speedUp);
      measured.figures()[LearnerFigure.SPEED_UP.ordinal()] = speedUp.at(measured.testLoss());
    }
    return measured;
  }

  /** The runs of one learner with which all arms and sizes of a seed are compared. */
  private record Baseline(TrialPlan plan, long seed) {
    SpeedUp speedUp() {
      return new SpeedUp(
          plan.config(seed).describe(ID).limits().seconds(),
          seconds ->
              runOnce(plan.with("run.seconds=" + seconds), seed, new DecayProbe()).testLoss());
    }
  }

  private Measured runAtBestRate(TrialPlan plan, long seed, DecayProbe decay) {
    Chosen best = plan.keepsStepSize() ? tuned(plan, seed, decay) : best(plan, seed, decay);
    if (plan.figures().contains(LearnerFigure.STRAGGLER_SECONDS)) {
      int learners = plan.config(seed).describe(ID).learners();
      String speeds = "0.1" + ",1".repeat(learners - 1);
      TrialPlan slowed = plan.with(best.size()).with("clock.speeds=[" + speeds + "]");
      best.measured().figures()[LearnerFigure.STRAGGLER_SECONDS.ordinal()] =
          runOnce(slowed, seed, decay).figures()[LearnerFigure.SECONDS.ordinal()];
    }
    return best.measured();
  }

  /** Runs {@code plan} with the learning rate that is best on the tuning seeds. */
  private Chosen tuned(TrialPlan plan, long seed, DecayProbe decay) {
    String size = choice.of(plan.quiet());
    return new Chosen(size, runOnce(plan.with(size), seed, decay));
  }

  /**
   * Runs {@code plan} with each learning rate and returns the run with the lowest validation loss.
   */
  private static Chosen best(TrialPlan plan, long seed, DecayProbe decay) {
    Chosen best = null;
    for (String number : plan.stepSizes()) {
      String size = "steps.size=" + number;
      Measured one = runOnce(plan.with(size), seed, decay);
      if (best == null || one.validationLoss() < best.measured().validationLoss()) {
        best = new Chosen(size, one);
      }
    }
    return best;
  }

  /** A learning rate, as an override, and the result of its run. */
  private record Chosen(String size, Measured measured) {}

  /**
   * @param validationLoss the worst learner's loss; infinite if any learner has diverged
   * @param testLoss the worst learner's loss on the test set
   */
  private record Measured(
      double[] figures,
      double validationLoss,
      double testLoss,
      TrialCurve curve,
      Map<String, Double> customMetrics) {}

  /** Runs {@code plan} without its metrics, whose probes can take longer than the training. */
  private static double validationLoss(TrialPlan plan, long seed) {
    return measure(config(plan, seed), plan.withoutMetrics(), new DecayProbe()).validationLoss();
  }

  private static Measured runOnce(TrialPlan plan, long seed, DecayProbe decay) {
    return measure(config(plan, seed), plan, decay);
  }

  private static RunConfig config(TrialPlan plan, long seed) {
    // At most instants some synchronous learner has stepped and not yet mixed, and would be the
    // worst.
    boolean needsTarget = plan.figures().stream().anyMatch(LearnerFigure::needsTarget);
    return EqualWork.config(needsTarget ? plan.with("measuring.after-mixing=true") : plan, seed);
  }

  private static Measured measure(RunConfig config, TrialPlan plan, DecayProbe decay) {
    RunAssembly assembly = RunAssembly.openForAllLearners(config.describe(ID));
    VirtualOptions options = VirtualOptionsReader.read(config.virtual(), assembly.description());
    try (TrialObserver observer = new TrialObserver(assembly, plan, decay)) {
      VirtualOutcome outcome = VirtualRun.run(assembly, options, observer);
      double worst =
          outcome.learners().stream()
              .mapToDouble(learner -> learner.validation().loss())
              .map(loss -> Double.isNaN(loss) ? Double.POSITIVE_INFINITY : loss)
              .max()
              .orElse(Double.POSITIVE_INFINITY);
      return new Measured(
          observer.figures(outcome),
          worst,
          TrialObserver.worstLoss(outcome),
          observer.curve(),
          observer.customMetrics());
    }
  }

  @Override
  public double[] theory(TrialPlan plan, long seed) {
    RunConfig config = plan.config(seed);
    RunDescription run = config.describe(ID);
    VirtualOptions options = VirtualOptionsReader.read(config.virtual(), run);
    boolean needsData = plan.figures().stream().anyMatch(LearnerFigure::needsQuadratic);
    return new TrialTheory(run, options, needsData ? Optima.of(RunAssembly.open(run)) : Optima.NONE)
        .figures();
  }
}
