package dev.starling.data.drift;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.RowLayout;
import dev.starling.data.Target;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A uniform sample of streamed rows (reservoir sampling, Vitter's algorithm R). It depends only on
 * the rows and their order. Used by one thread.
 */
final class RowSample {
  private static final int MAX_ROWS = 10_000;
  private static final int MAX_CELLS = 1_000_000;

  private final List<FeatureColumn> columns;
  private final int[] firstFeatures;

  /** Columns × rows; see {@link ColumnSample#of}. */
  private final float[][] cells;

  private final RandomStream random = RandomStream.named(0, "drift", 0);
  private long seen;

  /**
   * @param hasTargets whether the rows have targets; a regression's is then the last column
   */
  RowSample(DataSchema schema, boolean hasTargets) {
    columns = new ArrayList<>(schema.columns());
    firstFeatures = schema.firstFeatures();
    Target target = schema.target();
    if (hasTargets && target.isNumber()) {
      columns.add(FeatureColumn.ofNumbers(target.name(), target.scale().mean(), target.scale()));
    }
    cells = new float[columns.size()][Math.max(1, Math.min(MAX_ROWS, MAX_CELLS / columns.size()))];
  }

  /** Offers dense rows in the schema's encoding. */
  void add(DataSet rows) {
    int capacity = cells[0].length;
    int[] positions = Arrays.stream(firstFeatures).map(rows.layout()::valueOf).toArray();
    for (int row = 0; row < rows.size(); row++, seen++) {
      long slot = seen < capacity ? seen : (long) (random.nextDouble() * (seen + 1));
      for (int i = 0; slot < capacity && i < cells.length; i++) {
        cells[i][(int) slot] =
            i < positions.length ? cell(rows, row, positions[i]) : rows.target(row);
      }
    }
  }

  private static float cell(DataSet rows, int row, int position) {
    RowLayout layout = rows.layout();
    float stored = rows.storedRows()[row * layout.values() + position];
    if (layout.isOneHot(position)) {
      return stored < 0 ? -1 : stored - layout.firstFeature(position);
    }
    return rows.isMissing(row, position) ? Float.NaN : stored;
  }

  List<ColumnSample> columns() {
    int rows = (int) Math.min(seen, cells[0].length);
    return IntStream.range(0, cells.length)
        .parallel()
        .mapToObj(i -> ColumnSample.of(columns.get(i), Arrays.copyOf(cells[i], rows)))
        .toList();
  }
}
