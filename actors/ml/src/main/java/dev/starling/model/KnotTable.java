package dev.starling.model;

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
 * vector of a missing value is a parameter itself. Immutable.
 */
final class KnotTable {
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

  /** Replaces the parameters by the table, both entries × width. */
  void fromParameters(float[] values) {
    for (int unit = 0; unit < width; unit++) {
      float slope = values[unit];
      values[unit] = 0;
      float sum = 0;
      float total = 0;
      for (int knot = 1; knot < linear.length; knot++) {
        sum += values[knot * width + unit];
        values[knot * width + unit] = sum;
        total += sum;
      }
      float mean = total / linear.length;
      for (int knot = 0; knot < linear.length; knot++) {
        int at = knot * width + unit;
        values[at] = linear[knot] * slope + scale * (values[at] - mean);
      }
    }
  }

  /** Replaces the gradient of the table by the gradient of the parameters. */
  void toParameterGradient(float[] values) {
    for (int unit = 0; unit < width; unit++) {
      float ofSlope = 0;
      float total = 0;
      for (int knot = 0; knot < linear.length; knot++) {
        ofSlope += linear[knot] * values[knot * width + unit];
        total += values[knot * width + unit];
      }
      float mean = total / linear.length;
      float sum = 0;
      for (int knot = linear.length - 1; knot > 0; knot--) {
        sum += values[knot * width + unit] - mean;
        values[knot * width + unit] = scale * sum;
      }
      values[unit] = ofSlope;
    }
  }
}
