package dev.starling.ops.results;

import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.precise;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.data.text.TextCell;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.ModelTraits;
import dev.starling.ops.text.QualityText;
import dev.starling.run.BestModel;
import dev.starling.run.RunDescription;
import dev.starling.summary.BaselineSummary;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ControlSummary;
import dev.starling.summary.DivergenceSummary;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.NumberFormats;
import dev.starling.summary.Problem;
import dev.starling.summary.RunSummary;
import dev.starling.summary.ValidationSummary;
import dev.starling.summary.WeightedScore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * Detects unusable models in a finished run, and diagnoses the likely cause. Used by one thread.
 *
 * @see Problem
 */
public final class ProblemDetector {
  /** The smallest relative fall of the loss in the second half of a run that counts as progress. */
  private static final double STILL_FALLING = 0.02;

  /** With fewer updates, the only safe diagnosis is that there were too few. */
  private static final int FEW_UPDATES = 50;

  /** A loss above this multiple of an uninformed model's loss means that training made it worse. */
  private static final double RISEN_LOSS_FACTOR = 1.05;

  /** A learner whose loss is this multiple of the median does not share the others' model. */
  private static final double OUTLIER_LOSS_FACTOR = 2;

  /** The margin, in accuracy or R², by which a baseline must beat the trivial predictor. */
  private static final double CLEARLY = 0.02;

  /**
   * The margin by which an earlier validation score must be better to show a collapse: absolute in
   * accuracy or R², and relative in the loss. Wide, since the best of many noisy scores is taken.
   */
  private static final double FAR_BETTER = 0.1;

  /** A model with the same output for all samples has a ROC AUC this close to 0.5. */
  private static final double TIED_AUC = 0.001;

  /** Losses that differ by less than this share count as unchanged. */
  private static final double UNCHANGED = 0.001;

  /** The mean staleness, in SGD steps, from which non-IID learners count as poorly mixed. */
  private static final double STALE_STEPS = 10;

  private static final int FEW_SAMPLES = 30;
  private static final int NAME_COLUMNS_MAX = 40;
  private static final int NAMED_MAX = 12;
  private static final String CHECK_TARGET = ", and check the target column";

  private final RunSummary summary;

  /** The rows that have a validation loss. */
  private final List<MetricsRow> scored;

  private final RunDescription run;
  private final EvaluationSet evaluationSet;

  private ProblemDetector(
      RunSummary summary, List<MetricsRow> rows, RunDescription run, EvaluationSet evaluationSet) {
    this.summary = summary;
    this.run = run;
    this.evaluationSet = evaluationSet;
    scored = rows.stream().filter(row -> row.loss() != null).toList();
  }

  /**
   * Returns the problems of a run; null if there are none.
   *
   * @param summary complete except for its problems
   * @param evaluationSet the test set
   * @param ofCluster the results of {@link AbsenceDiagnosis} and {@link SilentLinkDiagnosis}
   */
  public static List<Problem> detect(
      RunSummary summary,
      List<MetricsRow> rows,
      RunDescription run,
      EvaluationSet evaluationSet,
      List<Problem> ofCluster) {
    List<Problem> problems =
        new ProblemDetector(summary, rows, run, evaluationSet).problems(ofCluster);
    return problems.isEmpty() ? null : problems;
  }

  private List<Problem> problems(List<Problem> ofCluster) {
    List<Problem> problems = new ArrayList<>();
    if (summary.learnersDiverged() > 0) {
      problems.add(diverged());
    }
    // Any further diagnosis would blame the settings for what the cluster did.
    problems.addAll(
        ofCluster.isEmpty() ? ofStragglers().or(this::ofScores).stream().toList() : ofCluster);
    return problems;
  }

  private Optional<Problem> ofStragglers() {
    return summary.learnersDiverged() == 0
            && gossips()
            && !run.data().isIid()
            && !BestModel.isKeptIn(run)
        ? StragglerDiagnosis.of(scored, run.limits(), run.privacy().isEnabled())
        : Optional.empty();
  }

