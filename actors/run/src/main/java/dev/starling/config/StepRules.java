package dev.starling.config;

import static dev.starling.keys.Keys.ALGORITHM;
import static dev.starling.keys.Keys.BATCH;
import static dev.starling.keys.Keys.DP_EPSILON;
import static dev.starling.keys.Keys.FROM;
import static dev.starling.keys.Keys.MODEL;
import static dev.starling.keys.Keys.MOMENTUM;
import static dev.starling.keys.Keys.OPTIMIZER;
import static dev.starling.keys.Keys.PLACEMENT;
import static dev.starling.keys.Keys.SCHEDULE;
import static dev.starling.keys.Keys.SOURCE;
import static dev.starling.keys.Keys.SPLIT;
import static dev.starling.keys.Keys.STEP_SIZE;
import static dev.starling.keys.Keys.UPDATES;
import static dev.starling.keys.Keys.WARMUP;
import static dev.starling.keys.Keys.WEIGHT_DECAY;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.registry.AlgorithmSpec.Capability;
import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.model.ModelTraits;
import dev.starling.model.TorchSpec;
import dev.starling.run.LearningRates;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The rules for the optimizer and its hyperparameters, which follow from the data, the model and
 * the algorithm. Adam copes with features of any scale, but unlike SGD it misses the common optimum
 * on non-IID data. On sparse data it moves the weight of a rare feature as far as that of a
 * frequent one, and so fits the noise.
 */
final class StepRules {
  /** The optimizer that a PyTorch model names. */
  static final String TORCH = "torch";

  static final List<Rule<?>> RULES =
      List.of(
          Rule.of(OPTIMIZER, StepRules::optimizer)
              .reads(SOURCE, SPLIT, PLACEMENT, MODEL)
              .reads(FROM, ALGORITHM, MOMENTUM, DP_EPSILON)
              .reads(LinearSiteRules.KEYS),
          Rule.of(STEP_SIZE, StepRules::learningRate)
              .reads(SOURCE, MODEL, FROM, ALGORITHM)
              .reads(OPTIMIZER, MOMENTUM, BATCH, DP_EPSILON)
              .reads(LinearSiteRules.KEYS),
          Rule.of(WARMUP, StepRules::warmup).reads(UPDATES, SCHEDULE),
          Rule.of(MOMENTUM, StepRules::momentum).reads(SPLIT, PLACEMENT, ALGORITHM, OPTIMIZER),
          Rule.of(WEIGHT_DECAY, StepRules::weightDecay)
              .reads(SOURCE, SPLIT, PLACEMENT, MODEL)
              .reads(FROM, ALGORITHM, OPTIMIZER, DP_EPSILON)
              .reads(LinearSiteRules.KEYS));

  private static final double TABULAR_RATE = 0.006;
  private static final double TABULAR_DECAY = 0.1;
  private static final double MIN_ADAM_DECAY = 0.1;
  private static final double FULL_FLOOR_ROWS = 50_000;
  private static final double MAX_ADAM_DECAY = 10;
  private static final double MAX_SGD_DECAY = 0.1;

  /** A target of which a linear model leaves this share or more gets the full decay. */
  private static final double FULL_DECAY_RESIDUAL_SHARE = 0.1;

  /** The C of scikit-learn's {@code LogisticRegression}, for sparse rows of norm 1. */
  private static final double INVERSE_REGULARIZATION = 10;

  private static final int FULL_SPARSE_BATCH = 32;

  private StepRules() {}

  /** Returns the training rows of a new linear model on sparse data; empty for any other run. */
  static Optional<DataPreview.Sparse> sparse(Inputs in) {
    return traits(in) == ModelTraits.LINEAR && isFittedToData(in)
        ? in.data().sparse()
        : Optional.empty();
  }

  /** Rounds to two significant digits. */
  static double rounded(double value) {
    return new BigDecimal(value, new MathContext(2)).doubleValue();
  }

  private static Choice<String> optimizer(Inputs in) {
    if (TorchSpec.namesOptimizer(in.get(MODEL))) {
      return Choice.of(TORCH, "the model names its optimizer");
    }
    Choice<String> usual;
    if (in.get(DP_EPSILON) > 0) {
      usual = Choice.of("sgd", "the default of DP-SGD");
    } else if (in.algorithm().has(Capability.MOMENTUM_BY_DEFAULT)) {
      return Choice.of("momentum", in.algorithm().name() + " is defined with momentum");
    } else if (traits(in).embedsColumns()) {
      return Choice.of("adam", "the optimizer of tabular");
    } else {
      usual = optimizerByData(in);
    }
    // The names sgd and momentum stand for one rule, without and with momentum. Adam takes it as
    // β₁.
    String selected =
        in.stated(MOMENTUM).map(beta -> beta > 0 ? "momentum" : "sgd").orElse(usual.value());
    return usual.value().equals("adam") || usual.value().equals(selected)
        ? usual
        : Choice.of(selected, "selected by %s in place of %s".formatted(MOMENTUM, usual.value()))
            .announced();
  }

