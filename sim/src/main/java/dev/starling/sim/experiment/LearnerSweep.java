package dev.starling.sim.experiment;

import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.check.Check;
import dev.starling.config.AlgorithmKeys;
import dev.starling.config.RateFormula;
import dev.starling.config.RunConfigException;
import dev.starling.data.partition.PartitionsFile;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import dev.starling.model.TorchSpec;
import dev.starling.stored.Releases;
import dev.starling.stored.RunMigration;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sweep engine that trains real learners in virtual or real time and can vary any run configuration
 * key; the {@code trial} keys control the measurement. A number may be a {@link RateFormula}. A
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
  static final String TIME = "trial.time";
  private static final String LEARNERS = "run.learners";
  private static final List<RunKey> OWN =
      List.of(
          new RunKey(TIME, "virtual or real time"),
          new RunKey(METHOD, "gossip, isolated, centralised or synchronous"),
          new RunKey(BURN_IN, "seconds excluded from time averages"),
          new RunKey(REPEATS, "runs averaged per seed"),
          new RunKey(
              STEP_SIZES, "candidate learning rates; the best on the validation set is used"),
          new RunKey(
              STEP_SIZE_FACTOR,
              "factor by which the candidates are extended until the best is not at an edge"),
          new RunKey(CONDITION, "fault or load scenario; the learning rate is tuned without it"),
          new RunKey(TARGET_ACCURACY, "test accuracy that the worst learner must reach"));

  private final TrialHost host;
  private final List<SweptFigure> customFigures;

  LearnerSweep(TrialHost host) {
    this(host, List.of());
  }

  private LearnerSweep(TrialHost host, List<SweptFigure> customFigures) {
    this.host = host;
    this.customFigures = customFigures;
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
    List<String> known = new ArrayList<>(Keys.names());
    known.removeAll(List.of("run.seed", LEARNERS));
    OWN.forEach(own -> known.add(own.key));
    // The learner count varies fastest, so that the points of a curve are adjacent.
    known.add(LEARNERS);
    known.addAll(known.indexOf("algorithm.name") + 1, settings);
    return known;
  }

  @Override
  public List<SweepKey> keys(Set<String> mentioned) {
    return known(mentioned).stream()
        .filter(key ->
            mentioned.contains(key)
                || key.equals(LEARNERS)
                || (key.equals(TIME) && host.realNodes().isPresent()))
        .map(LearnerSweep::named)
        .toList();
  }

  @Override
  public String learnersKey() {
    return LEARNERS;
  }

  @Override
  public OptionalInt impliedLearners(Map<String, ConfigValue> settings) {
    return Optional.ofNullable(settings.get(Keys.SPLIT.name()))
        .flatMap(split -> PartitionsFile.of(ExperimentText.text(split)))
        .map(file -> OptionalInt.of(file.learners()))
        .orElse(OptionalInt.empty());
  }

  @Override
  public boolean takesList(String key) {
    return Keys.find(key).filter(declared -> declared.type() == Key.Type.NUMBERS).isPresent();
  }

  @Override
  public List<SweptFigure> figures() {
    return Stream.<SweptFigure>concat(Arrays.stream(LearnerFigure.values()), customFigures.stream())
        .toList();
  }

  /** Classes that declare the same name share the metric, under the first one's title. */
  @Override
  public SweepEngine withMetricsOf(
      Function<String, List<ConfigValue>> valuesOf, Function<ConfigOrigin, String> place) {
    Map<String, SweptFigure> found = new TreeMap<>();
    for (Key<String> key : List.of(Keys.ALGORITHM, Keys.MODEL)) {
      for (ConfigValue value : valuesOf.apply(key.name())) {
        String name = ExperimentText.text(value);
        try {
          for (SweptFigure figure : key.equals(Keys.MODEL) ? ofModel(name) : ofAlgorithm(name)) {
            Check.argument(
                !isTaken(figure.column()),
                "%s declares the metric %s, but the results already have such a column; rename it",
                name,
                figure.key());
            found.putIfAbsent(figure.key(), figure);
          }
        } catch (IllegalArgumentException unusable) {
          throw new RunConfigException(
              place.apply(value.origin()) + unusable.getMessage(), unusable);
        }
      }
    }
    return new LearnerSweep(host, List.copyOf(found.values()));
  }

  private static List<? extends SweptFigure> ofAlgorithm(String name) {
    return AlgorithmRegistry.find(name).stream()
        .flatMap(spec -> spec.metrics().stream())
        .map(metric -> new CustomFigure(metric.name(), metric.title()))
        .toList();
  }

  private static List<? extends SweptFigure> ofModel(String name) {
    return TorchSpec.metricsOf(name).stream().flatMap(ModelMetricFigure::of).toList();
  }

  @Override
  public boolean recordsRecipes() {
    return true;
  }

  private boolean isTaken(String column) {
    return List.of("arm", "seed", "theory_kind", "recipe", SHORTFALL.column(), Releases.COLUMN)
            .contains(column)
        || column.endsWith("_theory")
        || column.startsWith("algorithm_")
        || Arrays.stream(LearnerFigure.values()).anyMatch(figure -> figure.column().equals(column))
        || known(Set.of()).stream().anyMatch(key -> new RunKey(key, "").column().equals(column));
  }

  @Override
  public Trial trial(PointSettings settings, long seed, Set<SweptFigure> wanted) {
    // A user's metrics have their curves along with the loss.
    boolean wantsCustom = customFigures.stream().anyMatch(wanted::contains);
    List<LearnerFigure> measured =
        Arrays.stream(LearnerFigure.values())
            .filter(
                each -> wanted.contains(each) || (wantsCustom && each == LearnerFigure.MEAN_LOSS))
            .toList();
    Trial trial = new LearnerReader(settings).trial(host, measured, figures(), checks(), seed);
    for (SweptFigure figure : customFigures) {
      if (figure instanceof CustomFigure && trial.isRealTime() && wanted.contains(figure)) {
        throw settings.placed(figure.refusalInRealTime());
      }
    }
    return trial;
  }

  @Override
  public List<SweepCheck> checks() {
    return host.realNodes().isPresent() ? List.of(SHORTFALL) : List.of();
  }

  @Override
  public void resumeIn(Path directory, String release) {
    host.resumeIn(directory, release);
  }

  private static SweepKey named(String key) {
    return OWN.stream()
        .filter(own -> own.key.equals(key))
        .findFirst()
        .orElseGet(() ->
            new RunKey(key, AlgorithmKeys.isSetting(key) ? key : Keys.named(key).description()));
  }

  /** A run configuration key or a {@code trial} key. */
  private record RunKey(String key, String meaning) implements SweepKey {
    private static final Set<String> TECHNICAL =
        Set.of(
            "run.seconds", "data.source", BURN_IN, REPEATS, METHOD, STEP_SIZES, STEP_SIZE_FACTOR);

    @Override
    public String fallback() {
      return key.equals(TIME) ? "real" : Keys.named(key).example();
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