  private Optional<Problem> ofScores() {
    if (evaluationSet.target().isCustom()) {
      return Optional.empty(); // No trivial predictor is known.
    }
    if (evaluationSet.target().isNumber() && evaluationSet.target().scale().deviation() == 0) {
      return Optional.of(constantTarget());
    }
    if (summary.weighted() != null) {
      return underWeights();
    }
    if (summary.accuracy() != null && summary.classes() != null) {
      return ofAccuracy(summary.accuracy().spread(), summary.classes());
    }
    return Optional.ofNullable(summary.r2())
        .filter(r2 -> r2.min() <= 0)
        .map(r2 -> useless(answeringTheMean(r2), r2.median() > 0));
  }

  private Optional<Problem> ofAccuracy(Spread accuracy, ClassesSummary classes) {
    boolean isOnlyWorst = accuracy.median() > classes.largestShare();
    String what =
        "no better than guessing: %s has a test accuracy of %s; always predicting '%s' gives %s%s"
            .formatted(
                affectedLearners(isOnlyWorst),
                share(isOnlyWorst ? accuracy.min() : accuracy.median()),
                TextCell.cut(classes.largest(), NAME_COLUMNS_MAX),
                share(classes.largestShare()),
                fewSamples());
    if (!isOnlyWorst && ranksBetterThanChance() && !isOverfitted() && !isMixingToBlame()) {
      String cause =
          "one class is rare: the model ranks the samples (ROC AUC %s), but seldom finds that class the more probable"
              .formatted(fixed(summary.metrics().rocAuc(), 3));
      return Optional.of(
          new Problem(what, cause, "--class-weights balanced, or predict --threshold"));
    }
    boolean hasFailed = accuracy.min() <= classes.largestShare() && accuracy.min() < 1;
    return hasFailed ? Optional.of(useless(what, isOnlyWorst)) : Optional.empty();
  }

  /**
   * Diagnoses a run with class or sample weights. Weights lower the plain accuracy and R² on
   * purpose, so a model fails only if no other score shows that it has learnt.
   */
  private Optional<Problem> underWeights() {
    Spread scores = summary.accuracy() == null ? summary.r2() : summary.accuracy().spread();
    double trivial = summary.classes() == null ? 0 : summary.classes().largestShare();
    if (scores == null || scores.min() > trivial || scores.min() >= 1) {
      return Optional.empty();
    }
    WeightedScore weighted = summary.weighted();
    if (scores.median() <= trivial && !weighted.isBetterThanConstant() && !hasSignificantAuc()) {
      String what =
          "no better than guessing: the model has a weighted loss of %s; the best constant prediction gives %s"
              .formatted(compact(weighted.loss()), compact(weighted.lossOfConstant()));
      return Optional.of(useless(what + fewSamples(), false));
    }
    String outlier = "the worst learner has a test loss of %s, and the median learner of %s";
    return Optional.ofNullable(summary.loss())
        .filter(loss -> loss.max() > OUTLIER_LOSS_FACTOR * loss.median())
        .filter(loss -> loss.max() > evaluationSet.lossOfNothing())
        .map(loss -> useless(outlier.formatted(compact(loss.max()), compact(loss.median())), true));
  }

  private boolean isOverfitted() {
    return summary.fit() != null && summary.fit().isOverfitted();
  }

  /** A model also memorizes a target that is pure noise, and then no stop would have helped. */
  private Problem overfitting(String what) {
    String cause = "overfitting: " + summary.fit().describeGap();
    String remedy = QualityText.overfittingRemedy(summary);
    boolean hasSignal =
        hasSignificantAuc()
            || isPooledBetter()
            || scored.stream().anyMatch(this::isFarBetterThanTrivial);
    return new Diagnosis(what)
        .when(hasSignal, cause, remedy)
        .otherwise(cause + "; perhaps " + cannotPredict(), remedy + CHECK_TARGET);
  }

  private String cannotPredict() {
    return run.model() + " cannot predict the target from these features";
  }

  /**
   * Returns whether a binary classifier beats the class shares in log loss, and chance in ROC AUC.
   */
  private boolean ranksBetterThanChance() {
    ClassifierMetrics metrics = summary.metrics();
    return hasSignificantAuc()
        && metrics.positive() != null
        && metrics.logLoss() != null
        && metrics.logLoss() < metrics.logLossOfShares();
  }

