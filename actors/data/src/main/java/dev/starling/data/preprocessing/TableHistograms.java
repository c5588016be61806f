package dev.starling.data.preprocessing;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A mergeable summary of a table, from which the knots and the category counts of a model follow.
 *
 * @param rows all rows, including those with a missing value
 * @param histograms in the order of the schema: one for each categorical column, in which an
 *     unknown category has the index after the last, and one for each other feature
 */
public record TableHistograms(long rows, List<FeatureHistogram> histograms) {
  /** The scaled values over which the rows of an unknown table are assumed to spread. */
  private static final double ASSUMED_RANGE = 6;

  private static final int ASSUMED_BINS = 65;

  public TableHistograms {
    histograms = List.copyOf(histograms);
  }

  /**
   * Counts the values of a dense table.
   *
   * @param binning must leave a feature few distinct numbers; see {@link FeatureHistogram#binned}
   */
  public static TableHistograms of(
      DataSchema schema, DataSet table, UnaryOperator<float[]> binning) {
    List<FeatureHistogram> histograms = new ArrayList<>();
    for (Part part : parts(schema)) {
      histograms.add(
          FeatureHistogram.of(
              part.categories > 0
                  ? part.categoriesIn(table)
                  : binning.apply(table.numbers(part.feature))));
    }
    return new TableHistograms(table.size(), histograms);
  }

  /** Returns a stand-in for a table that is not released, with evenly spread, unscaled values. */
  public static TableHistograms assumed(DataSchema schema, long rows) {
    List<FeatureHistogram> histograms = new ArrayList<>();
    for (Part part : parts(schema)) {
      float[] values = new float[part.categories > 0 ? part.categories : ASSUMED_BINS];
      for (int i = 0; i < values.length; i++) {
        double scaled = ASSUMED_RANGE * (i / (ASSUMED_BINS - 1.0) - 0.5);
        double unscaled =
            Math.max(-Float.MAX_VALUE, Math.min(Float.MAX_VALUE, part.scale.undo(scaled)));
        values[i] = part.categories > 0 ? i : (float) unscaled;
      }
      float[] distinct = FeatureHistogram.of(values).values();
      int[] counts = new int[distinct.length];
      Arrays.fill(counts, (int) Math.max(1, Math.min(Integer.MAX_VALUE, rows / counts.length)));
      histograms.add(new FeatureHistogram(distinct, counts));
    }
    return new TableHistograms(rows, histograms);
  }

  /** Returns whether these can be the histograms of a table with that schema. */
  public boolean fit(DataSchema schema) {
    List<Part> parts = parts(schema);
    boolean fits = rows > 0 && rows <= Integer.MAX_VALUE && parts.size() == histograms.size();
    for (int i = 0; fits && i < parts.size(); i++) {
      int categories = parts.get(i).categories;
      for (float value : histograms.get(i).values()) {
        fits &= categories == 0 || (value >= 0 && value <= categories && value == (int) value);
      }
    }
    return fits;
  }

  /** Returns the histograms of both tables, which must have one schema. */
  public TableHistograms plus(TableHistograms other) {
    return new TableHistograms(
        rows + other.rows,
        IntStream.range(0, histograms.size())
            .mapToObj(i -> histograms.get(i).plus(other.histograms.get(i)))
            .toList());
  }

  /** Returns the parts of a schema, of which each has one histogram. */
  public static List<Part> parts(DataSchema schema) {
    List<Part> parts = new ArrayList<>();
    int first = 0;
    for (FeatureColumn column : schema.columns()) {
      for (int i = 0; i < (column.isCategorical() ? 1 : column.features()); i++) {
        parts.add(new Part(first + i, column.categories().size(), column.scales().get(i)));
      }
      first += column.features();
    }
    return parts;
  }

  /**
   * A categorical column, or one feature of a number or a time.
   *
   * @param feature the position of the first feature in the schema
   * @param categories 0 unless the column is categorical
   */
  public record Part(int feature, int categories, Scale scale) {
    /** Returns each row's category, or {@code categories} for an unknown one. */
    public float[] categoriesIn(DataSet table) {
      boolean isOneHot = table.layout().isOneHot(table.layout().valueOf(feature));
      IntToDoubleFunction values = table.storedValues(feature);
      float[] found = new float[table.size()];
      for (int row = 0; row < found.length; row++) {
        float stored = (float) values.applyAsDouble(row);
        // A column of one category is stored as 0 or 1.
        float index = isOneHot ? stored - feature : 1 - stored;
        found[row] = index < 0 ? categories : index;
      }
      return found;
    }
  }
}
