package dev.starling.config;

import com.typesafe.config.Config;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.config.Rule.Choice;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.run.RunDescription;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * Derives the values that the user has left open, each by the one {@link Rule} of its key. A rule
 * runs when its value is first needed, so the order of the rules has no meaning.
 *
 * <p>A rule that reads its inputs with {@link Inputs#get} cannot tell a stated value from a derived
 * one, so stating a key at its resolved value changes nothing. Not thread-safe.
 */
final class Resolver {
  static final Map<Key<?>, Rule<?>> RULES =
      Stream.of(RunRules.RULES, StepRules.RULES, ControlRules.RULES, PrivacyRules.RULES)
          .flatMap(List::stream)
          .collect(Collectors.toUnmodifiableMap(Rule::key, rule -> rule));

  private final Settings given;
  private final List<Config> layers;
  private final DataPreview data;
  private final Optional<SiteConfig.Survey> sites;
  private final Map<Key<?>, Optional<Choice<?>>> choices = new HashMap<>();

  /**
   * @param layers the user's file and each override, in ascending priority
   * @param sites empty unless the run is among sites
   */
  Resolver(List<Config> layers, Optional<SiteConfig.Survey> sites) {
    this.layers = layers;
    this.sites = sites;
    given = new Settings(SettingLayers.merge(layers));
    data = new DataPreview(given);
  }

  /** Returns the value with which the run starts. */
  @SuppressWarnings("unchecked") // Rule<T> pairs each key with a choice of its type.
  <T> T get(Key<T> key) {
    return choice(key).map(choice -> (T) choice.value()).orElseGet(() -> given.get(key));
  }

  /** Returns whether a rule, and not the user, has given a key this value. */
  <T> boolean derives(Key<T> key, T value) {
    return choice(key).filter(choice -> choice.value().equals(value)).isPresent();
  }

  /**
   * Fits the number of learners to the hardware. Must be called before any value is read.
   *
   * @param run the run as it resolves without hardware
   */
  void fitLearners(Hardware hardware, RunDescription run) {
    LearnerRules.on(hardware, run, data)
        .ifPresent(choice -> choices.put(Keys.LEARNERS, Optional.of(choice)));
  }

  /** Fits the pipeline stages to the hardware, like {@link #fitLearners}. */
  void fitStages(Hardware hardware, RunDescription run) {
    StageLayersRule.on(hardware, run, data)
        .ifPresent(choice -> choices.put(Keys.STAGE_LAYERS, Optional.of(choice)));
  }

  /** Fits {@code steps.weighting} to the hardware, like {@link #fitLearners}. */
  void fitWeighting(Hardware hardware, RunDescription run) {
    WeightingRule.on(hardware, run)
        .ifPresent(choice -> choices.put(Keys.WEIGHTING, Optional.of(choice)));
  }

  DataPreview data() {
    return data;
  }

  Settings given() {
    return given;
  }

  boolean isAtSites() {
    return sites.isPresent();
  }

  /** Returns the derived values in the order of {@link Keys}. */
  List<DerivedValue> derived() {
    return Keys.all().stream()
        .flatMap(key -> choice(key).map(choice -> derived(key, choice)).stream())
        .toList();
  }

  /** Returns the user's settings with the derived values and the gossip rate's value in place. */
  Settings settings() {
    Settings settings = given;
    for (DerivedValue each : derived()) {
      settings = settings.with(each.key(), each.value());
    }
    String key = Keys.GOSSIP_RATE.name();
    String rate = given.text(key);
    if (NumberUtils.isCreatable(rate)) {
      return settings;
    }
    int learners = get(Keys.LEARNERS);
    return settings.with(
        key, "" + given.checked(key, () -> RateFormula.value(rate, learners, Double.NaN)));
  }

  private static DerivedValue derived(Key<?> key, Choice<?> choice) {
    String text =
        choice.value() instanceof Double number ? format(key, number) : choice.value().toString();
    if (!choice.staysAuto()) {
      return new DerivedValue(key.name(), text, choice.reason(), choice.isAnnounced());
    }
    return new DerivedValue(
        key.name(), Key.AUTO, text + "; " + choice.reason(), choice.isAnnounced());
  }

  private static String format(Key<?> key, double number) {
    return key.type() == Key.Type.DURATION
        ? Setting.format(1e3 * number) + "ms"
        : Setting.format(number);
  }

  private Optional<Choice<?>> choice(Key<?> key) {
    Rule<?> rule = RULES.get(key);
    if (rule == null || (isStated(key) && !given.text(key.name()).equals(rule.alsoFor()))) {
      return Optional.empty();
    }
    // Not computeIfAbsent: a rule adds the choices of its inputs.
    if (!choices.containsKey(key)) {
      choices.put(key, Optional.ofNullable(rule.function().apply(new Inputs(rule))));
    }
    return choices.get(key);
  }

  boolean isStated(Key<?> key) {
    return key.defaultText().equals(Key.AUTO)
        ? !given.text(key.name()).equals(Key.AUTO)
        : layers.stream().anyMatch(layer -> SettingLayers.textIn(layer, key.name()).isPresent());
  }

  /** The view of one rule, which throws an IllegalStateException for an undeclared input. */
  final class Inputs {
    private final Rule<?> rule;

    private Inputs(Rule<?> rule) {
      this.rule = rule;
    }

    /** Returns a key's value, whether it is stated, derived or the default. */
    <T> T get(Key<T> key) {
      return Resolver.this.get(declared(key));
    }

    <T> boolean is(Key<T> key, T value) {
      return get(key).equals(value);
    }

    /** Returns whether a key with a fixed default has that value. */
    boolean isDefault(Key<?> key) {
      return given.isDefault(declared(key));
    }

    /**
     * Returns the user's value; empty if the key is unset or {@code auto}. A rule that asks this of
     * another key may let an option change more than it names, and must then announce its choice.
     */
    <T> Optional<T> stated(Key<T> key) {
      return isStated(declared(key)) ? Optional.of(given.get(key)) : Optional.empty();
    }

    AlgorithmSpec algorithm() {
      String name = get(Keys.ALGORITHM);
      return checked(Keys.ALGORITHM, () -> AlgorithmKeys.lookUp(name));
    }

    /** Returns whether the user has given a number to one of an algorithm's own settings. */
    boolean statesSettingOf(String algorithm) {
      AlgorithmSpec spec = AlgorithmKeys.lookUp(algorithm);
      return given.config().getObject(AlgorithmKeys.BLOCK).entrySet().stream()
          .filter(entry -> !Key.AUTO.equals(entry.getValue().unwrapped()))
          .anyMatch(entry -> spec.setting(entry.getKey()).isPresent());
    }

    DataPreview data() {
      declared(Keys.SOURCE);
      return data;
    }

    /** Returns the size of a run among sites; empty for any other run. */
    Optional<SiteConfig.Survey> sites() {
      return sites;
    }

    /** Returns whether the run is among sites with a paced clock, pushes and a fixed length. */
    boolean isPacedAmongSites() {
      return sites.filter(survey -> !survey.isTabular()).isPresent();
    }

    /** Runs {@code maker}, and prefixes its error with a key and that key's file and line. */
    <T> T checked(Key<?> key, Supplier<T> maker) {
      return given.checked(key.name(), maker);
    }

    /** Returns the error for the user's value of the rule's own key. */
    RunConfigException refused(String reason) {
      return given.refused(rule.key().name(), reason);
    }

    private <T> Key<T> declared(Key<T> key) {
      if (!key.equals(rule.key()) && !rule.inputs().contains(key)) {
        throw new IllegalStateException("the rule of " + rule.key() + " does not declare " + key);
      }
      return key;
    }
  }
}
