package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.algorithm.registry.AlgorithmSpec.Capability;
import dev.starling.data.source.DataSources;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;

/**
 * Puts values in the place of {@code auto} where other keys decide them. It looks at settings
 * alone: no data are read for it. What it gives is what a run directory keeps, so that the run can
 * be opened again whatever becomes of the defaults.
 *
 * <p>Who brings a table wants a good model of it, so a few learners share it by chance and step
 * with Adam, which finds the scale of any features. All other data are for seeing what gossip does:
 * many learners that know few classes each, and SGD, which alone gets such learners to the common
 * optimum. So it is also taken for tables that are divided otherwise. A step size or a momentum
 * given without an optimizer means SGD, with that momentum.
 */
final class AutoValues {
  private static final String ORIGIN = "decided by other keys";

  /**
   * Among so few learners a third of the others is one, of whom news is often old by chance: with
   * the usual lead, learners of one speed would take a fifth longer or more.
   */
  private static final int FEW_LEARNERS = 4;

  /** Their leads together, as those of sixteen. */
  private static final int LEADS_OF_FEW = 32;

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
  private Config config;

  private AutoValues(Settings settings, AlgorithmKeys algorithm) {
    this.algorithm = algorithm.spec();
    this.settings = settings;
    config = algorithm.resolve(settings.config());
    isTable = settings.checked(SOURCE, () -> DataSources.isTable(settings.text(SOURCE)));
    isLocal = settings.text("data.placement").equals("local");
  }

  /** The settings, with every {@code auto} replaced that stands for a value of this class. */
  static Config in(Settings settings, AlgorithmKeys algorithm) {
    AutoValues values = new AutoValues(settings, algorithm);
    values.decideLearners();
    values.decideLead();
    values.decideSteps();
    return values.config;
  }

  private void decideLearners() {
    // Each node with data of its own needs a learner, and how many nodes there are is not known.
    int stages = stages();
    String whole = isTable && !isLocal ? "4" : Keys.LEARNERS.example();
    decide(LEARNERS, stages > 1 ? Integer.toString(2 * stages) : whole);
    decide(SPLIT, isTable || stages > 1 ? "iid" : Keys.SPLIT.example());
  }

  private void decideLead() {
    int learners = isAuto(LEARNERS) ? config.getInt(LEARNERS) : settings.get(Keys.LEARNERS);
    boolean areFew =
        learners <= FEW_LEARNERS
            && stages() == 1
            && settings.text("clock.kind").equals("natural")
            && algorithm.timing() == Timing.GOSSIP;
    decide(LEAD, areFew ? Integer.toString(LEADS_OF_FEW / learners) : Keys.LEAD.example());
  }

  private void decideSteps() {
    boolean isOfSgd = !isAuto(SIZE) || !isAuto(MOMENTUM);
    boolean hasMomentum = !isAuto(MOMENTUM) && settings.get(Keys.MOMENTUM) > 0;
    boolean isNamed = !isAuto(OPTIMIZER);
    if (algorithm.has(Capability.MOMENTUM_BY_DEFAULT)) {
      decide(OPTIMIZER, "momentum");
    } else if (isOfSgd) {
      decide(OPTIMIZER, hasMomentum ? "momentum" : "sgd");
    } else {
      decide(OPTIMIZER, isTable && isSharedByChance() ? "adam" : "sgd");
    }
    switch (config.getString(OPTIMIZER)) {
      case "adam" -> decideSteps("0.01", "0.9", hasOwnRegularization() ? "0" : "0.1");
      case "momentum" -> decideSteps(isTable ? "0.003" : isNamed ? "0.03" : "0.3", "0.9", "0");
      default -> decideSteps(isTable ? "0.03" : "0.3", "0", "0");
    }
  }

  private void decideSteps(String size, String momentum, String weightDecay) {
    decide(SIZE, size);
    decide(MOMENTUM, momentum);
    decide(DECAY, weightDecay);
  }

  /** A DL4J configuration states its own regularization, so none is added by default. */
  private boolean hasOwnRegularization() {
    return settings.text("run.model").startsWith("dl4j:");
  }

  /** Whether all learners see the same kind of samples, if not as many. */
  private boolean isSharedByChance() {
    String split = config.getString(SPLIT);
    return !isLocal && (split.equals("iid") || split.startsWith("quantity"));
  }

  private boolean isAuto(String key) {
    return settings.text(key).equals(Key.AUTO);
  }

  private void decide(String key, String value) {
    if (isAuto(key)) {
      config = config.withValue(key, ConfigValueFactory.fromAnyRef(value, ORIGIN));
    }
  }

  private int stages() {
    return settings.get(Keys.STAGES);
  }
}
