package dev.starling.data;

import java.util.BitSet;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * An in-memory data set: one row of float32 features and one target per sample.
 *
 * <p>Features are row-major in a single array, in a {@link RowLayout}, or else are {@link
 * SparseRows}. A data set is never modified after construction; its arrays are exposed without a
 * copy because all learners of a node share them. Any number of threads may read it.
 */
public final class DataSet {
  private static final int PER_CACHE_LINE = 16;

  /**
   * Maximum number of features to prefetch; the hardware prefetcher takes over on sequential reads.
   */
  private static final int MAX_PREFETCHED = 4 * PER_CACHE_LINE;

  private final String name;
  private final int features;
  private final int classes;
  private final RowLayout layout;
  private final float[] featureArray;
  private final SparseRows sparseRows;
  private final float[] targets;
  private final float[] weights;

  /** The positions in {@link #featureArray} that were imputed; null if there are none. */
  private final BitSet missing;

  private final DatasetReference dataset;

  /**
   * Takes ownership of both arrays: the caller must not modify them afterwards.
   *
   * @param features features per sample, at least 1
   * @param classes number of classes, at least 2; 0 for regression
   * @param featureArray row-major, targets.length × features
   * @param targets a class in [0, classes), or any finite value for regression
   * @throws DataException if there is no sample, a value is not finite, or a class is out of range;
   *     the message counts rows and columns from 1
   */
  public DataSet(String name, int features, int classes, float[] featureArray, float[] targets) {
    this(name, RowLayout.plain(features), classes, featureArray, null, targets);
    requireValid(featureArray.length);
  }

  /**
   * Creates a data set from stored rows, under the same conditions.
   *
   * @param stored row-major in {@code layout}; may have room for more rows than there are targets
   */
  public DataSet(String name, RowLayout layout, int classes, float[] stored, float[] targets) {
    this(name, layout, classes, stored, null, targets);
    requireValid((long) Math.min(targets.length, stored.length / layout.values()) * features);
  }

  private DataSet(
      String name,
      RowLayout layout,
      int classes,
      float[] dense,
      SparseRows sparse,
      float[] targets) {
    this.name = name;
    this.layout = layout;
    features = layout.features();
    this.classes = classes;
    featureArray = dense;
    sparseRows = sparse;
    this.targets = targets;
    weights = null;
    missing = null;
    dataset = null;
  }

  /** Creates a sparse data set, under the same conditions as a dense one. */
  public DataSet(String name, int classes, SparseRows rows, float[] targets) {
    this(name, RowLayout.plain(rows.width()), classes, null, rows, targets);
    requireValid((long) rows.rows() * features);
  }

  private DataSet(DataSet samples, float[] weights, BitSet missing, DatasetReference dataset) {
    name = samples.name;
    features = samples.features;
    layout = samples.layout;
    classes = samples.classes;
    featureArray = samples.featureArray;
    sparseRows = samples.sparseRows;
    targets = samples.targets;
    this.weights = weights;
    this.missing = missing;
    this.dataset = dataset;
  }

  /**
   * Returns the same samples with weights in the training loss, and takes ownership of the array.
   *
   * @param newWeights one per sample, at least 0; null for uniform weights
   */
  public DataSet withWeights(float[] newWeights) {
    if (newWeights != null && newWeights.length != size()) {
      throw new IllegalArgumentException(
          name + " has " + size() + " samples, but " + newWeights.length + " weights");
    }
    return new DataSet(this, newWeights, missing, dataset);
  }

  /**
   * Returns the same samples with a record of their imputed values, and takes ownership of the set.
   *
   * @param imputed positions in {@link #storedRows}
   */
  public DataSet withMissing(BitSet imputed) {
    return new DataSet(this, weights, imputed.isEmpty() ? null : imputed, dataset);
  }

  /** Returns the same rows with a {@link #dataset}. */
  public DataSet withDataset(DatasetReference reference) {
    return new DataSet(this, weights, missing, reference);
  }

  /** Returns where a Python model finds the samples; null if the features are the samples. */
  public DatasetReference dataset() {
    return dataset;
  }

  /** Returns whether the target is {@link Target#CUSTOM}. */
  public boolean hasCustomTask() {
    return dataset != null && dataset.isCustom();
  }

