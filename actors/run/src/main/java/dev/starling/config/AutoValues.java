package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.algorithm.registry.AlgorithmSpec.Capability;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.source.DataSources;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.learning.settings.OptimizerSettings.Rule;
import dev.starling.run.LearningRates;

/**
 * Resolves {@code auto} values from the other keys, and from the size of a small table or the
 * number of sites. The run directory stores the resolved values, so a run can be reopened even
 * after the defaults change.
 *
 * <p>A user's table gets defaults for a good model: a few learners, IID partitions, and Adam, which
 * copes with features of any scale. Other data sets get defaults for studying gossip: many
 * learners, label skew, and SGD, which unlike Adam reaches the common optimum on non-IID data.
 * Tables with non-IID partitions therefore use SGD too. A learning rate or momentum given without
 * an optimizer selects SGD with that momentum. Linear models on sparse data get {@link
 * SparseDefaults}.
 */
final class AutoValues {
  static final String ORIGIN = "decided by other keys";

  /**
   * Up to this many learners, a third of the others is a single learner, whose known version is
   * often stale by chance. The default staleness bound would then slow equally fast learners by a
   * fifth or more.
   */
  private static final int FEW_LEARNERS = 4;

  /** Sum of the staleness bounds in such a small run, equal to that of 16 learners. */
  private static final int LEADS_OF_FEW = 32;

  /** Shorter runs end before the anchor has averaged out the noise of longer steps. */
  private static final int SHORT_RUN_UPDATES = 100;

  private static final String LEAD = "clock.lead";
  private static final String SOURCE = "data.source";
  private static final String LEARNERS = "run.learners";
  private static final String SPLIT = "data.split";
  private static final String OPTIMIZER = "steps.optimizer";
  private static final String SIZE = "steps.size";
  private static final String MOMENTUM = "steps.momentum";
  private static final String DECAY = "steps.weight-decay";

  private final Settings settings;
  private final AlgorithmSpec algorithm;
  private final boolean isTable;
  private final boolean isLocal;
  private final DataPreview preview;
  private Config config;

  private AutoValues(Settings settings, AlgorithmKeys algorithm, DataPreview preview) {
    this.algorithm = algorithm.spec();
    this.settings = settings;
    config = algorithm.resolve(settings.config());
    isTable = settings.checked(SOURCE, () -> DataSources.isTable(settings.text(SOURCE)));
    isLocal = settings.text("data.placement").equals("local");
    this.preview = preview;
  }

  /** Returns the configuration with the {@code auto} values of this class resolved. */
  static Config in(Settings settings, AlgorithmKeys algorithm, DataPreview preview) {
    AutoValues values = new AutoValues(settings, algorithm, preview);
    values.decideLearners();
    values.decideLead();
    values.decideSteps();
    return values.config;
  }

  private void decideLearners() {
    // Each node with local data needs a learner, and the number of nodes is not yet known.
    int stages = stages();
    String whole = isTable && !isLocal ? "4" : Keys.LEARNERS.example();
    if (isAuto(SPLIT) && !isLocal && preview.hasFilesPerSite()) {
      decide(SPLIT, "sites");
    }
    if (isAuto(LEARNERS) && !isLocal && Partitioners.isBySite(config.getString(SPLIT))) {
      preview.sites().ifPresent(sites -> decide(LEARNERS, sites.toString()));
    }
    decide(LEARNERS, stages > 1 ? Integer.toString(2 * stages) : whole);
    decide(SPLIT, isTable || stages > 1 ? "iid" : Keys.SPLIT.example());
  }

  private void decideLead() {
    if (!ControlKeys.mayChooseLead(settings)) {
      int learners = isAuto(LEARNERS) ? config.getInt(LEARNERS) : settings.get(Keys.LEARNERS);
      decide(LEAD, Integer.toString(lead(settings, algorithm, learners)));
    }
  }

  /** Returns the lead that {@code auto} stands for, before a controller widens it. */
  static int lead(Settings settings, AlgorithmSpec algorithm, int learners) {
    boolean areFew =
        learners <= FEW_LEARNERS
            && settings.get(Keys.STAGES) == 1
            && settings.text("clock.kind").equals("natural")
            && algorithm.timing() == Timing.GOSSIP;
    return areFew ? LEADS_OF_FEW / learners : Integer.parseInt(Keys.LEAD.example());
  }

