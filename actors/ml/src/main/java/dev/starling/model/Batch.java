package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.ParameterVector;
import java.util.Arrays;

/**
 * A reusable mini-batch: features as an off-heap row-major matrix that BLAS reads directly, and one
 * target per row. Allocated once for the largest batch size. Used by one thread at a time.
 */
public final class Batch implements AutoCloseable {
  private final int capacity;
  private final int width;
  private final ParameterVector features;
  private final float[] targets;
  private final float[] sampleWeights;
  private int rows;
  private float[] classWeights;

  private Batch(int capacity, int width) {
    this.capacity = capacity;
    this.width = width;
    this.features = ParameterVector.allocate(Math.multiplyExact(capacity, width));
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
  }

  /**
   * Appends the samples of {@code data} at {@code indices[from]} to {@code indices[from+count-1]}.
   */
  public void add(DataSet data, int[] indices, int from, int count) {
    requireRoom(data, count);
    float[] source = data.featureArray();
    for (int i = from; i < from + count; i++) {
      int index = indices[i];
      features.copyFrom(rows * width, source, index * width, width);
      sampleWeights[rows] = data.weight(index);
      targets[rows++] = data.target(index);
    }
  }

  /** Appends {@code count} consecutive samples of {@code data}. */
  public void addRange(DataSet data, int first, int count) {
    requireRoom(data, count);
    features.copyFrom(rows * width, data.featureArray(), first * width, count * width);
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
    features.copyFrom(rows * width, samples, 0, count * width);
    rows += count;
  }

  /**
   * Replaces the content with targets only; the features are not set.
   *
   * @param source holds the targets, starting at index {@code from}
   */
  void takeTargets(ParameterVector source, int from, int count) {
    rows = 0;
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
    return features;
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
    features.close();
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
