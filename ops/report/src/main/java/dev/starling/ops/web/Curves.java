package dev.starling.ops.web;

import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Downsampled metrics history for the live page: at most {@value #MAX_POINTS} evenly spaced rows,
 * plus the newest. When the buffer is full, every other row is dropped and the sampling stride
 * doubles. Used by one thread at a time.
 */
final class Curves {
  static final int MAX_POINTS = 400;

  private final List<MetricsRow> kept = new ArrayList<>();
  private MetricsRow newest;
  private long rows;
  private long stride = 1;

  void add(MetricsRow row) {
    newest = row;
    if (rows++ % stride != 0) {
      return;
    }
    if (kept.size() == MAX_POINTS) {
      List<MetricsRow> everyOther = new ArrayList<>();
      for (int i = 0; i < kept.size(); i += 2) {
        everyOther.add(kept.get(i));
      }
      kept.clear();
      kept.addAll(everyOther);
      stride *= 2;
    }
    kept.add(row);
  }

  void clear() {
    kept.clear();
    newest = null;
    rows = 0;
    stride = 1;
  }

  /** Returns the newest row; null before the first. */
  MetricsRow newest() {
    return newest;
  }

  private List<MetricsRow> points() {
    if (newest == null || kept.getLast().equals(newest)) {
      return kept;
    }
    List<MetricsRow> all = new ArrayList<>(kept);
    all.add(newest);
    return all;
  }

  /** Writes one array per metric, all of equal length, with null for unknown values. */
  void writeTo(ObjectNode json) {
    List<MetricsRow> points = points();
    put(json, "seconds", points, MetricsRow::seconds);
    put(json, "updates", points, row -> row.updatesMean());
    putSpread(json, "accuracy", points, MetricsRow::accuracy);
    putSpread(json, "loss", points, MetricsRow::loss);
    put(json, "staleness", points, row -> row.number(MetricsColumn.STALENESS_RECENT));
    put(json, "law", points, row -> row.number(MetricsColumn.STALENESS_LAW));
    put(json, "bytes", points, row -> row.cells().get(MetricsColumn.GOSSIP_BYTES));
  }

  private static void putSpread(
      ObjectNode json, String key, List<MetricsRow> points, Function<MetricsRow, Spread> spread) {
    if (points.stream().noneMatch(row -> spread.apply(row) != null)) {
      return;
    }
    ObjectNode parts = json.putObject(key);
    put(parts, "min", points, row -> part(spread.apply(row), Spread::min));
    put(parts, "median", points, row -> part(spread.apply(row), Spread::median));
    put(parts, "max", points, row -> part(spread.apply(row), Spread::max));
  }

  private static Double part(Spread spread, Function<Spread, Double> part) {
    return spread == null ? null : part.apply(spread);
  }

  private static void put(
      ObjectNode json, String key, List<MetricsRow> points, Function<MetricsRow, Number> figure) {
    ArrayNode values = json.putArray(key);
    for (MetricsRow row : points) {
      Number value = figure.apply(row);
      // Float precision suffices for display and halves the payload.
      values.add(value == null ? null : (Float) value.floatValue());
    }
  }
}