  private void decideSteps() {
    boolean isOfSgd = !isAuto(SIZE) || !isAuto(MOMENTUM);
    boolean hasMomentum = !isAuto(MOMENTUM) && settings.get(Keys.MOMENTUM) > 0;
    // An algorithm with its own momentum keeps the rate of the SGD variants it is compared with.
    boolean isOfAlgorithm = isAuto(OPTIMIZER) && algorithm.has(Capability.MOMENTUM_BY_DEFAULT);
    preview.sparseDefaults().ifPresent(this::decideSparseSteps);
    if (isOfAlgorithm) {
      decide(OPTIMIZER, "momentum");
    } else if (isOfSgd) {
      decide(OPTIMIZER, hasMomentum ? "momentum" : "sgd");
    } else {
      decide(OPTIMIZER, isTable && isSharedByChance() ? "adam" : "sgd");
    }
    if (isAuto(OPTIMIZER) && !isOfSgd && isAuto(DECAY) && !isLocal) {
      preview.weightDecay(config.getString(OPTIMIZER)).ifPresent(decay -> decide(DECAY, decay));
    }
    boolean isAnchored = algorithm.name().equals(AlgorithmSettings.ANCHORED_GOSSIP);
    double gain = isAnchored && bearsLongerSteps() ? 2 : 1;
    switch (config.getString(OPTIMIZER)) {
      case "adam" -> {
        if (isAnchored && !isSharedByChance()) {
          // Momentum would carry a learner's own classes along, and the anchor already smooths.
          double size = (hasMomentum ? 1 : gain) * plainSize(Rule.ADAM);
          decideSteps(size, "0", hasOwnRegularization() ? "0" : "0.01");
        } else {
          decideSteps(plainSize(Rule.ADAM), "0.9", hasOwnRegularization() ? "0" : "0.1");
        }
      }
      case "momentum" ->
          decideSteps(plainSize(isTable || !isOfAlgorithm ? Rule.MOMENTUM : Rule.SGD), "0.9", "0");
      default -> decideSteps(gain * plainSize(Rule.SGD), "0", "0");
    }
  }

  private void decideSparseSteps(SparseDefaults sparse) {
    decide(OPTIMIZER, "momentum");
    boolean isAnchored = algorithm.name().equals(AlgorithmSettings.ANCHORED_GOSSIP);
    decide(SIZE, sparse.stepSize(settings.get(Keys.MODEL), settings.get(Keys.BATCH), isAnchored));
    // With local data, the file is only the held-out set and does not give the number of samples.
    decide(DECAY, isLocal ? "0" : sparse.weightDecay());
  }

  private double plainSize(Rule rule) {
    return LearningRates.plainDefault(rule, isTable);
  }

  /**
   * Returns whether anchored gossip is known to gain from twice the plain learning rate: for a
   * built-in classifier of images that is trained long enough, at the default gossip rate or more.
   */
  private boolean bearsLongerSteps() {
    String model = settings.text("run.model");
    long updates = settings.get(Keys.UPDATES);
    return (model.equals("softmax") || model.startsWith("mlp"))
        && !isTable
        && !settings.text(SOURCE).startsWith("synthetic")
        && settings.text("run.from").isEmpty()
        && (updates == 0 || updates >= SHORT_RUN_UPDATES)
        && settings.text("gossip.capacity").equals("law")
        && settings.get(Keys.STALENESS_TARGET) <= 1;
  }

  private void decideSteps(double size, String momentum, String weightDecay) {
    decide(SIZE, Setting.format(size));
    decide(MOMENTUM, momentum);
    decide(DECAY, weightDecay);
  }

  /** A DL4J configuration states its own regularization, so none is added by default. */
  private boolean hasOwnRegularization() {
    return settings.text("run.model").startsWith("dl4j:");
  }

  private boolean isSharedByChance() {
    return isIid(config);
  }

  /** Returns whether the partitions are IID, though possibly of different sizes. */
  static boolean isIid(Config config) {
    String split = config.getString(SPLIT);
    return !config.getString("data.placement").equals("local")
        && (split.equals("iid") || split.startsWith("quantity"));
  }

  private boolean isAuto(String key) {
    return settings.text(key).equals(Key.AUTO);
  }

  private void decide(String key, String value) {
    if (isAuto(key) && config.getString(key).equals(Key.AUTO)) {
      config = config.withValue(key, ConfigValueFactory.fromAnyRef(value, ORIGIN));
    }
  }

  private int stages() {
    return settings.get(Keys.STAGES);
  }
}
