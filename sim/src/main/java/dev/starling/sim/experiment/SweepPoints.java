package dev.starling.sim.experiment;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import dev.starling.config.RunConfigException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Expands an experiment's {@code sweep}, {@code arms} and {@code from} blocks into a grid of
 * points. Not thread-safe.
 */
final class SweepPoints {
  private static final String LABEL = "label";
  private static final String SEED = "seed";
  private static final String SEEDS = "seeds";
  private static final String REFERENCE = "reference.";
  private static final int MAX_POINTS = 10_000;

  private final ExperimentText file;
  private final SweepEngine engine;
  private final Set<SweptFigure> wanted;
  private final OptionalInt seedsForAll;
  private final boolean reportsRefusals;
  private final Set<String> refused = new LinkedHashSet<>();
  private final Set<String> mentioned = new HashSet<>();

  /**
   * @param reportsRefusals whether to skip and report a point that cannot be run, instead of
   *     failing
   */
  SweepPoints(
      ExperimentText file,
      SweepEngine engine,
      Set<SweptFigure> wanted,
      OptionalInt seedsForAll,
      boolean reportsRefusals) {
    this.reportsRefusals = reportsRefusals;
    this.file = file;
    this.engine = engine;
    this.wanted = wanted;
    this.seedsForAll = seedsForAll;
  }

  /** Returns the points that cannot be run, each with the reason. Call after {@link #all}. */
  List<String> refused() {
    return List.copyOf(refused);
  }

  /** Returns the keys that at least one point sets. Call after {@link #all}. */
  Set<String> mentioned() {
    return mentioned;
  }

  List<SweepPoint> all() {
    ConfigObject sweepBlock = file.object(file.optional("sweep"), "sweep");
    Map<String, ConfigValue> sweep = ExperimentText.leaves(sweepBlock, "");
    file.requireKnown(sweep, engine.known(sweep.keySet()), "sweep.");
    List<Map<String, ConfigValue>> rules = rules();
    List<SweepPoint> points = new ArrayList<>();
    for (ConfigObject armBlock :
        file.blocks("arms", List.of(ConfigValueFactory.fromMap(Map.of())))) {
      Map<String, ConfigValue> arm = ExperimentText.leaves(armBlock, "");
      List<String> known = plus(engine.known(arm.keySet()), SEED, SEEDS, LABEL);
      Map<String, String> references = new HashMap<>();
      for (SweptFigure figure : wanted) {
        String key = REFERENCE + figure.key();
        known.add(key);
        if (arm.containsKey(key)) {
          references.put(figure.key(), ExperimentText.text(arm.get(key)));
        }
      }
      file.requireKnown(arm, known, "arms.");
      String label = arm.containsKey(LABEL) ? ExperimentText.text(arm.get(LABEL)) : "measured";
      int seeds = file.whole(arm, SEEDS, file.whole(file.root(), SEEDS, 20, 1), 0);
      int seed =
          file.whole(
              arm, SEED, file.whole(file.root(), SEED, 1, Integer.MIN_VALUE), Integer.MIN_VALUE);
      for (Map<String, ConfigValue> settings : product(sweep, arm)) {
        try {
          points.add(point(label, references, settings, rules, seed, seeds));
        } catch (RunConfigException refusal) {
          if (!reportsRefusals) {
            throw refusal;
          }
          refused.add(label + refusal(settings, refusal));
        }
        if (points.size() > MAX_POINTS) {
          throw new RunConfigException(
              file.place(sweepBlock.origin())
                  + "sweep: more than "
                  + MAX_POINTS
                  + " points; shorten a list");
        }
      }
    }
    return points;
  }

  /**
   * Describes a rejected point: topology and learner count, which the label omits, and the reason.
   */
  private static String refusal(Map<String, ConfigValue> settings, RunConfigException reason) {
    String graph =
        settings.containsKey("run.topology")
            ? " on " + ExperimentText.text(settings.get("run.topology"))
            : "";
    String learners =
        settings.containsKey("run.learners")
            ? " of " + ExperimentText.text(settings.get("run.learners"))
            : "";
    return graph + learners + ": " + reason.getMessage().replaceFirst("^.*algorithm.name: ", "");
  }

