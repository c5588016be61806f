package dev.starling.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.data.DataException;
import dev.starling.data.schema.SchemaJson;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.privacy.PrivacyBudget;
import dev.starling.run.PrivacySettings;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.List;

/**
 * Chooses the model, the number of updates, the sampling rate and the optimizer of DP-SGD from the
 * budget, where the user has not. No choice depends on the rows. The constants were chosen on
 * scikit-learn's small tables and on a survey of schools, with features scaled to [−1, 1].
 */
final class PrivacyDefaults {
  /** Steps at σ₁ = 1. A larger budget bears more steps; ε = 1 at δ = 1e-4 gets 200. */
  private static final double STEPS_AT_UNIT_NOISE = 700;

  private static final long MIN_STEPS = 50;
  private static final long MAX_STEPS = 2_000;

  /** From this noise multiplier on, Poisson sampling needs hardly more noise than full batches. */
  private static final double WANTED_NOISE_MULTIPLIER = 4;

  private final Settings settings;
  private final List<Config> layers;
  private Config config;

  private PrivacyDefaults(Settings settings, List<Config> layers) {
    this.settings = settings;
    this.layers = layers;
    config = settings.config();
  }

  /**
   * Returns the configuration with the choices of this class, and no {@code auto} in its section.
   *
   * @param layers the file, then each override
   */
  static Config in(Settings settings, List<Config> layers) {
    PrivacyDefaults defaults = new PrivacyDefaults(settings, layers);
    if (settings.get(Keys.DP_EPSILON) > 0) {
      defaults.decideModel();
      defaults.decideSteps();
      defaults.decideOptimizer();
    }
    defaults.decide(Keys.DP_SAMPLING_RATE, "0");
    defaults.decide(Keys.DP_PARAMETER_NOISE, "0");
    return defaults.config;
  }

  /** Chooses a linear model, because every parameter takes noise. */
  private void decideModel() {
    String schema = settings.get(Keys.SCHEMA);
    if (schema.isEmpty() || isGiven(Keys.MODEL)) {
      return;
    }
    try {
      set(Keys.MODEL, SiteConfig.modelFor(SchemaJson.read(Path.of(schema)).data().target()));
    } catch (DataException fault) {
      String key = Keys.SCHEMA.name();
      throw new RunConfigException(settings.place(key) + key + ": " + fault.getMessage(), fault);
    }
  }

  private void decideSteps() {
    PrivacyBudget budget =
        new PrivacyBudget(settings.get(Keys.DP_EPSILON), settings.get(Keys.DP_DELTA));
    double noise =
        settings.checked(Keys.DP_EPSILON.name(), () -> PrivacySettings.singleStepNoise(budget));
    int perUpdate = settings.unlessAuto(Keys.TAU).orElse(1);
    long updates = settings.get(Keys.UPDATES);
    // The option --seconds sets no limit of updates, which DP-SGD needs.
    if (!isGiven(Keys.UPDATES) || updates == 0) {
      long steps = Math.round(STEPS_AT_UNIT_NOISE / noise / 10) * 10;
      updates = Math.max(1, Math.max(MIN_STEPS, Math.min(MAX_STEPS, steps)) / perUpdate);
      set(Keys.UPDATES, Long.toString(updates));
    }
    if (!isGiven(Keys.BATCH)) {
      double rate = WANTED_NOISE_MULTIPLIER / (noise * Math.sqrt((double) updates * perUpdate));
      decide(
          Keys.DP_SAMPLING_RATE,
          new BigDecimal(Math.min(1, rate), new MathContext(2)).toPlainString());
    }
  }

  /** Only a linear classifier has a loss that stays flat and convex under long, noisy steps. */
  private void decideOptimizer() {
    boolean isPlainSgd =
        isAuto(Keys.MOMENTUM)
            && (isAuto(Keys.OPTIMIZER) || settings.get(Keys.OPTIMIZER).equals("sgd"));
    if (isPlainSgd && isAuto(Keys.STEP_SIZE)) {
      String model = config.getString(Keys.MODEL.name());
      boolean isLinearClassifier = model.equals("logistic") || model.equals("softmax");
      decide(Keys.OPTIMIZER, "sgd");
      decide(Keys.STEP_SIZE, isLinearClassifier ? "0.5" : "0.2");
      decide(Keys.DP_PARAMETER_NOISE, model.equals("linear") ? "0.07" : "0.2");
    }
    // The default for small tables follows from their number of rows.
    decide(Keys.WEIGHT_DECAY, "0");
  }

  private boolean isGiven(Key<?> key) {
    return layers.stream().anyMatch(layer -> layer.hasPath(key.name()));
  }

  private boolean isAuto(Key<?> key) {
    return new Settings(config).text(key.name()).equals(Key.AUTO);
  }

  private void decide(Key<?> key, String value) {
    if (isAuto(key)) {
      set(key, value);
    }
  }

  private void set(Key<?> key, String value) {
    config = config.withValue(key.name(), ConfigValueFactory.fromAnyRef(value, AutoValues.ORIGIN));
  }
}
