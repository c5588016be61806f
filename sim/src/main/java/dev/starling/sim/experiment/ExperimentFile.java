package dev.starling.sim.experiment;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Parses an experiment from HOCON, and rejects unknown keys and values with file, line and key. Not
 * thread-safe. The keys are:
 *
 * <ul>
 *   <li>{@code claim}, {@code refuted-by} and {@code remark} (a note for readers of the results)
 *   <li>{@code engine}: {@code staleness} (versions only), {@code learners} (real training) or
 *       {@code groups} (members of a group)
 *   <li>{@code measure}: the metrics
 *   <li>{@code across}: the key on the x axis
 *   <li>{@code against}: a metric of {@code measure}, whose measured mean is the x axis instead
 *   <li>{@code ranking}: a sweep key; the arms are ranked for each of its values and each value of
 *       {@code across}, the simplest first among ties
 *   <li>{@code horizontal}, {@code vertical} and {@code axes}: see {@link PlotAxes}
 *   <li>{@code seed} and {@code seeds}
 *   <li>{@code sweep}: keys of the {@link SweepEngine}, each with a value or a list of values
 *   <li>{@code refusals}: with {@code end}, a point that cannot be run fails the experiment; with
 *       {@code told}, it is skipped and the results give the reason
 *   <li>{@code arms}: blocks with a {@code label}, which several may share, {@code seed}, {@code
 *       seeds}, {@code reference.METRIC} (a published figure and its source, as text), and keys
 *       that override those of {@code sweep}
 *   <li>{@code from}: blocks with a learner count, and overrides that apply from that count on
 *   <li>{@code templates}: blocks that are not read, but that arms can share by HOCON substitution
 * </ul>
 */
public final class ExperimentFile {
  private static final List<String> KEYS =
      List.of(
          "claim",
          "refuted-by",
          "remark",
          "engine",
          "measure",
          "across",
          "against",
          "ranking",
          "horizontal",
          "vertical",
          "axes",
          "seed",
          "seeds",
          "sweep",
          "arms",
          "from",
          "templates",
          "refusals");

  private final String name;
  private final ExperimentText file;
  private final OptionalInt seedsForAll;
  private final Map<String, SweepEngine> engines;

  private ExperimentFile(
      String name, ExperimentText file, OptionalInt seedsForAll, Map<String, SweepEngine> engines) {
    this.name = name;
    this.file = file;
    this.seedsForAll = seedsForAll;
    this.engines = engines;
  }

  /**
   * Reads an experiment file.
   *
   * @param sets overrides, such as {@code sweep.learners=[10, 100]}
   * @param seeds runs per point, except theory-only points; empty to use the file's value
   * @param engines the engines, by the names that an experiment file may choose
   */
  public static Experiment read(
      Path file, List<String> sets, OptionalInt seeds, Map<String, SweepEngine> engines) {
    return read(nameOf(file), ExperimentText.ofFile(file, sets), seeds, engines);
  }

  static String nameOf(Path file) {
    return String.valueOf(file.getFileName()).replaceFirst("\\.conf$", "");
  }

  static Experiment read(
      String name, ExperimentText text, OptionalInt seeds, Map<String, SweepEngine> engines) {
    return new ExperimentFile(name, text, seeds, engines).experiment();
  }

  private Experiment experiment() {
    file.requireKnown(file.root(), KEYS, "");
    SweepEngine engine =
        engines
            .get(file.choice("engine", "staleness", List.copyOf(engines.keySet())))
            .withMetricsOf(this::valuesOf, file::place);
    List<SweptFigure> figures = figures(engine);
    boolean reportsRefusals = file.choice("refusals", "end", List.of("end", "told")).equals("told");
    SweepPoints made =
        new SweepPoints(file, engine, Set.copyOf(figures), seedsForAll, reportsRefusals);
    List<SweepPoint> points = made.all();
    List<SweepKey> keys = engine.keys(made.mentioned());
    String across =
        file.choice(
            "across",
            defaultAcross(engine, keys, points),
            keys.stream().map(SweepKey::key).toList());
    Optional<SweepKey> ranking =
        file.optional("ranking") == null
            ? Optional.empty()
            : keyed(keys, file.choice("ranking", "", keys.stream().map(SweepKey::key).toList()));
    Optional<SweptFigure> against = against(figures);
    return new Experiment(
        name,
        ExperimentText.text(file.needed("claim")),
        ExperimentText.text(file.needed("refuted-by")),
        file.optional("remark") == null ? "" : ExperimentText.text(file.optional("remark")),
        engine,
        keys,
        figures,
        keyed(keys, across).orElseThrow(),
        against,
        ranking,
        PlotAxes.read(
            file,
            Stream.concat(Stream.of(across), against.stream().map(SweptFigure::key)).toList(),
            figures.stream().map(SweptFigure::key).toList()),
        points,
        made.refused(),
        file.root()
            .render(
                ConfigRenderOptions.defaults()
                    .setOriginComments(false)
                    .setJson(false)
                    .setFormatted(true)));
  }

