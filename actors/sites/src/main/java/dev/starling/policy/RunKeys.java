package dev.starling.policy;

import static dev.starling.policy.RefusedException.quote;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The allow-list of the configuration keys that a run may set at a site. A new key is refused until
 * it is listed here. No listed key names a path or a class, or can stop the gossip.
 */
public final class RunKeys {
  /** Above this staleness target, in updates, the learners hardly mix. */
  static final double MAX_STALENESS_TARGET = 10;

  static final Set<String> ALLOWED =
      Set.of(
          "run.seed",
          "run.updates",
          "run.seconds",
          "run.until",
          "run.patience",
          "run.keep-best",
          "run.model",
          "data.target",
          "data.without",
          "data.categorical",
          "data.task",
          "data.holdout-by",
          "steps.tau",
          "steps.batch",
          "steps.optimizer",
          "steps.size",
          "steps.schedule",
          "steps.momentum",
          "steps.weight-decay",
          "steps.objective",
          "clock.kind",
          "clock.update-rate",
          "algorithm.name",
          "gossip.staleness-target",
          "measuring.evaluation",
          "privacy.epsilon",
          "privacy.delta",
          "privacy.clip-norm",
          "privacy.sampling-rate",
          "privacy.parameter-noise");

  /** Sections that configure the submitter's own process. */
  private static final List<String> SUBMITTER_SECTIONS =
      List.of("cluster.", "aeron.", "output.", "bounds.", "akka.");

  /** Files that the submitter reads, and sends as content. */
  private static final Set<String> SUBMITTER_FILES = Set.of("run.from", "data.schema");

  private static final Set<String> COLUMN_KEYS =
      Set.of(
          Keys.TARGET.name(), Keys.WITHOUT.name(), Keys.CATEGORICAL.name(), Keys.HOLDOUT_BY.name());

  private static final Set<String> ALGORITHMS =
      Set.of(Key.AUTO, AlgorithmSettings.GOSSIP.name(), AlgorithmSettings.ANCHORED_GOSSIP);
  private static final Pattern BUILT_IN_MODEL =
      Pattern.compile("linear|logistic|softmax|mlp(:[0-9, ]+(:[a-z]+)?)?|tabular(:[0-9, ]+)?");
  private static final int MAX_VALUE_CHARS = 65_536;

  private RunKeys() {}

  /**
   * Returns the keys that a site applies. Keys at their default and the submitter's own keys are
   * left out.
   *
   * @param keys values by key, as typed after {@code --set}
   * @throws RefusedException for any other key that is not on the allow-list
   */
  public static Map<String, String> admit(Map<String, String> keys) {
    Map<String, String> admitted = new TreeMap<>();
    new TreeMap<>(keys)
        .forEach((key, typed) -> {
          String value = typed.strip();
          if (ALLOWED.contains(key)) {
            requireSafe(key, value);
            admitted.put(key, value);
          } else if (!isOfSubmitter(key) && !isDefault(key, value)) {
            throw refused("a run may not set " + quote(key) + " at a site");
          }
        });
    return admitted;
  }

  /**
   * Returns the keys that a site applies of a request that it has stored. The others had their
   * default when the site admitted the request, which a later release may have changed.
   */
  public static Map<String, String> ofStored(Map<String, String> keys) {
    Map<String, String> allowed = new TreeMap<>(keys);
    allowed.keySet().retainAll(ALLOWED);
    return admit(allowed);
  }

  /** Returns the keys that a run may set, in alphabetical order. */
  public static List<String> allowed() {
    return ALLOWED.stream().sorted().toList();
  }

  static boolean isSiteModel(String name) {
    return BUILT_IN_MODEL.matcher(name).matches();
  }

  private static boolean isOfSubmitter(String key) {
    return SUBMITTER_FILES.contains(key) || SUBMITTER_SECTIONS.stream().anyMatch(key::startsWith);
  }

  private static boolean isDefault(String key, String value) {
    return Keys.find(key).filter(declared -> declared.defaultText().equals(value)).isPresent();
  }

  private static void requireSafe(String key, String value) {
    // A site takes every value literally, so HOCON is a mistake, except in the name of a column.
    boolean isHocon = value.matches("(?s)[{\\[\"].*") && !COLUMN_KEYS.contains(key);
    if (isHocon || value.length() > MAX_VALUE_CHARS) {
      throw refused(key + " must be plain text, was " + quote(value));
    }
    if (key.equals(Keys.MODEL.name()) && !isSiteModel(value)) {
      throw new RefusedException(
          PolicyRule.MODELS,
          "run.model is "
              + quote(value)
              + ", and a site trains only linear, logistic, softmax, mlp or tabular");
    }
    if (key.equals("algorithm.name") && !ALGORITHMS.contains(value)) {
      throw refused(key + " must be anchored-gossip or gossip at a site, was " + quote(value));
    }
    if (key.equals(Keys.STALENESS_TARGET.name())
        && !value.equals(Key.AUTO)
        && !isAtMost(value, MAX_STALENESS_TARGET)) {
      throw refused(
          "%s must be at most %d at a site, was %s"
              .formatted(key, (int) MAX_STALENESS_TARGET, quote(value)));
    }
  }

  private static boolean isAtMost(String number, double max) {
    try {
      return Double.parseDouble(number) <= max;
    } catch (NumberFormatException notANumber) {
      return false;
    }
  }

  private static RefusedException refused(String reason) {
    return new RefusedException(PolicyRule.RUN_KEYS, reason);
  }
}
