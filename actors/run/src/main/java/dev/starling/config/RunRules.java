package dev.starling.config;

import static dev.starling.keys.Keys.ALGORITHM;
import static dev.starling.keys.Keys.BATCH;
import static dev.starling.keys.Keys.CAPACITY;
import static dev.starling.keys.Keys.CLOCK;
import static dev.starling.keys.Keys.DP_DELTA;
import static dev.starling.keys.Keys.DP_EPSILON;
import static dev.starling.keys.Keys.EPOCHS;
import static dev.starling.keys.Keys.EVALUATION;
import static dev.starling.keys.Keys.FROM;
import static dev.starling.keys.Keys.LEARNERS;
import static dev.starling.keys.Keys.MEAN_UPDATES;
import static dev.starling.keys.Keys.MIXING;
import static dev.starling.keys.Keys.MODEL;
import static dev.starling.keys.Keys.OPTIMIZER;
import static dev.starling.keys.Keys.PLACEMENT;
import static dev.starling.keys.Keys.PROTOCOL;
import static dev.starling.keys.Keys.SCHEDULE;
import static dev.starling.keys.Keys.SCHEMA;
import static dev.starling.keys.Keys.SOURCE;
import static dev.starling.keys.Keys.SPLIT;
import static dev.starling.keys.Keys.STAGES;
import static dev.starling.keys.Keys.TAU;
import static dev.starling.keys.Keys.UPDATES;
import static dev.starling.keys.Keys.UPDATE_RATE;
import static dev.starling.keys.Keys.WEIGHT;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import dev.starling.keys.Key;
import dev.starling.model.ModelTraits;
import dev.starling.model.TorchSpec;
import dev.starling.python.PythonCode;
import java.util.List;
import java.util.Optional;

/**
 * The rules for the shape of a run. A user's table gets defaults for a good model: a few learners
 * and IID partitions. Other data sets get defaults for studying gossip: many learners and label
 * skew.
 */
final class RunRules {
  /** The keys that anchored gossip accepts only with their defaults. */
  static final List<Key<?>> PLAIN_GOSSIP_KEYS = List.of(PROTOCOL, MIXING, WEIGHT);

  static final List<Rule<?>> RULES =
      List.of(
          LearnerRules.RULE,
          LengthRules.RULE,
          ValidationRules.SCHEDULE_RULE,
          ValidationRules.KEEP_BEST_RULE,
          StageLayersRule.RULE,
          WeightingRule.RULE,
          Rule.of(SPLIT, RunRules::split).reads(SOURCE, PLACEMENT, STAGES),
          // The template of `starling config` states the default model.
          Rule.of(MODEL, RunRules::model)
              .reads(SOURCE, FROM, SCHEMA, DP_EPSILON)
              .alsoFor(MODEL.defaultText()),
          // The option --seconds sets no limit of updates, which DP-SGD needs.
          Rule.of(UPDATES, RunRules::updates)
              .reads(DP_EPSILON, DP_DELTA, TAU, ALGORITHM, CLOCK, CAPACITY, STAGES, MEAN_UPDATES)
              .reads(SCHEDULE, EPOCHS)
              .reads(LinearSiteRules.KEYS)
              .alsoFor("0"),
          Rule.of(BATCH, RunRules::batch).reads(MODEL, OPTIMIZER).reads(PrimalRules.KEYS),
          Rule.of(CLOCK, RunRules::clock),
          Rule.of(EVALUATION, RunRules::evaluation),
          Rule.of(UPDATE_RATE, RunRules::updateRate).reads(CLOCK, DP_EPSILON),
          Rule.of(ALGORITHM, RunRules::algorithm)
              .reads(SOURCE, MODEL, FROM)
              .reads(LEARNERS)
              .reads(PrimalRules.KEYS));

  private static final int TABULAR_BATCH = 256;
  private static final long SITE_UPDATES = 1000;
  private static final int SITE_EPOCHS = 10;
  private static final int MIN_SITE_BATCH = 32;
  private static final int MAX_SITE_BATCH = 1024;
  private static final double EVALUATION_SECONDS = 0.25;

  private RunRules() {}

  /** Returns whether the partitions are IID, though possibly of different sizes. */
  static boolean isIid(String split, String placement) {
    return placement.equals("shared") && (split.equals("iid") || split.startsWith("quantity"));
  }

  private static Choice<String> split(Inputs in) {
    if (in.is(PLACEMENT, "shared") && in.data().hasFilesPerClient()) {
      return Choice.of("sites", "the source has a table per client");
    }
    if (in.data().isDataset()) {
      return Choice.of("iid", "the data come from Python");
    }
    if (in.data().isTable() || in.get(STAGES) > 1) {
      return Choice.of(
          "iid", in.data().isTable() ? "the data are a table" : "the run has pipeline stages");
    }
    return Choice.of("dirichlet:0.1", "strong label skew, since the data are not a table");
  }

  private static Choice<String> model(Inputs in) {
    if (in.stated(MODEL).filter(PythonCode::isNamedBy).isPresent()) {
      // The user's code takes the place of any that the saved model names.
      return null;
    }
    Optional<String> saved = in.data().savedModel(in.get(FROM));
    if (saved.isPresent()) {
      return Choice.of(saved.get(), "the model that run.from names");
    }
    if (in.get(DP_EPSILON) == 0 || in.is(SCHEMA, "") || in.stated(MODEL).isPresent()) {
      return null;
    }
    return Choice.of(
        SiteConfig.modelFor(in.data().schemaTarget()),
        "a linear model, since every parameter takes the noise of DP-SGD");
  }

