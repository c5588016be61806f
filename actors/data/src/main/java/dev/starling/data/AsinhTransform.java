package dev.starling.data;

/**
 * The inverse hyperbolic sine transform, {@code asinh((x − median) / spread)}: nearly linear within
 * one spread of the median and logarithmic beyond, so that outliers keep their order but not their
 * size (Burbidge, Magee and Robb, "Alternative transformations to handle extreme values of the
 * dependent variable", 1988). Uses {@link StrictMath}, because nodes compare their features bit by
 * bit.
 *
 * @param median in the unit of the data
 * @param spread in the unit of the data, above 0
 */
public record AsinhTransform(double median, double spread) {
  public AsinhTransform {
    if (!Double.isFinite(median) || !(spread > 0 && Double.isFinite(spread))) {
      throw new IllegalArgumentException(
          "asinh needs a finite median and a finite spread above 0, got %s and %s"
              .formatted(median, spread));
    }
  }

  public double apply(double value) {
    double distance = (value - median) / spread;
    return Math.copySign(
        StrictMath.log(Math.abs(distance) + StrictMath.hypot(distance, 1)), distance);
  }

  public double undo(double transformed) {
    return median + spread * StrictMath.sinh(transformed);
  }
}
