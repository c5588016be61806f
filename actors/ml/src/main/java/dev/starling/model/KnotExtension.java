package dev.starling.model;

import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Adds knots to a trained {@code tabular} model, so that further training can learn numbers for
 * which it has none. An embedding is piecewise linear, so more knots can represent it exactly, and
 * the model keeps its function for every input. Stateless.
 */
public final class KnotExtension {
  private KnotExtension() {}

  /**
   * Returns the saved embeddings with those of the fitted knots that lie beyond the saved ones, or
   * in a gap such as the one before an outlier.
   *
   * @param fitted the embeddings of the same columns, fitted on the new rows
   */
  public static List<ColumnEmbedding> extend(
      List<ColumnEmbedding> saved, List<ColumnEmbedding> fitted) {
    return IntStream.range(0, saved.size())
        .mapToObj(i ->
            saved.get(i) instanceof ColumnEmbedding.Numeric old
                ? extend(old, ((ColumnEmbedding.Numeric) fitted.get(i)).knots())
                : saved.get(i))
        .toList();
  }

  private static ColumnEmbedding extend(ColumnEmbedding.Numeric saved, float[] fitted) {
    float[] old = saved.knots();
    double interquartile = (double) old[old.length - 1 - old.length / 4] - old[old.length / 4];
    // The resolution falls as the range grows. Otherwise a model that is continued every day would
    // gain a full set of knots for each day's dates.
    double narrowest = 2 * interquartile / EmbeddingFit.MAX_BINS;
    float[] knots = Arrays.copyOf(old, old.length + fitted.length);
    int count = old.length;
    double lastAdded = Double.NEGATIVE_INFINITY;
    for (float knot : fitted) {
      int next = firstNotBelow(old, knot);
      double lower = next == 0 ? Double.NEGATIVE_INFINITY : old[next - 1];
      double upper = next == old.length ? Double.POSITIVE_INFINITY : old[next];
      if (upper - lower > interquartile
          && Math.min(knot - Math.max(lower, lastAdded), upper - knot) >= narrowest) {
        knots[count++] = knot;
        lastAdded = knot;
      }
    }
    Arrays.sort(knots, 0, count);
    return new ColumnEmbedding.Numeric(
        saved.feature(),
        saved.width(),
        Arrays.copyOf(knots, count),
        saved.median(),
        saved.spread());
  }

  /**
   * Returns the θ with which the extended model computes the function of the saved one.
   *
   * @param first the saved model's first layer
   * @param extended a result of {@link #extend} for {@code saved}
   */
  public static float[] transfer(
      float[] theta, List<ColumnEmbedding> saved, Layer first, List<ColumnEmbedding> extended) {
    float[] layers = theta.clone();
    List<float[]> slices = new ArrayList<>();
    int offset = 0;
    int input = 0;
    for (int i = 0; i < saved.size(); i++) {
      ColumnEmbedding old = saved.get(i);
      float[] slice = Arrays.copyOfRange(theta, offset, offset + (int) old.parameters());
      if (extended.get(i) instanceof ColumnEmbedding.Numeric wider
          && wider.entries() != old.entries()) {
        float[] wanted = resample((ColumnEmbedding.Numeric) old, old.table(slice, 0), wider);
        slice = new KnotTable(wider).toParameters(wanted, slice);
        // The increments are centred, which shifts the embedding. The biases take the shift back.
        float[] shifted = wider.table(slice, 0);
        for (int unit = 0; unit < old.width(); unit++) {
          float shift = shifted[unit] - wanted[unit];
          slice[slice.length - old.width() + unit] += shift;
          int weights = first.weights() + (input + unit) * first.outputs();
          for (int output = 0; output < first.outputs(); output++) {
            layers[first.biases() + output] -= shift * theta[weights + output];
          }
        }
      }
      slices.add(slice);
      offset += (int) old.parameters();
      input += old.width();
    }
    slices.add(Arrays.copyOfRange(layers, offset, layers.length));
    FloatBuffer all = FloatBuffer.allocate(slices.stream().mapToInt(slice -> slice.length).sum());
    slices.forEach(all::put);
    return all.array();
  }

  /** Evaluates an embedding's table at the knots of a wider one, and at a missing value. */
  private static float[] resample(
      ColumnEmbedding.Numeric old, float[] table, ColumnEmbedding.Numeric wider) {
    int width = old.width();
    float[] knots = old.knots();
    float[] resampled = new float[wider.entries() * width];
    for (int entry = 0; entry < wider.knots().length; entry++) {
      double x = wider.knots()[entry];
      int bin = Math.clamp(firstNotBelow(knots, (float) x) - 1L, 0, knots.length - 2);
      double weight = Math.clamp((x - knots[bin]) / ((double) knots[bin + 1] - knots[bin]), 0, 1);
      for (int unit = 0, at = bin * width; unit < width; unit++, at++) {
        resampled[entry * width + unit] =
            (float) (table[at] + weight * (table[at + width] - table[at]));
      }
    }
    System.arraycopy(table, table.length - width, resampled, resampled.length - width, width);
    return resampled;
  }

  private static int firstNotBelow(float[] knots, float x) {
    int found = Arrays.binarySearch(knots, x);
    return found < 0 ? -found - 1 : found;
  }
}
