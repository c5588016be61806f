package dev.starling.model;

import java.util.Arrays;

/**
 * The linear map from the parameters of a numeric embedding to its vectors at the knots x₀ … xₙ:
 *
 * <pre>
 *  Tₖ = z(xₖ)·p₀ + (2/√n)·(Sₖ − mean S),   Sₖ = p₁ + … + pₖ
 *  z(x) = u/√(1 + u²/9),   u = (x − median)/spread
 * </pre>
 *
 * <p>Learning the increments pₖ equals the piecewise-linear encoding of Gorishniy et al., "On
 * embeddings for numerical features in tabular deep learning" (2022), followed by a linear layer.
 * Here the sums are formed once per batch, so a row costs two look-ups instead of n products. z is
 * the robust scaling and smooth clipping of Holzmüller et al., "Better by default" (2024). The
 * vector of a missing value is a parameter itself.
 *
 * <p>The arrays have {@value #STRIDE} values per entry, whatever the width. The loops are unrolled
 * over these, because a single running sum would wait for each addition. Immutable.
 *
 * <p>p₀ starts as (1, 0, …) and the increments at 0, so the model begins as an MLP on robustly
 * scaled numbers.
 */
final class KnotTable {
  static final int STRIDE = ColumnEmbedding.Numeric.MAX_WIDTH;

  private static final double CLIP = 3;
  private static final double INCREMENT_SCALE = 2;

  private final int width;
  private final float scale;

  /** z at each knot. */
  private final float[] linear;

  KnotTable(ColumnEmbedding.Numeric column) {
    width = column.width();
    linear = new float[column.knots().length];
    scale = (float) (INCREMENT_SCALE / Math.sqrt(linear.length - 1));
    for (int knot = 0; knot < linear.length; knot++) {
      double u = ((double) column.knots()[knot] - column.median()) / column.spread();
      linear[knot] = (float) (u / Math.sqrt(1 + u * u / (CLIP * CLIP)));
    }
  }

  /** Replaces the parameters, entries × width, by the table, entries × {@value #STRIDE}. */
  void fromParameters(float[] values) {
    pad(values);
    float slope0 = values[0];
    float slope1 = values[1];
    float slope2 = values[2];
    float slope3 = values[3];
    Arrays.fill(values, 0, STRIDE, 0);
    float sum0 = 0;
    float sum1 = 0;
    float sum2 = 0;
    float sum3 = 0;
    float mean0 = 0;
    float mean1 = 0;
    float mean2 = 0;
    float mean3 = 0;
    for (int at = STRIDE; at < linear.length * STRIDE; at += STRIDE) {
      sum0 += values[at];
      sum1 += values[at + 1];
      sum2 += values[at + 2];
      sum3 += values[at + 3];
      values[at] = sum0;
      values[at + 1] = sum1;
      values[at + 2] = sum2;
      values[at + 3] = sum3;
      mean0 += sum0;
      mean1 += sum1;
      mean2 += sum2;
      mean3 += sum3;
    }
    mean0 /= linear.length;
    mean1 /= linear.length;
    mean2 /= linear.length;
    mean3 /= linear.length;
    for (int knot = 0; knot < linear.length; knot++) {
      int at = knot * STRIDE;
      float z = linear[knot];
      values[at] = z * slope0 + scale * (values[at] - mean0);
      values[at + 1] = z * slope1 + scale * (values[at + 1] - mean1);
      values[at + 2] = z * slope2 + scale * (values[at + 2] - mean2);
      values[at + 3] = z * slope3 + scale * (values[at + 3] - mean3);
    }
  }

  /**
   * Returns parameters whose vectors at the knots are those of a table, up to one common shift. The
   * vector of a missing value is the table's.
   *
   * @param table entries × width
   * @param slopes begins with the p₀ of the result
   */
  float[] toParameters(float[] table, float[] slopes) {
    float[] parameters = table.clone();
    System.arraycopy(slopes, 0, parameters, 0, width);
    for (int at = width; at < linear.length * width; at++) {
      double ofSlope = ((double) linear[at / width] - linear[at / width - 1]) * slopes[at % width];
      parameters[at] = (float) (((double) table[at] - table[at - width] - ofSlope) / scale);
    }
    return parameters;
  }

  /** Replaces the gradient of the table by the gradient of the parameters. */
  void toParameterGradient(float[] values) {
    float ofSlope0 = 0;
    float ofSlope1 = 0;
    float ofSlope2 = 0;
    float ofSlope3 = 0;
    float mean0 = 0;
    float mean1 = 0;
    float mean2 = 0;
    float mean3 = 0;
    for (int knot = 0; knot < linear.length; knot++) {
      int at = knot * STRIDE;
      ofSlope0 += linear[knot] * values[at];
      ofSlope1 += linear[knot] * values[at + 1];
      ofSlope2 += linear[knot] * values[at + 2];
      ofSlope3 += linear[knot] * values[at + 3];
      mean0 += values[at];
      mean1 += values[at + 1];
      mean2 += values[at + 2];
      mean3 += values[at + 3];
    }
    mean0 /= linear.length;
    mean1 /= linear.length;
    mean2 /= linear.length;
    mean3 /= linear.length;
    float sum0 = 0;
    float sum1 = 0;
    float sum2 = 0;
    float sum3 = 0;
    for (int at = (linear.length - 1) * STRIDE; at > 0; at -= STRIDE) {
      sum0 += values[at] - mean0;
      sum1 += values[at + 1] - mean1;
      sum2 += values[at + 2] - mean2;
      sum3 += values[at + 3] - mean3;
      values[at] = scale * sum0;
      values[at + 1] = scale * sum1;
      values[at + 2] = scale * sum2;
      values[at + 3] = scale * sum3;
    }
    values[0] = ofSlope0;
    values[1] = ofSlope1;
    values[2] = ofSlope2;
    values[3] = ofSlope3;
    removePadding(values);
  }

  /** Moves the entries together, to entries × width. */
  void removePadding(float[] values) {
    for (int entry = 1; width < STRIDE && entry <= linear.length; entry++) {
      System.arraycopy(values, entry * STRIDE, values, entry * width, width);
    }
  }

  private void pad(float[] values) {
    for (int entry = linear.length; width < STRIDE && entry >= 0; entry--) {
      System.arraycopy(values, entry * width, values, entry * STRIDE, width);
      Arrays.fill(values, entry * STRIDE + width, (entry + 1) * STRIDE, 0);
    }
  }
}
