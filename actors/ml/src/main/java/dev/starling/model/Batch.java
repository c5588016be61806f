package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.data.DatasetReference;
import dev.starling.data.SparseRows;
import dev.starling.params.ParameterVector;
import java.nio.file.Path;
import java.util.Arrays;
import org.agrona.CloseHelper;

/**
 * A reusable mini-batch: features as an off-heap row-major matrix that BLAS reads directly, and one
 * target per row. Allocated once for the largest batch size. Used by one thread at a time.
 *
 * <p>Sparse rows, and rows with categories, are held by reference, since their matrix is mostly
 * zeros. {@link #features()} writes them into the matrix for a model that asks for it.
 */
public final class Batch implements AutoCloseable {
  /** A larger matrix is allocated on first use, which for sparse data may never come. */
  private static final long MAX_EAGER_VALUES = 1 << 20;

  private final int capacity;
  private final int width;
  private ParameterVector features;
  private final float[] targets;
  private final float[] sampleWeights;
  private int rows;

  /** The data set that all rows come from; null if there is no single one. */
  private DataSet source;

  private final int[] sourceRows;

  /** Number of leading rows that {@link #features} already holds. */
  private int expandedRows;

  private float[] classWeights;

  private Batch(int capacity, int width) {
    this.capacity = capacity;
    this.width = width;
    this.features = (long) capacity * width <= MAX_EAGER_VALUES ? allocateMatrix() : null;
    this.sourceRows = new int[capacity];
    this.targets = new float[capacity];
    this.sampleWeights = new float[capacity];
    Arrays.fill(sampleWeights, 1);
  }

  /**
   * Allocates an empty batch.
   *
   * @param capacity maximum number of samples, at least 1
   * @param width features per sample, at least 1
   */
  public static Batch allocate(int capacity, int width) {
    if (capacity < 1 || width < 1) {
      throw new IllegalArgumentException(
          "a batch needs room for at least one sample of one feature, got %s of %s"
              .formatted(capacity, width));
    }
    return new Batch(capacity, width);
  }

  /**
   * Sets the class weights of the training loss.
   *
   * @param weights one per class, normalized to a mean of 1 over the samples; null for uniform
   *     weights
   */
  public void weigh(float[] weights) {
    classWeights = weights;
  }

  /**
   * Returns the weight of {@code row} in the training loss: its sample weight times its class
   * weight.
   */
  public float weight(int row) {
    return sampleWeights[row] * (classWeights == null ? 1 : classWeights[label(row)]);
  }

  /** Removes all rows. */
  public void clear() {
    rows = 0;
    source = null;
    expandedRows = 0;
  }

  /**
   * Appends the samples of {@code data} at {@code indices[from]} to {@code indices[from+count-1]}.
   */
  public void add(DataSet data, int[] indices, int from, int count) {
    requireRoom(data, count);
    for (int i = from; i < from + count; i++) {
      add(data, indices[i]);
    }
    expandIfPlain(data);
  }

  private void add(DataSet data, int index) {
    if (rows == 0 || source == data) {
      source = data;
      sourceRows[rows] = index;
    } else {
      DenseRows.copy(data, index, denseMatrix(), rows * width);
    }
    sampleWeights[rows] = data.weight(index);
    targets[rows++] = data.target(index);
  }

  /** Appends {@code count} consecutive samples of {@code data}. */
  public void addRange(DataSet data, int first, int count) {
    requireRoom(data, count);
    for (int i = 0; i < count; i++) {
      add(data, first + i);
    }
    expandIfPlain(data);
  }

  private void expandIfPlain(DataSet data) {
    if (!data.isSparse() && data.layout().isPlain()) {
      expand();
    }
  }

  /**
   * Appends samples without targets, for inference.
   *
   * @param samples row-major features; the first {@code count} × {@link #width()} values are read
   */
  public void addUnlabelled(float[] samples, int count) {
    requireRoom(count);
    denseMatrix().copyFrom(rows * width, samples, 0, count * width);
    rows += count;
  }

  /**
   * Replaces the content with targets only; the features are not set.
   *
   * @param values holds the targets, starting at index {@code from}
   */
  void takeTargets(ParameterVector values, int from, int count) {
    clear();
    requireRoom(count);
    values.copyTo(from, targets, 0, count);
    rows = count;
  }