  /**
   * Returns whether the ROC AUC beats chance by three standard errors of the Mann-Whitney
   * statistic. The mean of the classes' errors bounds that of a macro average.
   */
  private boolean hasSignificantAuc() {
    if (summary.metrics() == null
        || summary.metrics().rocAuc() == null
        || summary.classes() == null) {
      return false;
    }
    double samples = evaluationSet.size();
    double standardError =
        Stream.ofNullable(summary.classes().rows())
            .flatMap(List::stream)
            .filter(row -> row.samples() > 0)
            .mapToDouble(
                row -> Math.sqrt(samples / (12.0 * row.samples() * (samples - row.samples()))))
            .average()
            .orElse(Double.NaN);
    return summary.metrics().rocAuc() > 0.5 + 3 * standardError;
  }

  private Problem diverged() {
    DivergenceSummary diverged = summary.divergence();
    String which = diverged.which() == null || run.learners() == 1 ? "" : byNode(diverged);
    String share = count(diverged.learners()) + " of " + count(run.learners());
    return new Diagnosis("learners with diverged models: " + share + which)
        .when(isAttacked(), ProblemDetector::attack)
        .when(
            diverged.times() == 0,
            "training stayed finite, but the final models predict NaN or infinity",
            "check the model in evaluation mode, and the held-out rows for extreme values")
        .otherwise(rate() + " is too high for this data", smallerSteps());
  }

  /** Lists the first diverged learners: " (4, 7 on node a:1; 9 on node b:1)". */
  static String byNode(DivergenceSummary diverged) {
    Map<String, StringJoiner> ids = new LinkedHashMap<>();
    for (DivergenceSummary.Diverged each : diverged.which().stream().limit(NAMED_MAX).toList()) {
      String node = each.node() == null ? "" : " on node " + each.node();
      ids.computeIfAbsent(node, any -> new StringJoiner(", ", "", node)).add("" + each.learner());
    }
    int unnamed = diverged.learners() - Math.min(NAMED_MAX, diverged.which().size());
    StringJoiner groups = new StringJoiner("; ", " (", ")");
    ids.values().forEach(group -> groups.add(group.toString()));
    return (unnamed > 0 ? groups.add("and " + count(unnamed) + " more") : groups).toString();
  }

  /** Returns whether Byzantine learners reach the others, in a run that may work without them. */
  private boolean isAttacked() {
    return !run.faults().attack().isBlank()
        && gossips()
        && (isPooledBetter() || !hasPooledBaseline());
  }

  private static Problem attack(String what) {
    return new Problem(
        what,
        "the Byzantine learners of faults.attack spoiled the models",
        "a robust gossip.mixing that tolerates as many, or a run without the attack");
  }

  /** The stages of one pipeline share a partition and a model. */
  private boolean hasSeveralModels() {
    return run.learners() > run.stages();
  }

  private boolean gossips() {
    return hasSeveralModels() && summary.gossip() != null;
  }

  private Problem constantTarget() {
    return new Problem(
        "nothing to learn: the target"
            + name(evaluationSet.target().name())
            + " is the same in all training samples",
        "the wrong column is used as the target",
        "--data 'FILE?target=COLUMN'");
  }

  private String answeringTheMean(Spread r2) {
    String target = name(evaluationSet.target().name());
    boolean isOnlyWorst = r2.median() > 0;
    return "no better than always predicting the mean%s: R² of %s is %s%s"
        .formatted(
            target.isEmpty() ? "" : " of" + target,
            affectedLearners(isOnlyWorst),
            fixed(isOnlyWorst ? r2.min() : r2.median(), 3),
            fewSamples());
  }

  private String affectedLearners(boolean isOnlyWorst) {
    return run.learners() == 1
        ? "the learner"
        : isOnlyWorst ? "the worst learner" : "the median learner";
  }

  private static String name(String column) {
    return column.isEmpty() ? "" : " '" + TextCell.cut(column, NAME_COLUMNS_MAX) + "'";
  }

  private String fewSamples() {
    String samples = NumberFormats.counted(evaluationSet.size(), "test sample");
    return evaluationSet.size() >= FEW_SAMPLES ? "" : " (unreliable: only " + samples + ")";
  }