  private static Choice<Long> updates(Inputs in) {
    if (in.get(DP_EPSILON) > 0) {
      return PrivacyRules.updates(in);
    }
    if (in.stated(UPDATES).isPresent()) {
      return null;
    }
    if (LinearSiteRules.applies(in)) {
      return LinearSiteRules.updates(in, SITE_UPDATES);
    }
    if (in.isPacedAmongSites()) {
      return Choice.of(SITE_UPDATES, "the default among sites");
    }
    String missing = missingForUnequalSpeeds(in);
    long limit = ValidationRules.updateLimit(in);
    return missing.isEmpty()
        ? Choice.of(limit, "the mean over the learners, so slower ones make fewer").keptAuto()
        : Choice.of(limit, "for each learner, since a shared limit needs " + missing);
  }

  /** Returns what learners would need to run at their own speeds; empty if they lack nothing. */
  static String missingForUnequalSpeeds(Inputs in) {
    if (in.get(DP_EPSILON) > 0 || in.isPacedAmongSites() || in.get(STAGES) > 1) {
      return "a run without DP-SGD, sites or pipeline stages";
    }
    if (!in.algorithm().name().equals(AlgorithmSettings.ANCHORED_GOSSIP)
        && !PrimalRules.isChosen(in)) {
      return "the algorithm anchored-gossip or primal-gossip";
    }
    if (!in.is(CLOCK, "natural")) {
      return "clock.kind = natural";
    }
    // At a fixed gossip rate, a learner may hear of the others' updates arbitrarily late.
    return in.is(CAPACITY, "law") ? "" : "gossip.capacity = law";
  }

  private static Choice<Integer> batch(Inputs in) {
    if (in.get(DP_EPSILON) > 0) {
      return null;
    }
    if (ModelTraits.of(in.get(MODEL)).embedsColumns()) {
      return Choice.of(TABULAR_BATCH, "the batch size of tabular");
    }
    if (in.sites().isEmpty()) {
      return LengthRules.batch(in);
    }
    SiteConfig.Survey survey = in.sites().get();
    long batch = SITE_EPOCHS * survey.rows() / survey.sites() / SITE_UPDATES;
    return Choice.of(
        (int) Math.max(MIN_SITE_BATCH, Math.min(MAX_SITE_BATCH, batch)),
        "ten epochs in 1,000 updates at a site of average size, from 32 to 1,024");
  }

  private static Choice<Double> evaluation(Inputs in) {
    return in.sites().isPresent()
        ? Choice.of(EVALUATION_SECONDS, "all sites evaluate at the same interval")
        : Choice.of(EVALUATION_SECONDS, "longer where it would take over a twentieth of a lane")
            .keptAuto();
  }

  private static Choice<String> clock(Inputs in) {
    return !in.isPacedAmongSites()
        ? null
        : Choice.of("paced", "the links between sites serve other work too");
  }

  private static Choice<Double> updateRate(Inputs in) {
    if (in.sites().isEmpty() || in.is(CLOCK, "natural")) {
      return null;
    }
    return in.get(DP_EPSILON) > 0
        ? Choice.of(25.0, "the few steps of DP-SGD should outlast the delays between sites")
        : Choice.of(100.0, "the default among sites");
  }

  private static Choice<String> algorithm(Inputs in) {
    String plain = AlgorithmSettings.GOSSIP.name();
    if (in.isPacedAmongSites()) {
      return Choice.of(plain, "approaches the pooled optimum although the sites' rows differ");
    }
    for (Key<?> key : List.of(STAGES, CAPACITY, PROTOCOL, MIXING, WEIGHT)) {
      if (!in.isDefault(key) && !(key.equals(CAPACITY) && in.is(CAPACITY, "fixed"))) {
        String reason = "selected by " + key + ", whose value anchored-gossip does not support";
        return Choice.of(plain, reason).announced();
      }
    }
    if (in.is(LEARNERS, 1) && !in.statesSettingOf(AlgorithmSettings.PRIMAL_GOSSIP)) {
      return Choice.of(
              plain, "selected by run.learners: a single learner has no peers to average with")
          .announced();
    }
    if (in.is(SPLIT, "iid")
        && TorchSpec.namesOptimizer(in.get(MODEL))
        && !in.statesSettingOf(AlgorithmSettings.PRIMAL_GOSSIP)
        && !in.statesSettingOf(AlgorithmSettings.ANCHORED_GOSSIP)) {
      // A recipe for one loop suits neither a trailing average nor pushes. A push gives each step a
      // random weight in the mean model, which costs a language model much perplexity.
      return Choice.of("exchange", "keeps the mean of the steps of the model's own optimizer");
    }
    if (PrimalRules.applies(in)) {
      return Choice.of(
          AlgorithmSettings.PRIMAL_GOSSIP,
          "the default for IID partitions of 10,000 training rows or more");
    }
    return StepRules.sparse(in).isPresent()
        ? Choice.of(
            plain, "the long steps of a linear model on sparse data oscillate with an anchor")
        : Choice.of(AlgorithmSettings.ANCHORED_GOSSIP, "the default algorithm");
  }
}