  private List<Map<String, ConfigValue>> rules() {
    List<Map<String, ConfigValue>> rules = new ArrayList<>();
    for (ConfigObject block : file.blocks("from", List.of())) {
      Map<String, ConfigValue> rule = ExperimentText.leaves(block, "");
      file.requireKnown(rule, plus(engine.known(rule.keySet()), SEEDS), "from.");
      if (!rule.containsKey(engine.learnersKey())) {
        throw new RunConfigException(
            file.place(block.origin())
                + "from: give the learner count from which the block applies, such as "
                + engine.learnersKey()
                + " = 100000");
      }
      rules.add(rule);
    }
    return rules;
  }

  private SweepPoint point(
      String label,
      Map<String, String> references,
      Map<String, ConfigValue> settings,
      List<Map<String, ConfigValue>> rules,
      int seed,
      int seeds) {
    int learners = file.whole(settings, engine.learnersKey(), 1, 1);
    Map<String, ConfigValue> chosen = new LinkedHashMap<>(settings);
    int runs = seeds;
    for (Map<String, ConfigValue> rule : rules) {
      if (learners < file.whole(rule, engine.learnersKey(), 1, 1)) {
        continue;
      }
      // A theory-only arm stays theory-only.
      runs = seeds == 0 ? 0 : file.whole(rule, SEEDS, runs, 1);
      chosen.putAll(rule);
    }
    chosen.remove(SEEDS);
    chosen.put(engine.learnersKey(), settings.get(engine.learnersKey()));
    mentioned.addAll(chosen.keySet());
    return new SweepPoint(
        label,
        engine.trial(new PointSettings(chosen, this::place), seed, wanted),
        seed,
        runs == 0 ? 0 : seedsForAll.orElse(runs),
        references,
        false);
  }

  private List<Map<String, ConfigValue>> product(
      Map<String, ConfigValue> sweep, Map<String, ConfigValue> arm) {
    Map<String, ConfigValue> written = new HashMap<>();
    engine
        .keys(Set.of())
        .forEach(key -> written.put(key.key(), ConfigValueFactory.fromAnyRef(key.fallback())));
    written.putAll(sweep);
    written.putAll(arm);
    List<Map<String, ConfigValue>> all = List.of(Map.of());
    for (String key :
        engine.known(written.keySet()).stream().filter(written::containsKey).toList()) {
      ConfigValue values = written.get(key);
      List<ConfigValue> entries = ExperimentText.entries(values);
      boolean isOneValue =
          engine.takesList(key) && entries.stream().noneMatch(ConfigList.class::isInstance);
      List<ConfigValue> each = isOneValue ? List.of(values) : entries;
      if (each.isEmpty()) {
        throw file.refused(values, key, "an empty list leaves nothing to run");
      }
      List<Map<String, ConfigValue>> longer = new ArrayList<>();
      for (Map<String, ConfigValue> settings : all) {
        for (ConfigValue value : each) {
          Map<String, ConfigValue> one = new LinkedHashMap<>(settings);
          one.put(key, value);
          longer.add(one);
        }
      }
      all = longer;
    }
    String learnersKey = engine.learnersKey();
    if (!sweep.containsKey(learnersKey) && !arm.containsKey(learnersKey)) {
      for (Map<String, ConfigValue> settings : all) {
        engine
            .impliedLearners(settings)
            .ifPresent(count -> settings.put(learnersKey, ConfigValueFactory.fromAnyRef(count)));
      }
    }
    return all;
  }

  private static List<String> plus(List<String> keys, String... more) {
    List<String> all = new ArrayList<>(keys);
    all.addAll(List.of(more));
    return all;
  }

  /**
   * Formats a location. An unset key is attributed to {@code measure}, whose metrics require it.
   */
  private String place(ConfigOrigin origin) {
    return file.place(origin == null ? file.needed("measure").origin() : origin);
  }
}