  /**
   * Diagnoses a model that is no better than the trivial predictor. Each cause, in order, excludes
   * the later ones.
   *
   * @param isOnlyWorst whether the median learner does beat the trivial predictor
   */
  private Problem useless(String what, boolean isOnlyWorst) {
    Optional<String> lostModel = lateRestartWithoutModel();
    long updates = summary.run().updatesPerLearner();
    String tooFew = count(updates) + " updates per learner were too few";
    String lower = "lower --lr";
    // Learners that all lie near the trivial score fall on either side of it by chance.
    boolean doModelsDiffer = isOnlyWorst && hasMedianLearnt();
    boolean isLearnable = doModelsDiffer || isPooledBetter();
    boolean isPrivate = run.privacy().isEnabled();
    Optional<String> collapse = doModelsDiffer ? Optional.empty() : collapse();
    return new Diagnosis(what)
        .when(
            lostModel.isPresent(),
            lostModel.orElse(""),
            "another run, with checkpoint.dir on a shared file system")
        .when(
            summary.run().isInterrupted(),
            "the run was stopped after " + count(updates) + " updates per learner",
            "let the run finish")
        .when(
            hasSeveralModels()
                && summary.gossip() == null
                && (isLearnable || (!run.data().isIid() && !hasPooledBaseline())),
            "gossip is off, so each learner trains only on its own partition",
            "set --gossip-rate above 0, or omit it for an automatic rate")
        .when(updates < FEW_UPDATES, tooFew, longerRun())
        .when(isAttacked(), ProblemDetector::attack)
        .when(!doModelsDiffer && isOverfitted() && !isMixingToBlame(), this::overfitting)
        // A randomly initialised model is itself worse than the trivial predictor.
        .when(
            hasLossRisen() && hasNotMoved(),
            rate() + " is too low: the validation loss has not changed",
            "a higher --lr")
        .when(
            !isStillLearning() && isGuessedByAll() && !isPrivate,
            "%s, since the centralised and local-only baselines fail too; or %s is far too high"
                .formatted(cannotPredict(), rate()),
            "check the target column and the features, try another --model, or " + lower)
        // Models that drift apart show the same symptoms as a learning rate that is too high.
        .when(hasMixedLittle() && (isPooledBetter() || !hasPooledBaseline()), this::tooLittleMixing)
        .when(
            bestUpdates().equals(Optional.of(0L)),
            "training never beat the initial model: %s is too high, or %s"
                .formatted(rate(), cannotPredict()),
            lower + CHECK_TARGET)
        .when(
            hasLossRisen() && hasImprovedOnWarmStart(),
            "the model of --from is far from these data, and training has not yet made up for it",
            longerRun() + ", or a run without --from")
        .when(
            hasLossRisen(),
            "%s%s made the loss worse than that of an untrained model"
                .formatted(rate(), run.from().isEmpty() ? "" : " or the model of --from"),
            smallerSteps())
        // The loss of a collapsed model still falls as the learning rate decays, so this comes
        // first.
        .when(
            collapse.isPresent(),
            rate() + " made the model collapse: " + collapse.orElse(""),
            smallerSteps())
        .when(isStillLearning(), tooFew, longerRun())
        .when(
            isPrivate && !doModelsDiffer,
            "the noise of DP-SGD hides the signal, or " + cannotPredict(),
            "more rows or a higher privacy.epsilon" + CHECK_TARGET)
        .when(isLearnable && gossips(), this::tooLittleMixing)
        .when(
            isLearnable,
            "%s can learn these data, so the run was too short or %s is unsuitable"
                .formatted(run.model(), rate()),
            longerRun() + ", or another --lr")
        .otherwise(
            cannotPredict() + ", or " + rate() + " is unsuitable",
            "another --lr or --model" + CHECK_TARGET);
  }

  private boolean isMixingToBlame() {
    return hasMixedLittle() && isPooledBetter();
  }

  /** Returns whether the median learner clearly beats the trivial predictor, if it does at all. */
  private boolean hasMedianLearnt() {
    if (summary.weighted() != null) {
      return true; // Only an outlying loss singles out a learner of such a run.
    }
    return summary.accuracy() == null
        ? summary.r2().median() > CLEARLY
        : summary.accuracy().spread().median() > summary.classes().largestShare() + CLEARLY;
  }