  /**
   * Gives the rows the first values of a vector as their targets; NaN for a row without a label.
   */
  void replaceTargets(ParameterVector values) {
    values.copyTo(0, targets, 0, rows);
  }

  /** Returns the current number of samples. */
  public int rows() {
    return rows;
  }

  /** Returns the maximum number of samples. */
  public int capacity() {
    return capacity;
  }

  /** Returns the number of features per sample. */
  public int width() {
    return width;
  }

  /**
   * Returns the feature matrix, which must not be modified. Row i occupies [i·width, (i+1)·width);
   * values after the last row are stale.
   */
  public ParameterVector features() {
    expand();
    return features;
  }

  private void expand() {
    if (features == null) {
      features = allocateMatrix();
    }
    for (; source != null && expandedRows < rows; expandedRows++) {
      DenseRows.copy(source, sourceRows[expandedRows], features, expandedRows * width);
    }
  }

  /** Returns the matrix for appending a dense row, after which the batch has no single source. */
  private ParameterVector denseMatrix() {
    ParameterVector matrix = features();
    source = null;
    return matrix;
  }

  private ParameterVector allocateMatrix() {
    if ((long) capacity * width > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "a dense batch of %,d samples of %,d features would exceed 2^31 values"
              .formatted(capacity, width));
    }
    return ParameterVector.allocate(capacity * width);
  }

  boolean hasCustomTask() {
    return source != null && source.hasCustomTask();
  }

  /** Returns the {@link DataSet#dataset} of the rows; null if there is none. */
  DatasetReference dataset() {
    return source == null ? null : source.dataset();
  }

  /** Returns the file that holds the samples of Python data; null for other data. */
  public Path datasetFile() {
    return dataset() == null ? null : dataset().file();
  }

  /** Returns the sparse matrix that all rows come from; null if the batch is dense. */
  SparseRows sparseSource() {
    return source == null ? null : source.sparseRows();
  }

  /**
   * Writes a numeric feature of each row to {@code to}, with NaN for a missing value. Only rows of
   * a single data set are known to be missing.
   */
  void copyNumbers(int feature, float[] to) {
    if (source == null || source.isSparse()) {
      for (int row = 0; row < rows; row++) {
        to[row] = features().get(row * width + feature);
      }
      return;
    }
    float[] stored = source.storedRows();
    int stride = source.layout().values();
    int value = source.layout().valueOf(feature);
    for (int row = 0; row < rows; row++) {
      int index = sourceRows[row];
      to[row] = source.isMissing(index, value) ? Float.NaN : stored[index * stride + value];
    }
  }

  /**
   * Writes the category of each row to {@code to}, or {@code categories} for a pooled or unknown
   * one.
   *
   * @param feature the column's first feature
   */
  void copyCategories(int feature, int categories, int[] to) {
    int value = source == null ? 0 : source.layout().valueOf(feature);
    if (source == null || !source.layout().isOneHot(value)) {
      for (int row = 0; row < rows; row++) {
        to[row] = firstNonZero(row, feature, categories);
      }
      return;
    }
    float[] stored = source.storedRows();
    int stride = source.layout().values();
    for (int row = 0; row < rows; row++) {
      int hot = (int) stored[sourceRows[row] * stride + value];
      to[row] = hot < 0 ? categories : hot - feature;
    }
  }

  private int firstNonZero(int row, int feature, int count) {
    for (int i = 0; i < count; i++) {
      float value =
          source == null
              ? features.get(row * width + feature + i)
              : source.feature(sourceRows[row], feature + i);
      if (value != 0) {
        return i;
      }
    }
    return count;
  }

  /** Returns the index in {@link #sparseSource()} of {@code row}. */
  int sourceRow(int row) {
    return sourceRows[row];
  }

  /** Returns the target of {@code row} as stored in the data set. */
  public float target(int row) {
    return targets[row];
  }

  /** Returns the target of {@code row} as a zero-based class index. */
  public int label(int row) {
    return (int) targets[row];
  }

  @Override
  public void close() {
    CloseHelper.close(features);
  }

  private void requireRoom(DataSet data, int count) {
    if (data.features() != width) {
      throw new IllegalArgumentException(
          data.name() + " has " + data.features() + " features, but the batch expects " + width);
    }
    requireRoom(count);
  }

  private void requireRoom(int count) {
    if (count > capacity - rows) {
      throw new IllegalArgumentException(
          count + " samples do not fit a batch of " + capacity + " that holds " + rows);
    }
  }
}