  /**
   * Returns whether a stored value was imputed: a number, or the first value of a time.
   *
   * @param value a position in the {@link #layout}
   */
  public boolean isMissing(int row, int value) {
    return missing != null && missing.get(row * layout.values() + value);
  }

  /** Returns the shared array of sample weights, which must not be modified; null if uniform. */
  public float[] weights() {
    return weights;
  }

  /** Returns the weight of sample {@code row} in the training loss. */
  public float weight(int row) {
    return weights == null ? 1 : weights[row];
  }

  /** Returns the display name, including the split: "digits train". */
  public String name() {
    return name;
  }

  /** Number of samples, at least 1. */
  public int size() {
    return targets.length;
  }

  /** Features per sample. */
  public int features() {
    return features;
  }

  /** Number of classes; 0 for regression. */
  public int classes() {
    return classes;
  }

  /** Returns the zero-based class of sample {@code row}, or its target value for regression. */
  public float target(int row) {
    return targets[row];
  }

  /**
   * Returns all features, which must not be modified; a copy if categories have to be expanded.
   * Sample i occupies [i·features, (i+1)·features).
   *
   * @throws IllegalStateException if the data set {@link #isSparse}
   */
  public float[] featureArray() {
    if (featureArray == null) {
      throw new IllegalStateException(name + " is sparse and has no dense feature array");
    }
    if (featureArray.length == (long) size() * features && layout.isPlain()) {
      return featureArray;
    }
    float[] all = new float[Math.multiplyExact(size(), features)];
    float[] expanded = new float[features];
    for (int row = 0; row < size(); row++) {
      copyRow(row, expanded);
      System.arraycopy(expanded, 0, all, row * features, features);
    }
    return all;
  }

  public RowLayout layout() {
    return layout;
  }

  /**
   * Returns the shared rows in their {@link #layout}, which must not be modified; null if sparse.
   */
  public float[] storedRows() {
    return featureArray;
  }

  /** Fills {@code to} with the features of one sample of a dense data set. */
  public void copyRow(int row, float[] to) {
    layout.expand(featureArray, row * layout.values(), to);
  }

  public boolean isSparse() {
    return sparseRows != null;
  }

  /** Returns the features of a sparse data set; null for a dense one. */
  public SparseRows sparseRows() {
    return sparseRows;
  }

  /** Returns one feature of one sample, however the features are stored. */
  public float feature(int row, int column) {
    if (isSparse()) {
      return sparseRows.get(row, column);
    }
    int value = layout.valueOf(column);
    float stored = featureArray[row * layout.values() + value];
    if (layout.isOneHot(value)) {
      return stored == column ? 1 : 0;
    }
    return stored;
  }

  /**
   * Returns a view of the stored value that stands for a feature, by the row of a dense data set.
   */
  public IntToDoubleFunction storedValues(int feature) {
    int value = layout.valueOf(feature);
    return row -> featureArray[row * layout.values() + value];
  }

  /** Returns a numeric feature of all samples of a dense data set, with NaN where it is imputed. */
  public float[] numbers(int feature) {
    int value = layout.valueOf(feature);
    float[] numbers = new float[size()];
    for (int row = 0; row < numbers.length; row++) {
      numbers[row] =
          isMissing(row, value) ? Float.NaN : featureArray[row * layout.values() + value];
    }
    return numbers;
  }

  /** Returns the same targets and weights with other rows, and takes ownership of the arguments. */
  public DataSet withRows(float[] stored, BitSet imputed) {
    return new DataSet(name, layout, classes, stored, targets)
        .withWeights(weights)
        .withMissing(imputed);
  }

  /** Returns a copy of the positions in {@link #storedRows} that were imputed. */
  public BitSet imputed() {
    return missing == null ? new BitSet() : (BitSet) missing.clone();
  }

  /** Prefetches the start of a sample into the CPU cache. The return value is meaningless. */
  public long prefetch(int row) {
    if (isSparse()) {
      return sparseRows.start(row) + (long) Float.floatToRawIntBits(targets[row]);
    }
    int first = row * layout.values();
    int last = first + Math.min(layout.values(), MAX_PREFETCHED) - 1;
    float sum = targets[row] + featureArray[last];
    for (int i = first; i < last; i += PER_CACHE_LINE) {
      sum += featureArray[i];
    }
    return Float.floatToRawIntBits(sum);
  }