  /** Returns every value of a key in the sweep, the arms and the from blocks. */
  private List<ConfigValue> valuesOf(String key) {
    List<ConfigObject> blocks =
        new ArrayList<>(List.of(file.object(file.optional("sweep"), "sweep")));
    blocks.addAll(file.blocks("arms", List.of()));
    blocks.addAll(file.blocks("from", List.of()));
    return blocks.stream()
        .flatMap(block -> Stream.ofNullable(ExperimentText.leaves(block, "").get(key)))
        .flatMap(value -> ExperimentText.entries(value).stream())
        .toList();
  }

  /** Returns the number of learners, unless it is fixed and another number is swept. */
  private String defaultAcross(SweepEngine engine, List<SweepKey> keys, List<SweepPoint> points) {
    List<String> swept =
        keys.stream()
            .filter(key -> !key.isTechnical())
            .filter(key -> points.stream().allMatch(point -> Double.isFinite(point.number(key))))
            .filter(key -> points.stream().map(point -> point.setting(key)).distinct().count() > 1)
            .map(SweepKey::key)
            .toList();
    return swept.isEmpty()
            || swept.contains(engine.learnersKey())
            || file.optional("ranking") != null
        ? engine.learnersKey()
        : swept.getLast();
  }

  private Optional<SweptFigure> against(List<SweptFigure> figures) {
    if (file.optional("against") == null) {
      return Optional.empty();
    }
    if (file.optional("ranking") != null) {
      throw file.refused(
          file.optional("against"), "against", "a ranking has no x axis; remove one of the two");
    }
    List<String> names = figures.stream().map(SweptFigure::key).toList();
    return Optional.of(figures.get(names.indexOf(file.choice("against", "", names))));
  }

  private static Optional<SweepKey> keyed(List<SweepKey> keys, String name) {
    return keys.stream().filter(key -> key.key().equals(name)).findFirst();
  }

  private List<SweptFigure> figures(SweepEngine engine) {
    ConfigValue measure = file.needed("measure");
    if (ExperimentText.entries(measure).isEmpty()) {
      throw file.refused(measure, "measure", "name at least one metric");
    }
    List<SweptFigure> figures = new ArrayList<>();
    for (ConfigValue value : ExperimentText.entries(measure)) {
      figures.add(
          engine.figures().stream()
              .filter(figure -> figure.key().equals(ExperimentText.text(value)))
              .findFirst()
              .orElseThrow(() ->
                  file.refused(
                      value, "measure", metricAdvice(engine, ExperimentText.text(value)))));
    }
    return figures;
  }

  /** Names the engine that has {@code metric}, or else the metrics of every engine. */
  private String metricAdvice(SweepEngine chosen, String metric) {
    StringBuilder advice = new StringBuilder(ExperimentText.oneOf(metrics(chosen)));
    for (Map.Entry<String, SweepEngine> other : engines.entrySet()) {
      List<String> metrics = metrics(other.getValue());
      if (metrics.contains(metric)) {
        return "needs engine = " + other.getKey();
      }
      if (!metrics(chosen).containsAll(metrics)) {
        advice.append(
            "; or, with engine = %s, one of %s"
                .formatted(other.getKey(), String.join(", ", metrics)));
      }
    }
    return advice.toString();
  }

  private static List<String> metrics(SweepEngine engine) {
    return engine.figures().stream().map(SweptFigure::key).toList();
  }
}
