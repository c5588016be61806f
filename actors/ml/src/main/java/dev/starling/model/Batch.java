package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.data.SparseRows;
import dev.starling.params.ParameterVector;
import java.util.Arrays;
import org.agrona.CloseHelper;

/**
 * A reusable mini-batch: features as an off-heap row-major matrix that BLAS reads directly, and one
 * target per row. Allocated once for the largest batch size. Used by one thread at a time.
 *
 * <p>Rows of a sparse data set are held by reference, which is all that the built-in models need.
 * {@link #features()} writes them into the matrix for any other model.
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

  /** The matrix that all rows come from, if it is sparse; otherwise null. */
  private SparseRows sparseSource;

  private final int[] sourceRows;

  /** Number of leading rows of a sparse batch that {@link #features} already holds. */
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
          "a batch needs room for at least one sample of one feature, got "
              + capacity
              + " of "
              + width);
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
    sparseSource = null;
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
  }

  private void add(DataSet data, int index) {
    if (data.isSparse() && (rows == 0 || sparseSource == data.sparseRows())) {
      sparseSource = data.sparseRows();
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
    if (data.isSparse() || !data.layout().isPlain()) {
      for (int i = 0; i < count; i++) {
        add(data, first + i);
      }
      return;
    }
    denseMatrix().copyFrom(rows * width, data.storedRows(), first * width, count * width);
    for (int i = 0; i < count; i++) {
      sampleWeights[rows] = data.weight(first + i);
      targets[rows++] = data.target(first + i);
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
   * @param source holds the targets, starting at index {@code from}
   */
  void takeTargets(ParameterVector source, int from, int count) {
    clear();
    requireRoom(count);
    source.copyTo(from, targets, 0, count);
    rows = count;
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
    if (features == null) {
      features = allocateMatrix();
    }
    for (; sparseSource != null && expandedRows < rows; expandedRows++) {
      DenseRows.copy(sparseSource, sourceRows[expandedRows], features, expandedRows * width);
    }
    return features;
  }

  /** Returns the matrix for appending a dense row, after which the batch is no longer sparse. */
  private ParameterVector denseMatrix() {
    ParameterVector matrix = features();
    sparseSource = null;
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

  /** Returns the sparse matrix that all rows come from; null if the batch is dense. */
  SparseRows sparseSource() {
    return sparseSource;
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
