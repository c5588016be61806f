package dev.starling.federation;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.RowLayout;
import dev.starling.data.Scale;
import dev.starling.data.preprocessing.FeatureHistogram;
import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.sample.MinCount;
import dev.starling.data.schema.SiteData;
import dev.starling.model.EmbeddingFit;
import dev.starling.policy.RefusedException;
import java.util.BitSet;
import java.util.Collections;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A site's training table as a model with embeddings may see it: every category, number and missing
 * value of a column stands for at least {@code minCount} persons. The knots of a model come from
 * the submitter, and could otherwise enclose the value of a single row. Numbers are binned in their
 * own unit, so that no scale of a schema can shift the bins. Immutable.
 *
 * <p>A column has at most 1,024 bins. For a site that releases no statistics, the submitter assumes
 * evenly spread values.
 */
public final class BinnedTable {
  private final DataSchema schema;
  private final MinCount minCount;
  private final DataSet unscaled;

  /**
   * @param reader returns the tables under a schema
   * @throws RefusedException as {@link RareCategories#hide}
   */
  public BinnedTable(DataSchema schema, int minPersons, Function<DataSchema, SiteData> reader) {
    EmbeddingFit.requireUnscaledCategories(schema);
    this.schema = schema;
    DataSchema plain =
        schema.scaled(Collections.nCopies(schema.features(), Scale.NONE), schema.target().scale());
    SiteData data = reader.apply(plain);
    minCount = data.minCount(minPersons);
    unscaled =
        withNumbers(
            withoutRareUnknowns(RareCategories.hide(data.train(), plain, minCount)),
            (part, numbers) -> binned(numbers, minPersons));
  }

  /** Returns the rows to train on, with the schema's scales. */
  public DataSet rows() {
    return withNumbers(unscaled, BinnedTable::scaled);
  }

  /**
   * Returns the summary that may leave the site. No bin has fewer than {@code minCount} rows, nor
   * has the difference between the total and the sum of a column's bins.
   */
  public TableHistograms histograms() {
    TableHistograms counted = TableHistograms.of(schema, unscaled, binned -> binned);
    return new TableHistograms(
        counted.rows(),
        counted.histograms().stream()
            .map(histogram -> histogram.mergedBelow(minCount.min()))
            .toList());
  }

  /**
   * Gives the rows of an unknown category the most frequent one, if they are too few. An embedding
   * has a vector for the unknown category, whose updates would spell out those rows.
   */
  private DataSet withoutRareUnknowns(DataSet rows) {
    RowLayout layout = rows.layout();
    float[] stored = rows.storedRows().clone();
    for (TableHistograms.Part part : TableHistograms.parts(schema)) {
      if (part.categories() > 0) {
        float[] categories = part.categoriesIn(rows);
        Set<Float> common = minCount.common(row -> categories[row]);
        float mode = FeatureHistogram.of(categories).mode();
        int value = layout.valueOf(part.feature());
        // A column of one category is stored as 0 or 1.
        float frequent = layout.isOneHot(value) ? part.feature() + mode : 1;
        for (int row = 0; mode < part.categories() && row < categories.length; row++) {
          if (!common.contains(categories[row])) {
            stored[row * layout.values() + value] = frequent;
          }
        }
      }
    }
    return rows.withRows(stored, rows.imputed());
  }

  /** Doubles the rows of a bin until every bin has enough persons, or no bin is left. */
  private float[] binned(float[] numbers, int minRows) {
    float[] binned = FeatureHistogram.binned(numbers, minRows);
    FeatureHistogram present = FeatureHistogram.of(binned);
    Set<Float> common = minCount.common(row -> binned[row] + 0f);
    boolean areMissingCommon = common.remove(Float.NaN);
    if (common.size() < present.values().length) {
      return binned(numbers, 2 * minRows);
    }
    if (present.rows() > 0 && !areMissingCommon) {
      float median = present.quantiles(3)[1];
      for (int row = 0; row < binned.length; row++) {
        binned[row] = Float.isNaN(binned[row]) ? median : binned[row];
      }
    }
    return binned;
  }

  private static float[] scaled(TableHistograms.Part part, float[] numbers) {
    for (int row = 0; row < numbers.length; row++) {
      numbers[row] = Float.isNaN(numbers[row]) ? Float.NaN : part.scale().apply(numbers[row]);
    }
    return numbers;
  }

  /** Returns a copy with each numeric feature changed; NaN stands for a missing value. */
  private DataSet withNumbers(
      DataSet rows, BiFunction<TableHistograms.Part, float[], float[]> change) {
    int stride = rows.layout().values();
    float[] stored = rows.storedRows().clone();
    BitSet missing = new BitSet();
    for (TableHistograms.Part part : TableHistograms.parts(schema)) {
      if (part.categories() == 0) {
        float[] numbers = change.apply(part, rows.numbers(part.feature()));
        int at = rows.layout().valueOf(part.feature());
        for (float number : numbers) {
          missing.set(at, Float.isNaN(number));
          stored[at] = Float.isNaN(number) ? 0 : number;
          at += stride;
        }
      }
    }
    return rows.withRows(stored, missing);
  }
}
