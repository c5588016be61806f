package dev.starling.sim.experiment;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.config.AlgorithmKeys;
import dev.starling.config.RateFormula;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds a {@link LearnerTrial} from the settings of an experiment file. Errors name the value's
 * location and key. Not thread-safe.
 */
final class LearnerReader {
  /** Stored results identify their rows by these keys' values as typed, such as 0.50. */
  private static final Set<String> VERBATIM =
      Set.of(
          "algorithm.every",
          "algorithm.outer-size",
          "algorithm.outer-momentum",
          "algorithm.share",
          "algorithm.least-share");

  private static final String OPTIONAL_COMPRESSION = "algorithm.compression?=";

  private final Map<String, ConfigValue> settings;
  private final PointSettings point;
  private final int learners;
  private final double lambda;

  LearnerReader(PointSettings point) {
    this.point = point;
    settings = point.values();
    learners = (int) number("run.learners", 0, Double.NaN);
    lambda = number("gossip.rate", learners, Double.NaN);
  }

  LearnerTrial trial(
      TrialHost host,
      List<LearnerFigure> wanted,
      List<SweptFigure> figures,
      List<SweepEngine.SweepCheck> checks,
      long seed) {
    Map<String, String> texts = new LinkedHashMap<>();
    settings.forEach((key, value) -> texts.put(key, text(key, value)));
    List<String> overrides = new ArrayList<>();
    texts.forEach((key, text) -> {
      if (Keys.find(key).isPresent() || AlgorithmKeys.isSetting(key)) {
        overrides.add(key + "=" + text);
      }
    });
    boolean isReal =
        settings.containsKey(LearnerSweep.TIME)
            && point.read(LearnerSweep.TIME, LearnerReader::isReal);
    // Real nodes report when they evaluate, so they keep the default of a run.
    if (!isReal && !texts.containsKey(Keys.EVALUATION.name())) {
      overrides.add(Keys.EVALUATION.name() + "=" + evaluation(texts.keySet()));
    }
    // Outside the try, because their errors already have a location.
    TrialMethod method = method();
    double burnIn = number(LearnerSweep.BURN_IN, learners, lambda, 0);
    int repeats = (int) number(LearnerSweep.REPEATS, learners, lambda, 1);
    double factor = number(LearnerSweep.STEP_SIZE_FACTOR, learners, lambda, 0);
    double accuracy = number(LearnerSweep.TARGET_ACCURACY, learners, lambda, 0);
    try {
      List<String> condition = condition(texts.getOrDefault("algorithm.name", "gossip"));
      TrialPlan plan =
          new TrialPlan(
              overrides,
              method,
              burnIn,
              repeats,
              Set.copyOf(wanted),
              stepSizes(),
              factor,
              condition,
              accuracy);
      LearnerTrial trial =
          new LearnerTrial(isReal ? host : host.simulator(), plan, texts, figures, checks);
      trial.check(seed);
      return trial;
    } catch (IllegalArgumentException e) {
      throw point.placed(e);
    }
  }

  private static boolean isReal(String time) {
    List<String> times = List.of("virtual", "real");
    if (!times.contains(time)) {
      throw new IllegalArgumentException(ExperimentText.oneOf(times));
    }
    return time.equals("real");
  }

  /** Returns the interval between evaluations for an experiment that states none. */
  private static String evaluation(Set<String> stated) {
    if (stated.contains(Keys.PATIENCE.name())) {
      // The patience counts evaluations, and must mean what it means in a run.
      return Key.AUTO;
    }
    // The time to a target has the same resolution on the validation and on the test set.
    return stated.contains(Keys.UNTIL.name()) ? Keys.GRID.example() : "1h";
  }

  private List<String> stepSizes() {
    ConfigValue value = settings.get(LearnerSweep.STEP_SIZES);
    return value == null
        ? List.of()
        : List.of(ExperimentText.text(value).strip().split("\\s*,\\s*"));
  }

  /**
   * Returns the overrides that follow the name in a condition such as "loss: network.loss=0.2;
   * network.latency=fixed:0.1"; null if there is no condition. {@code algorithm.compression?=X} is
   * left out for an algorithm that cannot compress.
   */
  private List<String> condition(String algorithm) {
    ConfigValue value = settings.get(LearnerSweep.CONDITION);
    if (value == null) {
      return null;
    }
    String[] parts = ExperimentText.text(value).split(":", 2);
    if (parts.length == 1) {
      return List.of();
    }
    boolean compresses =
        AlgorithmRegistry.find(algorithm)
            .filter(spec -> spec.has(AlgorithmSpec.Capability.COMPRESSION))
            .isPresent();
    return Stream.of(parts[1].strip().split("\\s*;\\s*"))
        .filter(override -> compresses || !override.startsWith(OPTIONAL_COMPRESSION))
        .map(override -> override.replace(OPTIONAL_COMPRESSION, "algorithm.compression="))
        .toList();
  }

  private TrialMethod method() {
    return settings.containsKey(LearnerSweep.METHOD)
        ? point.read(LearnerSweep.METHOD, TrialMethod::named)
        : TrialMethod.GOSSIP;
  }

  private String text(String key, ConfigValue value) {
    if (key.equals(LearnerSweep.CONDITION)) {
      return ExperimentText.text(value).split(":", 2)[0];
    }
    if (value.valueType() == ConfigValueType.LIST) {
      return value.render(ConfigRenderOptions.concise());
    }
    if (!isFormula(key, value)) {
      return ExperimentText.text(value);
    }
    double number = number(key, learners, lambda);
    return number == Math.rint(number) && Math.abs(number) < 1e15
        ? Long.toString((long) number)
        : Double.toString(number);
  }

  private boolean isFormula(String key, ConfigValue value) {
    if (AlgorithmKeys.isSetting(key)) {
      return !VERBATIM.contains(key) && !ExperimentText.text(value).equals(AlgorithmSpec.AUTO);
    }
    return Keys.find(key).filter(Key::isNumber).isPresent();
  }

  private double number(String key, int n, double rate, double fallback) {
    return settings.containsKey(key)
        ? point.read(key, text -> RateFormula.value(text, n, rate))
        : fallback;
  }

  private double number(String key, int n, double rate) {
    return number(key, n, rate, Double.NaN);
  }
}