  private static Choice<String> optimizerByData(Inputs in) {
    if (LinearSiteRules.applies(in)) {
      return LinearSiteRules.optimizer();
    }
    if (sparse(in).isPresent()) {
      return Choice.of(
          "momentum", "a linear model on sparse data, whose rare features adam overfits");
    }
    if (!in.data().isTable()) {
      return Choice.of("sgd", "the data are not a table");
    }
    return isIid(in)
        ? Choice.of("adam", "a table with IID partitions")
        : Choice.of("sgd", "a table whose partitions may be non-IID");
  }

  private static Choice<Double> learningRate(Inputs in) {
    String model = in.get(MODEL);
    String optimizer = in.get(OPTIMIZER);
    if (optimizer.equals(TORCH)) {
      return Choice.of(1.0, "a factor on the optimizer's own learning rates").keptAuto();
    }
    if (PrivacyRules.choosesSteps(in)) {
      return Choice.of(PrivacyRules.defaultRate(model), "the default of DP-SGD for " + model);
    }
    if (optimizer.equals("adam") && traits(in).embedsColumns()) {
      return Choice.of(TABULAR_RATE, "the rate of tabular");
    }
    if (LinearSiteRules.choosesSteps(in)) {
      return LinearSiteRules.learningRate(in);
    }
    if (!optimizer.equals("adam") && sparse(in).isPresent()) {
      return sparseLearningRate(in, sparse(in).get().squaredNorm());
    }
    boolean isTable = in.data().isTable();
    if (!isTable
        && optimizer.equals("momentum")
        && in.algorithm().has(Capability.MOMENTUM_BY_DEFAULT)) {
      return Choice.of(
          LearningRates.plainDefault(OptimizerSettings.Rule.SGD, false),
          "the rate of the SGD variants with which " + in.algorithm().name() + " is compared");
    }
    double rate =
        LearningRates.plainDefault(
            OptimizerSettings.Rule.valueOf(optimizer.toUpperCase(Locale.ROOT)), isTable);
    boolean isNewImageClassifier =
        (model.equals("softmax") || traits(in) == ModelTraits.MLP)
            && !isTable
            && !in.get(SOURCE).startsWith("synthetic")
            && in.is(FROM, "");
    return isNewImageClassifier && isAnchored(in) && in.get(MOMENTUM) == 0
        ? Choice.of(
            2 * rate,
            "twice the rate of "
                + optimizer
                + ", for anchored-gossip with softmax or mlp on images")
        : Choice.of(rate, "the rate of " + optimizer + (isTable ? " for a table" : ""));
  }

  /**
   * With the intercept, the curvature λ of the logistic loss is at most (‖x‖² + 1)/4, and momentum
   * 0.9 is stable for rates below 3.8/λ. Softmax has up to twice that curvature. The squared loss
   * has four times as much and, having no bounded gradient, needs a wider margin. Smaller batches
   * have noisier gradients, and the delayed steps of anchored gossip oscillate at the full rate.
   */
  private static Choice<Double> sparseLearningRate(Inputs in, double squaredNorm) {
    double factor =
        switch (in.get(MODEL)) {
          case "logistic" -> 15;
          case "softmax" -> 7.5;
          default -> 0.5;
        };
    double rate = factor / (squaredNorm + 1) / (isAnchored(in) ? 3 : 1);
    int batch = Math.min(in.get(BATCH), FULL_SPARSE_BATCH);
    return Choice.of(
        rounded(rate * batch / FULL_SPARSE_BATCH),
        "from the mean squared norm "
            + rounded(squaredNorm)
            + " of the sparse rows"
            + (batch < FULL_SPARSE_BATCH ? ", lowered for small batches" : ""));
  }

  /**
   * A cosine has fallen by only 2 % after a tenth of the run, so the rate comes close to its peak.
   */
  private static Choice<Integer> warmup(Inputs in) {
    long updates = in.get(UPDATES);
    return in.is(SCHEDULE, "warmup-cosine")
            && updates > 0
            && updates / 10 < StepSchedule.COSINE_WARMUP_UPDATES
        ? Choice.of((int) Math.max(1, updates / 10), "a tenth of the run")
        : Choice.of(StepSchedule.COSINE_WARMUP_UPDATES, "the default");
  }

  private static Choice<Double> momentum(Inputs in) {
    if (in.is(OPTIMIZER, TORCH)) {
      return Choice.of(0.0, "the optimizer has its own");
    }
    if (isAnchoredAdamOnNonIidData(in)) {
      return Choice.of(
          0.0,
          "on non-IID partitions it would carry a learner's own classes along, and the anchor already smooths");
    }
    return Choice.of(in.is(OPTIMIZER, "sgd") ? 0 : 0.9, "the default of " + in.get(OPTIMIZER));
  }

