package dev.starling.model;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.RowLayout;
import dev.starling.data.Scale;
import dev.starling.data.preprocessing.FeatureHistogram;
import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Fits the constants of the embeddings: the quantiles of each number, and the rows of each
 * category. The result depends only on the data, so all nodes of a run agree on it. Stateless.
 *
 * <p>A number becomes up to 4 values. It has one bin per {@value #ROWS_PER_BIN} rows, and at most
 * {@value #MAX_BINS}, before wide bins are split. Its spread is the interquartile range over
 * {@value #NORMAL_IQR}. A category becomes up to {@value #MAX_CATEGORICAL_WIDTH} values, and no
 * more than the column has categories, or rows per category. Values outside the kept categories
 * share the vector of the unknown category.
 */
public final class EmbeddingFit {
  static final int MAX_BINS = 512;
  private static final int ROWS_PER_BIN = 32;
  private static final int MAX_CATEGORICAL_WIDTH = 8;

  /**
   * A wide bin is split into equal parts of at least this many mean widths, and no more than it has
   * distinct values. An embedding rises by about as much in each bin, so it could not follow a
   * target across the few bins that the quantiles give a heavy tail.
   */
  private static final double WIDE_BIN = 2;

  /** More rows are subsampled for the inner knots. */
  private static final int QUANTILE_ROWS = 20_000;

  /** The interquartile range of the standard normal distribution. */
  private static final double NORMAL_IQR = 1.349;

  private EmbeddingFit() {}

  /**
   * Fits the embeddings on the whole training set.
   *
   * @param splitsWideBins false for knots at the quantiles alone
   * @throws IllegalArgumentException if the data are sparse, or have scaled categories
   */
  public static List<ColumnEmbedding> of(DataSchema schema, DataSet train, boolean splitsWideBins) {
    requireColumns(schema, train);
    int[] rowsOfFeatures = new int[train.features()];
    RowLayout layout = train.layout();
    for (int row = 0; row < train.size(); row++) {
      for (int value = 0; value < layout.values(); value++) {
        float stored = train.storedRows()[row * layout.values() + value];
        if (layout.isOneHot(value) ? stored >= 0 : stored == 1) {
          rowsOfFeatures[layout.isOneHot(value) ? (int) stored : layout.firstFeature(value)]++;
        }
      }
    }
    return of(schema, train, rowsOfFeatures, train.size(), splitsWideBins);
  }

  /**
   * Fits the embeddings on a sample of the training set.
   *
   * @param rowsOfFeatures for each one-hot feature, its rows in the whole training set
   * @param rows the size of the whole training set
   */
  public static List<ColumnEmbedding> of(
      DataSchema schema, DataSet sample, int[] rowsOfFeatures, long rows, boolean splitsWideBins) {
    requireColumns(schema, sample);
    return TableHistograms.parts(schema).stream()
        .map(part ->
            part.categories() > 0
                ? categorical(
                    part.feature(),
                    Arrays.copyOfRange(
                        rowsOfFeatures, part.feature(), part.feature() + part.categories()),
                    rows)
                : numeric(part.feature(), sortedValues(sample, part.feature()), splitsWideBins))
        .toList();
  }

  /**
   * Fits the embeddings on the merged summaries of tables that cannot be pooled.
   *
   * @param summary of unscaled numbers; must {@link TableHistograms#fit} the schema
   */
  public static List<ColumnEmbedding> of(DataSchema schema, TableHistograms summary) {
    requireUnscaledCategories(schema);
    List<ColumnEmbedding> embeddings = new ArrayList<>();
    for (TableHistograms.Part part : TableHistograms.parts(schema)) {
      FeatureHistogram histogram = summary.histograms().get(embeddings.size());
      embeddings.add(
          part.categories() > 0
              ? categorical(part.feature(), rowsOfCategories(histogram, part), summary.rows())
              : numeric(part.feature(), sortedValues(histogram, part.scale()), true));
    }
    return List.copyOf(embeddings);
  }

  private static int[] rowsOfCategories(FeatureHistogram histogram, TableHistograms.Part column) {
    int[] rows = new int[column.categories() + 1];
    for (int bin = 0; bin < histogram.values().length; bin++) {
      rows[(int) histogram.values()[bin]] = histogram.counts()[bin];
    }
    return Arrays.copyOf(rows, column.categories());
  }

  /** Returns whether the embeddings are those of the schema's columns, in their order. */
  public static boolean matches(List<ColumnEmbedding> embeddings, DataSchema schema) {
    List<TableHistograms.Part> parts = TableHistograms.parts(schema);
    boolean matches = parts.size() == embeddings.size();
    for (int i = 0; matches && i < parts.size(); i++) {
      ColumnEmbedding embedding = embeddings.get(i);
      int categories = embedding instanceof ColumnEmbedding.Numeric ? 0 : embedding.entries() - 1;
      matches =
          embedding.feature() == parts.get(i).feature() && categories == parts.get(i).categories();
    }
    return matches;
  }

  private static void requireColumns(DataSchema schema, DataSet data) {
    if (data.isSparse()) {
      throw new IllegalArgumentException(
          "the model tabular needs dense columns, but the data are sparse; add ?scale=standard to the file name, or use logistic, softmax, linear or mlp");
    }
    requireUnscaledCategories(schema);
  }

  /** Refuses a schema whose categories are scaled, since an embedding looks them up. */
  public static void requireUnscaledCategories(DataSchema schema) {
    for (FeatureColumn column : schema.columns()) {
      if (column.isCategorical() && !column.scales().stream().allMatch(Scale.NONE::equals)) {
        throw new IllegalArgumentException(
            "the model tabular embeds categories: remove the 'scales' of column '%s' from the schema"
                .formatted(column.name()));
      }
    }
  }

  private static ColumnEmbedding categorical(int feature, int[] rowsOfCategories, long allRows) {
    int categories = rowsOfCategories.length;
    int[] rows = Arrays.copyOf(rowsOfCategories, categories + 1);
    long others = allRows - Arrays.stream(rows).asLongStream().sum();
    rows[categories] = (int) Math.max(0, Math.min(Integer.MAX_VALUE, others));
    // A category's rows cannot determine more values than they are, and every push sends them all.
    long width = Math.min(Math.min(MAX_CATEGORICAL_WIDTH, categories), allRows / categories);
    return new ColumnEmbedding.Categorical(feature, (int) Math.max(1, width), rows);
  }

  /**
   * Returns a sample of the values that are not missing, with their minimum and maximum; a single 0
   * if all are missing.
   */
  private static float[] sortedValues(DataSet data, int feature) {
    int value = data.layout().valueOf(feature);
    float[] known = new float[data.size()];
    int count = 0;
    float min = Float.POSITIVE_INFINITY;
    float max = Float.NEGATIVE_INFINITY;
    for (int row = 0; row < data.size(); row++) {
      if (!data.isMissing(row, value)) {
        known[count] = data.storedRows()[row * data.layout().values() + value];
        min = Math.min(min, known[count]);
        max = Math.max(max, known[count++]);
      }
    }
    if (count == 0) {
      return new float[1];
    }
    // A fixed stride could meet the period of a sorted table.
    RandomStream random = RandomStream.named(0, "quantiles", feature);
    float[] sample = Arrays.copyOf(known, Math.min(count, QUANTILE_ROWS));
    for (int i = 0; count > sample.length && i < sample.length; i++) {
      sample[i] = known[random.nextInt(count)];
    }
    Arrays.sort(sample);
    sample[0] = min;
    sample[sample.length - 1] = max;
    return sample;
  }

  private static float[] sortedValues(FeatureHistogram histogram, Scale scale) {
    if (histogram.rows() == 0) {
      return new float[1];
    }
    float[] sample = histogram.quantiles((int) Math.min(histogram.rows(), QUANTILE_ROWS));
    for (int i = 0; i < sample.length; i++) {
      sample[i] = Math.max(-Float.MAX_VALUE, Math.min(Float.MAX_VALUE, scale.apply(sample[i])));
    }
    return sample;
  }

  private static ColumnEmbedding numeric(int feature, float[] sorted, boolean splitsWideBins) {
    int bins = Math.max(1, Math.min(MAX_BINS, sorted.length / ROWS_PER_BIN));
    double widest =
        splitsWideBins
            ? WIDE_BIN * ((double) sorted[sorted.length - 1] - sorted[0]) / bins
            : Double.POSITIVE_INFINITY;
    float[] knots = new float[2 * bins + 1];
    knots[0] = sorted[0];
    int count = 1;
    for (int bin = 0; bin < bins; bin++) {
      int from = quantileIndex(sorted, bin, bins);
      int to = quantileIndex(sorted, bin + 1, bins);
      double width = (double) sorted[to] - sorted[from];
      int parts = Math.max(1, Math.min((int) (width / widest), rises(sorted, from, to)));
      for (int part = 1; part <= parts; part++) {
        float knot = part == parts ? sorted[to] : (float) (sorted[from] + width * part / parts);
        if (knot > knots[count - 1]) {
          knots[count++] = knot;
        }
      }
    }
    if (count == 1) {
      // A constant column can still be missing.
      knots[count++] = knots[0] + Math.max(1, Math.ulp(knots[0]));
    }
    return new ColumnEmbedding.Numeric(
        feature,
        Math.min(ColumnEmbedding.Numeric.MAX_WIDTH, count - 1),
        Arrays.copyOf(knots, count),
        quantile(sorted, 1, 2),
        spread(sorted));
  }

  /** Counts the distinct values after that at {@code from}, up to that at {@code to}. */
  private static int rises(float[] sorted, int from, int to) {
    return (int) IntStream.range(from, to).filter(i -> sorted[i + 1] > sorted[i]).count();
  }

  /** Estimates the deviation from the quartiles or, if they are equal, from all values. */
  private static float spread(float[] sorted) {
    float robust =
        (float) (((double) quantile(sorted, 3, 4) - quantile(sorted, 1, 4)) / NORMAL_IQR);
    if (robust > 0) {
      return robust;
    }
    double median = quantile(sorted, 1, 2);
    double squares = 0;
    for (float value : sorted) {
      squares += (value - median) * (value - median);
    }
    float deviation = (float) Math.sqrt(squares / sorted.length);
    return deviation > 0 ? deviation : 1;
  }

  private static float quantile(float[] sorted, int numerator, int denominator) {
    return sorted[quantileIndex(sorted, numerator, denominator)];
  }

  private static int quantileIndex(float[] sorted, int numerator, int denominator) {
    return (sorted.length - 1) * numerator / denominator;
  }
}