  private boolean hasImprovedOnWarmStart() {
    return !run.from().isEmpty()
        && isStillLearning()
        && scored.stream().allMatch(row -> row.loss().median() <= scored.get(0).loss().median());
  }

  /** Advises raising the limit that ended the run. */
  private String longerRun() {
    return switch (String.valueOf(summary.run().exit())) {
      case "seconds" -> "more --seconds";
      case "patience" -> "more --patience";
      default -> "more --updates";
    };
  }

  /** Names a learner that restarted from a fresh model in the second half of its updates. */
  private Optional<String> lateRestartWithoutModel() {
    return Stream.ofNullable(summary.returns())
        .flatMap(returns -> returns.learners().stream())
        .filter(back -> back.origin().equals("fresh"))
        .filter(back -> 2 * back.updatesAfter() > summary.run().updatesPerLearner())
        .findFirst()
        .map(back ->
            "learner %s lost its model on node %s after %s updates, and restarted untrained"
                .formatted(back.learner(), back.from(), count(back.updatesAfter())));
  }

  private Problem tooLittleMixing(String what) {
    ControlSummary control = summary.gossip() == null ? null : summary.gossip().control();
    String cause = "too little gossip " + purposeOfGossip();
    String remedy = longerRun() + ", or " + moreGossip();
    if (control != null && control.lackedCores()) {
      cause = "busy cores allowed " + cause;
      remedy = "fewer other processes or --lanes on the nodes' machines, or " + longerRun();
    } else if (control != null && control.lackedPeers()) {
      cause = "the loss of a node left " + cause;
      remedy = "another run, or " + longerRun();
    } else if (control != null && control.leftStalenessToLink()) {
      cause = "the link between machines carried " + cause;
      remedy = longerRun() + ", or fresher models with --max-staleness";
    }
    if (hasMixedLittle()) {
      cause += ": the staleness was " + fixed(summary.staleness().steps(), 0) + " SGD steps";
      // Only the centralised baseline shows that the other settings can work.
      remedy +=
          hasPooledBaseline()
              ? ""
              : "; if one learner with all the data fails too, check the other settings";
    }
    return new Problem(what, cause, remedy);
  }

  private String purposeOfGossip() {
    if (run.data().isIid()) {
      return "for the learners to share one model";
    }
    return run.data().placement().isLocal()
        ? "for the nodes' own data, which may be non-IID"
        : "for strongly non-IID partitions";
  }

  private String moreGossip() {
    if (run.gossip().isByUpdates()) {
      return "an algorithm or a topology that mixes faster";
    }
    return "more gossip with "
        + (run.gossip().isFixedRate() ? "a higher --gossip-rate" : "a lower --staleness-target");
  }

  private boolean hasMixedLittle() {
    return gossips()
        && !run.data().isIid()
        && summary.staleness() != null
        && summary.staleness().steps() != null
        && summary.staleness().steps() >= STALE_STEPS;
  }

  private boolean hasPooledBaseline() {
    return summary.bounds() != null && summary.bounds().centralised() != null;
  }

  /** Returns whether the centralised baseline was computed and beats the trivial predictor. */
  private boolean isPooledBetter() {
    return hasPooledBaseline() && hasLearnt(summary.bounds().centralised());
  }

  /** Returns whether both baselines were computed and neither beats the trivial predictor. */
  private boolean isGuessedByAll() {
    BaselineSummary bounds = summary.bounds();
    return bounds != null
        && summary.weighted() == null
        && bounds.centralised() != null
        && bounds.isolated() != null
        && !hasLearnt(bounds.centralised())
        && !hasLearnt(bounds.isolated().median());
  }

  /** Returns whether a baseline's test score clearly beats the trivial predictor. */
  private boolean hasLearnt(double bound) {
    return summary.bounds().areAccuracies(summary.accuracy())
        ? summary.classes() != null && bound > summary.classes().largestShare() + CLEARLY
        : evaluationSet.r2(bound) > CLEARLY;
  }

