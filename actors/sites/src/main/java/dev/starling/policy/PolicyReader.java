package dev.starling.policy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import dev.starling.config.Place;
import dev.starling.config.RunConfigException;
import dev.starling.data.NearestName;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads {@code site.conf}. A mistake must not leave a site with fewer restrictions than its owner
 * wrote down, so an unknown key, a value of the wrong type and an unreadable file are errors.
 */
final class PolicyReader {
  static final Config DEFAULTS =
      ConfigFactory.parseString(
          """
          submitters = ["*"]
          peers = ["*"]
          columns = ["*"]
          targets = ["*"]
          models = [linear, logistic, softmax, mlp]
          min-rows = 20
          min-batch = 8
          min-steps = 10
          min-sites = 3
          min-count = 5
          release.statistics = true
          release.scores = true
          release.evaluation = false
          release.verdict = false
          release.findings = false
          require-approval = false
          privacy.public = []
          """);

  private static final String MAPPING = "mapping";
  private static final String EPSILON = "privacy.epsilon";
  private static final String DELTA = "privacy.delta";
  private static final List<String> SECTIONS = List.of("release", "privacy", MAPPING);

  /** All keys outside the section {@value #MAPPING}. */
  static final List<String> KEYS =
      Stream.concat(DEFAULTS.entrySet().stream().map(Map.Entry::getKey), Stream.of(EPSILON, DELTA))
          .sorted()
          .toList();

  private final Config config;

  private PolicyReader(Config given) {
    requireKnown(given.root(), "");
    config = given.withFallback(DEFAULTS);
  }

  static SitePolicy read(Path file) {
    // A dangling link is a policy that cannot be read, not an absent one.
    if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      return parse("");
    }
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new RunConfigException(file + " is not a readable file");
    }
    ConfigParseOptions options =
        ConfigParseOptions.defaults()
            .setSyntax(ConfigSyntax.CONF)
            .setAllowMissing(false)
            .setIncluder(new NoIncludes(file));
    return from(() -> ConfigFactory.parseFile(file.toFile(), options));
  }

  static SitePolicy parse(String hocon) {
    return from(() -> ConfigFactory.parseString(hocon));
  }

  private static SitePolicy from(Supplier<Config> parser) {
    try {
      return new PolicyReader(parser.get().resolve()).policy();
    } catch (ConfigException unreadable) {
      throw Place.unreadable(unreadable, "");
    }
  }

  private static void requireKnown(ConfigObject section, String prefix) {
    List<String> inFileOrder =
        section.keySet().stream()
            .sorted(Comparator.comparingInt(name -> section.get(name).origin().lineNumber()))
            .toList();
    for (String name : inFileOrder) {
      String key = prefix + ConfigUtil.joinPath(name);
      ConfigValue value = section.get(name);
      String place = Place.prefix(value.origin());
      if (SECTIONS.contains(key)) {
        if (!(value instanceof ConfigObject inner)) {
          throw new RunConfigException(
              place + key + " is a section: write " + key + " { … } with its keys inside");
        }
        if (!key.equals(MAPPING)) {
          requireKnown(inner, key + ".");
        }
      } else if (!KEYS.contains(key)) {
        List<String> known = Stream.concat(KEYS.stream(), Stream.of(MAPPING)).toList();
        throw new RunConfigException(
            "%sunknown key %s; did you mean %s?"
                .formatted(place, key, NearestName.mostSimilar(key, known)));
      }
    }
  }

  private SitePolicy policy() {
    return new SitePolicy(
        names("submitters", "[alice]"),
        names("peers", "[north, south]"),
        names("columns", "[age, sex]"),
        names("targets", "[disease]"),
        models(),
        count("min-rows"),
        count("min-batch"),
        count("min-steps"),
        count("min-sites"),
        count("min-count"),
        flag("release.statistics"),
        flag("release.scores"),
        flag("release.evaluation"),
        flag("release.verdict"),
        flag("release.findings"),
        flag("require-approval"),
        budget(),
        declaredPublic(),
        config.hasPath(MAPPING) ? config.getConfig(MAPPING) : ConfigFactory.empty());
  }

  private List<String> names(String key, String example) {
    return value(
        key,
        () -> config.getStringList(key),
        names -> names.stream().noneMatch(name -> name.isBlank() || isPattern(name)),
        "a list of whole names, such as " + example + ", or [\"*\"] for all");
  }

  private static boolean isPattern(String name) {
    return name.contains(SitePolicy.ANY) && !name.equals(SitePolicy.ANY);
  }

  private List<String> models() {
    return value(
        "models",
        () -> config.getStringList("models"),
        names -> names.stream().allMatch(RunKeys::isSiteModel),
        "a list of linear, logistic, softmax, mlp, tabular or an exact name such as \"mlp:64\"");
  }

  private int count(String key) {
    return value(
            key,
            () -> config.getDouble(key),
            number -> number >= 1 && number == number.intValue(),
            "an integer of at least 1")
        .intValue();
  }

  private boolean flag(String key) {
    return value(key, () -> config.getBoolean(key), any -> true, "true or false");
  }

  private Optional<SitePolicy.Budget> budget() {
    if (isAbsent(EPSILON) && isAbsent(DELTA)) {
      return Optional.empty();
    }
    if (isAbsent(EPSILON) || isAbsent(DELTA)) {
      throw new RunConfigException(
          place(isAbsent(EPSILON) ? DELTA : EPSILON)
              + "a privacy budget needs both privacy.epsilon and privacy.delta, such as 1 and 1e-5");
    }
    return Optional.of(
        new SitePolicy.Budget(
            value(
                EPSILON,
                () -> config.getDouble(EPSILON),
                epsilon -> epsilon > 0 && Double.isFinite(epsilon),
                "a number above 0"),
            value(
                DELTA,
                () -> config.getDouble(DELTA),
                delta -> delta > 0 && delta < 1,
                "a number in (0, 1), well below 1 divided by the number of rows")));
  }

  private boolean isAbsent(String key) {
    return !config.hasPathOrNull(key);
  }

  private Set<Release> declaredPublic() {
    String key = "privacy.public";
    List<String> known = Stream.of(Release.values()).map(Release::key).toList();
    return value(
            key,
            () -> config.getStringList(key),
            known::containsAll,
            "a list of " + String.join(", ", known))
        .stream()
        .map(name -> Release.valueOf(name.toUpperCase(Locale.ROOT)))
        .collect(Collectors.toSet());
  }

  private <T> T value(String key, Supplier<T> getter, Predicate<T> isValid, String domain) {
    try {
      T value = getter.get();
      if (isValid.test(value)) {
        return value;
      }
    } catch (ConfigException wrongType) {
      throw new RunConfigException(invalid(key, domain), wrongType);
    }
    throw new RunConfigException(invalid(key, domain));
  }

  private String invalid(String key, String domain) {
    String given = raw(key).render(ConfigRenderOptions.concise());
    return place(key) + key + " must be " + domain + ", was " + given;
  }

  private String place(String key) {
    return Place.prefix(raw(key).origin());
  }

  /** Returns the value of a key, even if it is null. */
  private ConfigValue raw(String key) {
    ConfigValue value = config.root();
    for (String name : ConfigUtil.splitPath(key)) {
      value = ((ConfigObject) value).get(name);
    }
    return value;
  }
}
