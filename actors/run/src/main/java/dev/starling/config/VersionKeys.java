package dev.starling.config;

import dev.starling.change.Behaviour;
import dev.starling.change.Change;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.keys.Keys;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Translates between {@link Change}s and keys. No other class reads the two version keys. */
final class VersionKeys {
  /** The version of 0.4: the oldest that {@code run.behaviour} selects, and that a site runs. */
  private static final Behaviour OLDEST = Behaviour.introducing(Change.MACHINE_EXCHANGE);

  /** The protocol of sites carries no version, so their runs keep the behaviour of 0.5. */
  private static final Behaviour AMONG_SITES = new Behaviour(6);

  /** No earlier site trains {@code tabular}, so those runs keep the behaviour of 0.7. */
  private static final Behaviour TABULAR_AMONG_SITES = new Behaviour(8);

  private VersionKeys() {}

  static Behaviour behaviour(Settings settings) {
    return settings.unlessAuto(Keys.BEHAVIOUR).map(Behaviour::new).orElse(Behaviour.LATEST);
  }

  static ReadingVersion reading(Settings settings) {
    return settings.unlessAuto(Keys.READING).map(ReadingVersion::new).orElse(ReadingVersion.LATEST);
  }

  /** Replaces {@code auto} by the versions, which a run directory must record. */
  static Settings resolved(Settings settings) {
    return settings
        .with(Keys.BEHAVIOUR.name(), behaviour(settings).toString())
        .with(Keys.READING.name(), reading(settings).toString());
  }

  /** Returns the values of the keys that a stored run lacks, because they are younger. */
  static Map<String, String> beforeTheKeys() {
    Map<String, String> values = formerDefaults(Change.inOrder(), OLDEST);
    values.put(Keys.READING.name(), ReadingVersion.before(ReadingRule.PREPROCESSING).toString());
    return values;
  }

  /** Returns the values that restore the defaults of a version. */
  static Map<String, String> defaultsOf(Behaviour version) {
    Map<String, String> values = formerDefaults(version.laterChanges(), version);
    values.put(Keys.READING.name(), Integer.toString(version.defaultReading()));
    return values;
  }

  /** Returns the defaults of a run among sites. Each site reads its table by its own release. */
  static Map<String, String> amongSites(boolean isTabular) {
    Behaviour version = isTabular ? TABULAR_AMONG_SITES : AMONG_SITES;
    Map<String, String> values = formerDefaults(version.laterChanges(), version);
    values.keySet().removeIf(AlgorithmKeys::isSetting);
    return values;
  }

  /** Returns whether a value is among the {@link #defaultsOf} a version that a site may run. */
  static boolean isDefaultOfARelease(String key, String value) {
    return IntStream.rangeClosed(OLDEST.number(), Behaviour.LATEST.number())
        .anyMatch(number -> value.equals(defaultsOf(new Behaviour(number)).get(key)));
  }

  /** Where a default has changed twice, the first of {@code changes} gives the value. */
  private static Map<String, String> formerDefaults(List<Change> changes, Behaviour version) {
    Map<String, String> values = new TreeMap<>();
    changes.forEach(change -> change.formerDefaults().forEach(values::putIfAbsent));
    values.put(Keys.BEHAVIOUR.name(), version.nearestWith(Change.MACHINE_EXCHANGE).toString());
    return values;
  }

  static boolean isVersion(String key) {
    return key.equals(Keys.BEHAVIOUR.name()) || key.equals(Keys.READING.name());
  }
}