  /** Returns up to {@code most} rows, evenly spaced because a table may be sorted. */
  public DataSet sample(int most) {
    return size() <= most
        ? this
        : subset(IntStream.range(0, most).map(row -> (int) ((long) row * size() / most)).toArray());
  }

  /** Returns a new data set with copies of {@code rows}, in the given order. */
  public DataSet subset(int[] rows) {
    return subset(name, rows);
  }

  /** Like {@link #subset(int[])}, with a new name. */
  public DataSet subset(String newName, int[] rows) {
    float[] chosenTargets = select(targets, 1, rows);
    DataSet chosen =
        isSparse()
            ? new DataSet(newName, classes, sparseRows.subset(rows), chosenTargets)
            : new DataSet(
                newName,
                layout,
                classes,
                select(featureArray, layout.values(), rows),
                chosenTargets);
    return chosen
        .withWeights(weights == null ? null : select(weights, 1, rows))
        .withMissing(missingOf(rows))
        .withDataset(dataset);
  }

  private BitSet missingOf(int[] rows) {
    BitSet chosen = new BitSet();
    for (int i = 0; missing != null && i < rows.length; i++) {
      for (int value = 0; value < layout.values(); value++) {
        if (isMissing(rows[i], value)) {
          chosen.set(i * layout.values() + value);
        }
      }
    }
    return chosen;
  }

  private static float[] select(float[] all, int width, int[] rows) {
    float[] chosen = new float[Math.multiplyExact(rows.length, width)];
    for (int i = 0; i < rows.length; i++) {
      System.arraycopy(all, rows[i] * width, chosen, i * width, width);
    }
    return chosen;
  }

  @Override
  public String toString() {
    String kind = classes == 0 ? "regression" : classes + " classes";
    return name + " (" + size() + " samples, " + features + " features, " + kind + ")";
  }

  private void requireValid(long values) {
    if (targets.length == 0) {
      throw new DataException(name + " has no samples; at least one is needed");
    }
    if (features < 1) {
      throw new DataException(name + " has no features; each sample needs at least one");
    }
    if (classes < 0 || classes == 1) {
      throw new DataException(
          name + " has " + classes + " class; at least 2 are needed, or 0 for regression");
    }
    if (values != (long) targets.length * features) {
      throw new DataException(
          "%s has %s values, but %s samples × %s features need %s"
              .formatted(name, values, targets.length, features, (long) targets.length * features));
    }
    if (isSparse()) {
      requireFinite(sparseRows);
    } else {
      requireFinite(featureArray);
    }
    requireTargets();
  }

  private void requireFinite(float[] values) {
    int i = nextNotFinite(values, 0);
    if (i < values.length) {
      throw notFinite(values[i], i / layout.values(), layout.firstFeature(i % layout.values()));
    }
  }

  /** Returns the first index of NaN or an infinity from {@code from} on, or else the length. */
  public static int nextNotFinite(float[] values, int from) {
    int i = from;
    while (i < values.length && Float.isFinite(values[i])) {
      i++;
    }
    return i;
  }

  private void requireFinite(SparseRows rows) {
    for (int row = 0; row < rows.rows(); row++) {
      for (int entry = rows.start(row); entry < rows.start(row + 1); entry++) {
        if (!Float.isFinite(rows.value(entry))) {
          throw notFinite(rows.value(entry), row, rows.column(entry));
        }
      }
    }
  }

  private DataException notFinite(float value, int row, int column) {
    return new DataException(
        "%s holds %s in row %s, column %s; all values must be finite"
            .formatted(name, value, row + 1, column + 1));
  }

  private void requireTargets() {
    for (int i = 0; i < targets.length; i++) {
      float target = targets[i];
      if (!Float.isFinite(target)) {
        throw new DataException(
            "%s has the target %s in row %s; all values must be finite"
                .formatted(name, target, i + 1));
      }
      if (classes > 0 && (target < 0 || target >= classes || target != (int) target)) {
        throw new DataException(
            "%s has the label %s in row %s; labels must be between 0 and %s"
                .formatted(name, target, i + 1, classes - 1));
      }
    }
  }
}
