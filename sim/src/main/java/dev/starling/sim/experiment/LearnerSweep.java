package dev.starling.sim.experiment;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import dev.starling.algorithm.custom.Metric;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.config.AlgorithmKeys;
import dev.starling.config.RunConfigException;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.stored.Releases;
import dev.starling.stored.RunMigration;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sweep engine that trains real learners in virtual time and can vary any run configuration key;
 * the {@code trial} keys control the measurement. A number may be a {@link RateFormula}. A
 * list-valued key is swept with a list of lists. Immutable.
 */
final class LearnerSweep implements SweepEngine {
  static final String METHOD = "trial.method";
  static final String BURN_IN = "trial.burn-in";
  static final String REPEATS = "trial.repeats";

  static final String STEP_SIZES = "trial.step-sizes";
  static final String STEP_SIZE_FACTOR = "trial.step-size-factor";
  static final String CONDITION = "trial.condition";

  static final String TARGET_ACCURACY = "trial.target-accuracy";
  private static final String LEARNERS = "run.learners";
  private static final Map<String, String> OWN =
      Map.of(
          METHOD, "gossip, isolated, centralised or synchronous",
          BURN_IN, "seconds excluded from time averages",
          REPEATS, "runs averaged per seed",
          STEP_SIZES, "candidate learning rates; the best on the validation set is used",
          STEP_SIZE_FACTOR,
              "factor by which the candidates are extended until the best is not at an edge",
          CONDITION, "fault or load scenario; the learning rate is tuned without it",
          TARGET_ACCURACY, "test accuracy that the worst learner must reach");

  private final TrialHost host;
  private final List<CustomFigure> customFigures;

  LearnerSweep(TrialHost host) {
    this(host, List.of());
  }

  private LearnerSweep(TrialHost host, List<CustomFigure> customFigures) {
    this.host = host;
    this.customFigures = customFigures;
  }

  @Override
  public List<String> known() {
    List<String> known = new ArrayList<>(Keys.names());
    known.remove("run.seed");
    // The learner count varies fastest, so that the points of a curve are adjacent.
    known.remove(LEARNERS);
    known.addAll(
        List.of(
            METHOD,
            BURN_IN,
            REPEATS,
            STEP_SIZES,
            STEP_SIZE_FACTOR,
            CONDITION,
            TARGET_ACCURACY,
            LEARNERS));
    return known;
  }

  /**
   * Adds the algorithm settings. Those of release 0.2 come first, as in the columns of stored rows.
   */
  @Override
  public List<String> known(Set<String> written) {
    List<String> settings =
        Stream.concat(
                RunMigration.sharedSettings().stream().filter(written::contains),
                written.stream().filter(AlgorithmKeys::isSetting).sorted())
            .distinct()
            .toList();
    List<String> known = known();
    known.addAll(known.indexOf("algorithm.name") + 1, settings);
    return known;
  }

  @Override
  public List<SweepKey> keys(Set<String> mentioned) {
    return known(mentioned).stream()
        .filter(key -> mentioned.contains(key) || key.equals(LEARNERS))
        .<SweepKey>map(key -> new RunKey(key, meaning(key)))
        .toList();
  }

  @Override
  public String learnersKey() {
    return LEARNERS;
  }

  @Override
  public boolean isOneValue(String key, ConfigValue value) {
    return Keys.find(key).filter(declared -> declared.type() == Key.Type.NUMBERS).isPresent()
        && value instanceof ConfigList list
        && list.stream().noneMatch(ConfigList.class::isInstance);
  }

  @Override
  public List<SweptFigure> figures() {
    return Stream.<SweptFigure>concat(Arrays.stream(LearnerFigure.values()), customFigures.stream())
        .toList();
  }

  /** Classes that declare the same name share the metric, under the first one's title. */
  @Override
  public SweepEngine withMetricsOf(
      List<ConfigValue> algorithmNames, Function<ConfigOrigin, String> place) {
    Map<String, CustomFigure> found = new TreeMap<>();
    for (ConfigValue value : algorithmNames) {
      String name = ExperimentText.text(value);
      List<Metric> metrics;
      try {
        metrics = AlgorithmRegistry.find(name).map(AlgorithmSpec::metrics).orElse(List.of());
      } catch (IllegalArgumentException unusable) {
        // The points of this algorithm are refused, with this reason.
        continue;
      }
      for (Metric metric : metrics) {
        CustomFigure figure = new CustomFigure(metric.name(), metric.title());
        if (isTaken(figure.column())) {
          throw new RunConfigException(
              "%s%s declares the metric %s, but the results already have such a column; rename it"
                  .formatted(place.apply(value.origin()), name, metric.name()));
        }
        found.putIfAbsent(metric.name(), figure);
      }
    }
    return new LearnerSweep(host, List.copyOf(found.values()));
  }

  private boolean isTaken(String column) {
    return List.of("arm", "seed", "theory_kind", Releases.COLUMN).contains(column)
        || column.endsWith("_theory")
        || column.startsWith("algorithm_")
        || Arrays.stream(LearnerFigure.values()).anyMatch(figure -> figure.column().equals(column))
        || known().stream().anyMatch(key -> new RunKey(key, "").column().equals(column));
  }

  @Override
  public Trial trial(PointSettings settings, long seed, Set<SweptFigure> wanted) {
    List<LearnerFigure> figures =
        Arrays.stream(LearnerFigure.values()).filter(wanted::contains).toList();
    return new LearnerReader(settings).trial(host, figures, customFigures, seed);
  }

  @Override
  public void resumeIn(Path directory, String release) {
    host.resumeIn(directory, release);
  }

  private String meaning(String key) {
    if (AlgorithmKeys.isSetting(key)) {
      return key;
    }
    return OWN.containsKey(key) ? OWN.get(key) : Keys.named(key).description();
  }

  /** A run configuration key or a {@code trial} key. */
  private record RunKey(String key, String meaning) implements SweepKey {
    private static final Set<String> TECHNICAL =
        Set.of(
            "run.seconds",
            "data.source",
            "trial.burn-in",
            "trial.repeats",
            "trial.method",
            "trial.step-sizes",
            "trial.step-size-factor");

    @Override
    public String fallback() {
      return Keys.named(key).example();
    }

    /** Returns the first clause of the key's description. */
    @Override
    public String title() {
      return meaning.split("[;.] |[;.]$", 2)[0];
    }

    @Override
    public boolean isTechnical() {
      return TECHNICAL.contains(key) || key.startsWith("measuring.");
    }
  }
}