  private static Choice<Double> weightDecay(Inputs in) {
    String model = in.get(MODEL);
    boolean isAdam = in.is(OPTIMIZER, "adam");
    boolean isNetwork = traits(in) == ModelTraits.MLP;
    if (in.get(DP_EPSILON) > 0) {
      return Choice.of(0.0, "no default of DP-SGD may depend on the rows");
    }
    if (in.is(OPTIMIZER, TORCH)) {
      return Choice.of(0.0, "the optimizer has its own");
    }
    if (model.startsWith("dl4j:")) {
      return Choice.of(0.0, "a DL4J network declares its own regularization");
    }
    if (isAdam && traits(in).embedsColumns()) {
      return Choice.of(TABULAR_DECAY, "the decay of tabular");
    }
    long siteRows = in.sites().map(SiteConfig.Survey::rows).orElse(0L);
    if (siteRows > 0 && !isAdam) {
      return Choice.of(
          sgdDecay(isNetwork, siteRows), "for " + siteRows + " training rows at all sites");
    }
    if (LinearSiteRules.choosesSteps(in)) {
      return Choice.of(0.0, "no site states its number of rows");
    }
    // With local data, the source is only the held-out set and does not give the number of rows.
    if (in.is(PLACEMENT, "shared")
        && (isNetwork || traits(in) == ModelTraits.LINEAR)
        && isFittedToData(in)) {
      Optional<Choice<Double>> fitted =
          sparse(in)
              .filter(rows -> !isAdam)
              .map(StepRules::sparseDecay)
              .or(() -> in.data().table().map(table -> tableDecay(table, isAdam, isNetwork)));
      if (fitted.isPresent()) {
        return fitted.get();
      }
    }
    return isAnchoredAdamOnNonIidData(in)
        ? Choice.of(0.01, "the default of adam for anchored-gossip on non-IID partitions")
        : Choice.of(isAdam ? MIN_ADAM_DECAY : 0, "the default of " + in.get(OPTIMIZER));
  }

  private static Choice<Double> sparseDecay(DataPreview.Sparse rows) {
    return Choice.of(
        rounded(rows.squaredNorm() / (INVERSE_REGULARIZATION * rows.samples())),
        "from the number (" + rows.samples() + ") and the norm of the sparse training rows");
  }

  /**
   * Returns a decay that falls as 1/n, as the weight of a fixed prior does. AdamW's decoupled decay
   * d bounds each weight by 1/d, so it must also grow with the number of features. As in ridge
   * regression, the decay is in proportion to the noise of a nearly linear target. The factors were
   * chosen on small UCI tables.
   */
  private static Choice<Double> tableDecay(
      DataPreview.Table table, boolean isAdam, boolean isNetwork) {
    double minOfAdam = minAdamDecay(table);
    double ofAdam =
        (isNetwork ? 20.0 * table.features() + 50 : 3.0 * table.features()) / table.samples();
    double decay =
        isAdam
            ? Math.max(minOfAdam, Math.min(MAX_ADAM_DECAY, ofAdam))
            : sgdDecay(isNetwork, table.samples());
    double noise = Math.min(1, table.residualShare() / FULL_DECAY_RESIDUAL_SHARE);
    // A network's spare units need some decay even without noise.
    return Choice.of(
        rounded(Math.max(isAdam && isNetwork ? minOfAdam : 0, decay * noise)),
        "for %s independent training rows with %s features%s"
            .formatted(
                table.samples(), table.features(), noise < 1 ? " and a nearly linear target" : ""));
  }

  /** Returns the floor of AdamW's decay, which fades out where a table is too large to overfit. */
  private static double minAdamDecay(DataPreview.Table table) {
    double share = Math.min(1, FULL_FLOOR_ROWS / table.samples());
    return MIN_ADAM_DECAY * share * share;
  }

  private static double sgdDecay(boolean isNetwork, long samples) {
    return Math.min(MAX_SGD_DECAY, (isNetwork ? 6.0 : 1.0) / samples);
  }

  /** Returns whether the defaults may follow the rows, which a run among sites never reads. */
  private static boolean isFittedToData(Inputs in) {
    return in.sites().isEmpty() && in.is(FROM, "");
  }

  private static boolean isAnchoredAdamOnNonIidData(Inputs in) {
    return in.is(OPTIMIZER, "adam") && isAnchored(in) && !isIid(in);
  }

  private static ModelTraits traits(Inputs in) {
    return ModelTraits.of(in.get(MODEL));
  }

  private static boolean isAnchored(Inputs in) {
    return in.algorithm().name().equals(AlgorithmSettings.ANCHORED_GOSSIP);
  }

  private static boolean isIid(Inputs in) {
    return RunRules.isIid(in.get(SPLIT), in.get(PLACEMENT));
  }
}
