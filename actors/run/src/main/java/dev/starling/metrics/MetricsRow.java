package dev.starling.metrics;

import dev.starling.measure.LearnerScore;
import dev.starling.measure.MetricSpread;
import dev.starling.measure.RunProgress;
import dev.starling.measure.Spread;
import dev.starling.run.RunDescription;
import dev.starling.run.RunLaw;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One row of {@code metrics.csv}. {@link MetricsColumn} defines the cells. The named accessors are
 * shorthands for frequently read columns; a new column needs none. Immutable.
 *
 * @param cells the non-empty cells: {@code Long} for counts and ids, otherwise a finite {@code
 *     Double}
 * @param custom the metrics of the user's model and algorithm over the learners, by name
 */
public record MetricsRow(Map<MetricsColumn, Number> cells, Map<String, Spread> custom) {
  private static final List<String> PARTS = List.of(".min", ".median", ".max");

  /**
   * Drops values that are null or not finite, and converts the others to their column's type.
   *
   * @throws IllegalArgumentException if the run time is missing or negative
   */
  public MetricsRow {
    Map<MetricsColumn, Number> known = new EnumMap<>(MetricsColumn.class);
    cells.forEach((column, value) -> {
      if (value != null && column.kind() == MetricsColumn.Kind.WHOLE) {
        known.put(column, value.longValue());
      } else if (value != null && Double.isFinite(value.doubleValue())) {
        known.put(column, value.doubleValue());
      }
    });
    cells = Collections.unmodifiableMap(known);
    custom = Collections.unmodifiableMap(new LinkedHashMap<>(custom));
    double seconds = required(cells, MetricsColumn.SECONDS);
    if (seconds < 0) {
      throw new IllegalArgumentException("seconds is " + seconds + ", must be at least 0");
    }
  }

  /** Creates a row without metrics of the user's. */
  public MetricsRow(Map<MetricsColumn, Number> cells) {
    this(cells, Map.of());
  }

  /** Returns the titles of the columns with the minimum, median and maximum of a user's metric. */
  static List<String> titlesOf(String metric) {
    return PARTS.stream().map(part -> metric + part).toList();
  }

  /** Returns the user's metrics that have columns among these. */
  static List<String> metricsIn(List<String> titles) {
    return titles.stream()
        .map(title -> title.replaceFirst("\\.[a-z]+$", ""))
        .distinct()
        .filter(name -> titles.containsAll(titlesOf(name)))
        .toList();
  }

  /** Returns the non-empty cells by the titles of their columns. */
  public Map<String, Number> byTitle() {
    Map<String, Number> all = new LinkedHashMap<>();
    cells.forEach((column, value) -> all.put(column.title(), value));
    custom.forEach((name, spread) -> {
      List<String> titles = titlesOf(name);
      all.put(titles.get(0), spread.min());
      all.put(titles.get(1), spread.median());
      all.put(titles.get(2), spread.max());
    });
    return all;
  }

  /** Returns the row that both hosts write for a progress. */
  public static MetricsRow of(RunProgress progress, RunDescription run, Memory memory) {
    boolean gossips = RunLaw.of(run).gossips();
    return of(
        new MetricsSample(progress, run.learners() > 1, gossips, run.clock().isPaced(), memory));
  }

  /** Returns the row of a run whose description is unknown, except for its number of learners. */
  public static MetricsRow of(RunProgress progress, int learners, Memory memory) {
    return of(new MetricsSample(progress, learners > 1, learners > 1, false, memory));
  }

  private static MetricsRow of(MetricsSample sample) {
    Map<MetricsColumn, Number> cells = new EnumMap<>(MetricsColumn.class);
    for (MetricsColumn column : MetricsColumn.values()) {
      cells.put(column, column.of(sample));
    }
    return new MetricsRow(cells).withCustom(sample.progress().metrics());
  }

  private MetricsRow withCustom(List<MetricSpread> metrics) {
    Map<String, Spread> all = new LinkedHashMap<>(custom);
    metrics.forEach(each -> all.put(each.name(), each.spread()));
    return new MetricsRow(cells, all);
  }

  /** Returns a row with only the run time and the mean number of updates. */
  public static MetricsRow at(double seconds, double updatesMean) {
    return new MetricsRow(
        Map.of(MetricsColumn.SECONDS, seconds, MetricsColumn.UPDATES_MEAN, updatesMean));
  }

