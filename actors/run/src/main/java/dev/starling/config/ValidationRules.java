package dev.starling.config;

import static dev.starling.keys.Keys.DP_EPSILON;
import static dev.starling.keys.Keys.EPOCHS;
import static dev.starling.keys.Keys.FROM;
import static dev.starling.keys.Keys.KEEP_BEST;
import static dev.starling.keys.Keys.MEAN_UPDATES;
import static dev.starling.keys.Keys.MODEL;
import static dev.starling.keys.Keys.PATIENCE;
import static dev.starling.keys.Keys.PLACEMENT;
import static dev.starling.keys.Keys.SCHEDULE;
import static dev.starling.keys.Keys.SOURCE;
import static dev.starling.keys.Keys.STAGES;
import static dev.starling.keys.Keys.UNTIL;
import static dev.starling.keys.Keys.UPDATES;

import dev.starling.config.Resolver.Inputs;
import dev.starling.config.Rule.Choice;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.model.Criterion;
import dev.starling.model.ModelTraits;
import dev.starling.model.TorchSpec;
import java.util.function.Function;

/** The rules by which a run on a table leaves its length and its model to the validation loss. */
final class ValidationRules {
  static final String PLATEAU = "plateau";

  static final Rule<String> SCHEDULE_RULE =
      ruleOf(SCHEDULE, ValidationRules::schedule).reads(MODEL);
  static final Rule<String> KEEP_BEST_RULE =
      ruleOf(KEEP_BEST, ValidationRules::keepBest)
          .reads(SCHEDULE, FROM, PLACEMENT, UNTIL, PATIENCE, Keys.MONITOR);

  /** The validation set of a smaller table is too noisy to choose among many models. */
  private static final int MIN_TRAINING_ROWS = 10_000;

  /** The cap of a plateau schedule, in default lengths. */
  private static final int CAP_FACTOR = 20;

  private ValidationRules() {}

  /** Returns the limit that {@code run.updates = auto} stands for. */
  static long updateLimit(Inputs in) {
    // Among sites, a stated mean is the user's run.updates, which no schedule may exceed.
    boolean isLimit = in.sites().isPresent() && in.stated(MEAN_UPDATES).isPresent();
    boolean isOpenEnded = in.is(SCHEDULE, PLATEAU) && in.get(EPOCHS) == 0 && !isLimit;
    return Math.multiplyExact(in.get(MEAN_UPDATES), isOpenEnded ? CAP_FACTOR : 1);
  }

  private static Rule<String> ruleOf(Key<String> key, Function<Inputs, Choice<String>> function) {
    return Rule.of(key, function)
        .reads(SOURCE, Keys.VALIDATION, UPDATES, MEAN_UPDATES, EPOCHS, DP_EPSILON, STAGES);
  }

  private static Choice<String> schedule(Inputs in) {
    if (TorchSpec.namesOptimizer(in.get(MODEL))) {
      return Choice.of("constant", "the model's optimizer follows its own schedule");
    }
    return ModelTraits.of(in.get(MODEL)).embedsColumns() && mayDecide(in)
        ? Choice.of(
            PLATEAU, "no length is stated, so tabular trains while the validation loss falls")
        : Choice.of("cosine", "the default for a run of known length");
  }

  private static Choice<String> keepBest(Inputs in) {
    if (!in.is(Keys.MONITOR, Criterion.LOSS.name()) && in.is(UNTIL, "")) {
      return Choice.of("on", "run.monitor names the score that selects the model");
    }
    // The model with the lowest loss may miss the target accuracy that ended the run.
    if (in.is(UNTIL, "")
        && in.get(DP_EPSILON) == 0
        && in.sites().filter(run -> run.hasStartModel() || in.get(PATIENCE) > 0).isPresent()) {
      return Choice.of("on", "early stopping and run.from may pass the best model");
    }
    if (mayDecide(in) && in.is(UNTIL, "") && in.data().isTable()) {
      if (!in.is(FROM, "")) {
        return Choice.of("on", "further training may harm the model of run.from");
      }
      if (in.is(SCHEDULE, PLATEAU)) {
        return Choice.of("on", "a plateau shows only after the best model has passed");
      }
      if (in.is(PLACEMENT, "shared") && in.data().trainingRows().orElse(0) >= MIN_TRAINING_ROWS) {
        return Choice.of("on", "no length is stated, and the table has enough rows to validate on");
      }
    }
    Choice<String> off =
        Choice.of("off", "only for a large table, run.from or a plateau, without a stated length");
    // Unlike a stated off, auto still keeps a start model that is clearly better.
    return in.is(FROM, "") ? off : off.keptAuto();
  }

  private static boolean mayDecide(Inputs in) {
    return in.stated(UPDATES).isEmpty()
        && in.stated(MEAN_UPDATES).isEmpty()
        && in.get(EPOCHS) == 0
        && in.data().source().name().validates()
        && !in.isPacedAmongSites()
        && in.get(DP_EPSILON) == 0
        && in.is(STAGES, 1);
  }
}
