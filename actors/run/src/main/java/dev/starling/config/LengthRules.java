package dev.starling.config;

import static dev.starling.keys.Keys.BATCH;
import static dev.starling.keys.Keys.CLOCK;
import static dev.starling.keys.Keys.DP_EPSILON;
import static dev.starling.keys.Keys.EPOCHS;
import static dev.starling.keys.Keys.LEARNERS;
import static dev.starling.keys.Keys.MEAN_UPDATES;
import static dev.starling.keys.Keys.OPTIMIZER;
import static dev.starling.keys.Keys.PLACEMENT;
import static dev.starling.keys.Keys.STAGES;
import static dev.starling.keys.Keys.TAU;

import dev.starling.algorithm.Setting;
import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import java.util.Locale;
import java.util.Optional;

/**
 * Converts epochs to updates. The result has a key of its own, so that a stored run knows its
 * length without its data.
 */
final class LengthRules {
  static final Rule<Long> RULE =
      Rule.of(MEAN_UPDATES, LengthRules::meanUpdates)
          .reads(EPOCHS, LEARNERS, BATCH, TAU)
          .reads(PrimalRules.KEYS);

  private static final long MIN_DEFAULT_UPDATES = 2000;
  private static final int DEFAULT_EPOCHS = 20;
  private static final int MIN_STEPS_PER_EPOCH = 2000;
  private static final int MAX_BATCH = 256;

  private static final Choice<Long> FIXED = Choice.of(MIN_DEFAULT_UPDATES, "the default length");

  private LengthRules() {}

  private static Choice<Long> meanUpdates(Inputs in) {
    double epochs = in.get(EPOCHS);
    boolean knowsRows = in.is(PLACEMENT, "shared") && in.get(DP_EPSILON) == 0;
    if (epochs > 0 && !knowsRows) {
      throw new IllegalArgumentException(
          "run.epochs cannot be used with sites, data.placement = local or DP-SGD; set --updates");
    }
    if (in.isPacedAmongSites() || in.get(DP_EPSILON) > 0) {
      return null;
    }
    if (epochs > 0) {
      return ofEpochs(in, epochs).orElse(FIXED);
    }
    return followsData(in)
        ? ofEpochs(in, DEFAULT_EPOCHS)
            .filter(choice -> choice.value() > MIN_DEFAULT_UPDATES)
            .orElse(
                Choice.of(MIN_DEFAULT_UPDATES, "the shortest default, which is 20 epochs or more"))
        : FIXED;
  }

  private static boolean followsData(Inputs in) {
    return in.is(PLACEMENT, "shared")
        && in.is(CLOCK, "natural")
        && (in.data().isTable() || PrimalRules.applies(in));
  }

  /**
   * Enlarges Adam's batches if an epoch has steps to spare: a step's fixed cost and its noise both
   * fall.
   */
  static Choice<Integer> batch(Inputs in) {
    if (!followsData(in) || !in.is(OPTIMIZER, "adam")) {
      return null;
    }
    int batch =
        Math.min(
            MAX_BATCH,
            Integer.highestOneBit(in.data().trainingRows().orElse(0) / MIN_STEPS_PER_EPOCH));
    return batch > Integer.parseInt(BATCH.defaultText())
        ? Choice.of(batch, "larger batches shorten the epochs of a large training set").announced()
        : null;
  }

  /** Returns empty if the data are unreadable, which the run reports. */
  private static Optional<Choice<Long>> ofEpochs(Inputs in, double epochs) {
    double replicas = (double) in.get(LEARNERS) / in.get(STAGES);
    return in.data()
        .trainingRows()
        .map(rows -> {
          double rowsPerUpdate = Math.min(rows, replicas * in.get(BATCH)) * in.get(TAU);
          return Choice.of(
              (long) Math.ceil(epochs * rows / rowsPerUpdate),
              String.format(
                  Locale.ROOT, "%s epochs of %,d training rows", Setting.format(epochs), rows));
        });
  }
}