  /** Returns a copy with one cell replaced; null empties the cell. */
  public MetricsRow with(MetricsColumn column, Number value) {
    Map<MetricsColumn, Number> changed = new EnumMap<>(cells);
    changed.put(column, value);
    return new MetricsRow(changed, custom);
  }

  /** Returns a copy whose accuracy, loss and metrics come from these validation scores. */
  public MetricsRow withScores(List<LearnerScore> scores) {
    return with(
            MetricsColumn.ACCURACY_MIN,
            MetricsColumn.ACCURACY_MEDIAN,
            MetricsColumn.ACCURACY_MAX,
            Spread.of(scores, LearnerScore::accuracy))
        .with(
            MetricsColumn.LOSS_MIN,
            MetricsColumn.LOSS_MEDIAN,
            MetricsColumn.LOSS_MAX,
            Spread.of(scores, LearnerScore::loss))
        .withCustom(MetricSpread.of(scores));
  }

  private MetricsRow with(MetricsColumn min, MetricsColumn median, MetricsColumn max, Spread to) {
    return to == null ? this : with(min, to.min()).with(median, to.median()).with(max, to.max());
  }

  /** Returns a copy without the cells that are measured over the time since the previous row. */
  public MetricsRow withoutRates() {
    Map<MetricsColumn, Number> kept = new EnumMap<>(cells);
    kept.keySet().removeIf(column -> column.kind() == MetricsColumn.Kind.INTERVAL);
    return new MetricsRow(kept, custom);
  }

  /** Returns a cell's value; null if the cell is empty. */
  public Double number(MetricsColumn column) {
    Number value = cells.get(column);
    return value == null ? null : value.doubleValue();
  }

  /** Returns a count; 0 if the cell is empty, as in a file that is older than the column. */
  public long count(MetricsColumn column) {
    return cells.getOrDefault(column, 0L).longValue();
  }

  public double seconds() {
    return number(MetricsColumn.SECONDS);
  }

  /** Returns the mean updates per learner; NaN if the cell is empty. */
  public double updatesMean() {
    return cells.getOrDefault(MetricsColumn.UPDATES_MEAN, Double.NaN).doubleValue();
  }

  public long updatesMin() {
    return count(MetricsColumn.UPDATES_MIN);
  }

  /** Returns whether the gossip columns are filled, which they are not in a run without gossip. */
  public boolean hasGossip() {
    return cells.containsKey(MetricsColumn.PUSHES_SENT);
  }

  /** Returns validation accuracy over learners; null for regression or before any evaluation. */
  public Spread accuracy() {
    return spread(
        MetricsColumn.ACCURACY_MIN, MetricsColumn.ACCURACY_MEDIAN, MetricsColumn.ACCURACY_MAX);
  }

  /** Returns validation loss over learners; null before any evaluation. */
  public Spread loss() {
    return spread(MetricsColumn.LOSS_MIN, MetricsColumn.LOSS_MEDIAN, MetricsColumn.LOSS_MAX);
  }

  public Double consensusRms() {
    return number(MetricsColumn.CONSENSUS_RMS);
  }

  /** Returns the share of its time that a lane has worked, over lanes; null in a simulation. */
  public Spread laneBusy() {
    return spread(
        MetricsColumn.LANE_BUSY_MIN, MetricsColumn.LANE_BUSY_MEDIAN, MetricsColumn.LANE_BUSY_MAX);
  }

  private Spread spread(MetricsColumn min, MetricsColumn median, MetricsColumn max) {
    return cells.containsKey(min)
        ? new Spread(number(min), required(cells, median), required(cells, max))
        : null;
  }

  /**
   * Checks a row that was read from a file, and returns it.
   *
   * @throws IllegalArgumentException if a minimum, median and maximum are incomplete or out of
   *     order
   */
  @SuppressWarnings("ReturnValueIgnored") // The accessors check their cells.
  MetricsRow validated() {
    accuracy();
    loss();
    laneBusy();
    return this;
  }

  private static double required(Map<MetricsColumn, Number> cells, MetricsColumn column) {
    if (!cells.containsKey(column)) {
      throw new IllegalArgumentException(column.title() + " is empty, must be a finite number");
    }
    return cells.get(column).doubleValue();
  }

  /**
   * Memory of a process, in 10⁶ bytes.
   *
   * @param heapMegabytes heap in use, including garbage
   * @param residentMegabytes resident set size: heap, parameters and mapped logs; null if the
   *     operating system does not report it
   */
  public record Memory(Double heapMegabytes, Double residentMegabytes) {
    /** The empty cells of a simulation. */
    public static final Memory NONE = new Memory(null, null);
  }
}