  private boolean hasLossRisen() {
    WeightedScore weighted = summary.weighted();
    if (weighted != null && weighted.loss() != null && weighted.lossOfConstant() != null) {
      return weighted.loss()
          > RISEN_LOSS_FACTOR * Math.max(weighted.lossOfConstant(), evaluationSet.lossOfNothing());
    }
    return summary.loss() != null
        && summary.loss().median() > RISEN_LOSS_FACTOR * evaluationSet.lossOfNothing();
  }

  /** Returns whether all learners had the same loss in all of at least two evaluations. */
  private boolean hasNotMoved() {
    double least = scored.stream().mapToDouble(row -> row.loss().min()).min().orElse(0);
    return scored.size() >= 2
        && !isConstantClassifier()
        && scored.stream().allMatch(row -> row.loss().max() < (1 + UNCHANGED) * least);
  }

  /**
   * Returns the evidence that the model lost what it had learnt, or that it became constant after a
   * loss spike, as a network with dead ReLU units does; empty if there is none.
   */
  private Optional<String> collapse() {
    if (scored.isEmpty()) {
      return Optional.empty();
    }
    double last = scored.getLast().loss().median();
    double best =
        scored.stream()
            .filter(this::isFarBetterThanTrivial)
            .mapToDouble(row -> row.loss().median())
            .min()
            .orElse(last);
    if (bestUpdates().isEmpty() && best < (1 - FAR_BETTER) * last) {
      return Optional.of(
          "the validation loss was down to %s, and ended at %s"
              .formatted(precise(best), precise(last)));
    }
    double peak = scored.stream().mapToDouble(row -> row.loss().max()).max().orElseThrow();
    return isConstantClassifier() && peak > RISEN_LOSS_FACTOR * evaluationSet.lossOfNothing()
        ? Optional.of(
            "the validation loss rose to %s, and the prediction is now constant"
                .formatted(precise(peak)))
        : Optional.empty();
  }

  private boolean isFarBetterThanTrivial(MetricsRow row) {
    return evaluationSet.target().isNumber()
        ? evaluationSet.r2(row.loss().median()) > FAR_BETTER
        : row.accuracy() != null
            && row.accuracy().median() > summary.classes().largestShare() + FAR_BETTER;
  }

  /** Returns whether the median learner predicts only one class, and cannot rank the samples. */
  private boolean isConstantClassifier() {
    ClassifierMetrics metrics = summary.metrics();
    return metrics != null
        && metrics.rocAuc() != null
        && Math.abs(metrics.rocAuc() - 0.5) < TIED_AUC
        && summary.classes().rows().stream().filter(row -> row.precision() != null).count() == 1;
  }

  /** Compares the median validation loss halfway through the run with that at its end. */
  private boolean isStillLearning() {
    if (scored.size() < 2) {
      return false;
    }
    MetricsRow last = scored.getLast();
    if (bestUpdates().filter(best -> best < last.updatesMean() / 2).isPresent()) {
      return false; // The loss was lower still before the second half.
    }
    List<MetricsRow> earlier = scored.subList(0, scored.size() - 1);
    MetricsRow before =
        earlier.stream()
            .filter(row -> row.updatesMean() >= last.updatesMean() / 2)
            .findFirst()
            .orElse(earlier.getLast());
    return last.loss().median() < (1 - STILL_FALLING) * before.loss().median();
  }

  /** Returns the updates of the saved model if it is the best validated one, and not the last. */
  private Optional<Long> bestUpdates() {
    return Optional.ofNullable(summary.validation()).map(ValidationSummary::bestUpdates);
  }

  private String smallerSteps() {
    boolean isScaled =
        isTabular()
            || (run.data().here().isTable() && !run.data().source().option("scale").equals("none"));
    return "lower --lr" + (isScaled ? "" : ", and scale the features to about [-1, 1]");
  }

  private boolean isTabular() {
    return ModelTraits.of(run.model()).embedsColumns();
  }

  /** Names the initial learning rate that the run used, which DP-SGD may have limited. */
  private String rate() {
    if (run.steps().optimizer().rule() == OptimizerSettings.Rule.TORCH_WITH_OWN_RATE) {
      return "the learning rate of the model's optimizer";
    }
    double rate = summary.privacy() == null ? run.steps().stepSize() : summary.privacy().stepSize();
    return "the learning rate " + precise(rate);
  }
}
