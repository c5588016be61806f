package dev.starling.data.drift;

import dev.starling.data.Scale;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/**
 * Decides whether one column holds values that training did not have. A part of the training data,
 * such as one region, has another distribution too, so that alone is no finding. Stateless.
 */
final class ColumnDrift {
  /** A value this share of the range beyond its end still counts as inside. */
  private static final double SLACK = 0.01;

  /** A column with a larger share of zeros may well have nothing else in a part of the data. */
  private static final double RARE_ZEROS = 0.1;

  private static final double FAR_DEVIATIONS = 4;
  private static final double FAR_FACTOR = 5;

  /** The training rows that are assumed for a model that has not recorded them. */
  private static final double ASSUMED_ROWS = 100;

  private ColumnDrift() {}

  /** Compares a column with its profile, and describes the first difference. */
  static Optional<String> of(ColumnSample now, ColumnProfile known) {
    Share zerosBefore = new Share(known.zeros(), known.rows() - known.missing());
    return rise(
            new Share(now.missing(), now.rows()),
            new Share(known.missing(), known.rows()),
            "are missing")
        .or(() ->
            rise(
                new Share(now.others(), now.rows()),
                new Share(known.others(), known.rows()),
                now.column().isPooled() ? "are rare, new or missing" : "are new or missing"))
        .or(() -> outsideRange(now, known))
        .or(() ->
            rise(new Share(now.zeros(), now.rows() - now.missing()), zerosBefore, "are 0")
                .filter(any -> zerosBefore.value() < RARE_ZEROS));
  }

  private static Optional<String> rise(Share now, Share before, String what) {
    return now.isFarAbove(before)
        ? Optional.of(
            "%s of the values %s, against %s in training"
                .formatted(now.percent(), what, before.percent()))
        : Optional.empty();
  }

  private static Optional<String> outsideRange(ColumnSample now, ColumnProfile known) {
    if (known.range().isEmpty()) {
      return Optional.empty();
    }
    double low = known.range().get(0);
    double high = known.range().get(1);
    // The second term allows for a constant that has passed through float32.
    double slack = SLACK * (high - low) + Math.ulp((float) high);
    // A larger unit moves the values toward 0, which may lie within the range.
    double nearZero = known.smallest() / 2;
    int inside =
        now.countBetween(low - slack, Math.min(high + slack, -nearZero))
            + now.countBetween(Math.max(low - slack, nearZero), high + slack);
    Share outside = new Share(now.values().length - inside, now.values().length);
    // Each of the three limits cuts off a tail, and is itself a value of the sample.
    Share byChance = new Share(3 * (ColumnSample.TAIL * known.values() + 1), known.values());
    return outside.isFarAbove(byChance)
        ? Optional.of(
            "%s of the %s are unlike those in training: most lie %s, and in training %s; check the unit"
                .formatted(
                    outside.percent(),
                    noun(now),
                    bulk(now),
                    span(known.deciles().get(0), known.deciles().get(8))))
        : Optional.empty();
  }

  /**
   * Compares a column that has no profile with its scale and its median. The bounds hold for any
   * distribution: 1/k² of the values at most lie k deviations from the mean (Chebyshev), and half
   * at most on one side of the median. A declared range is only one deviation to each side.
   */
  static Optional<String> of(ColumnSample now) {
    Scale scale = now.scale();
    int numbers = now.values().length + now.zeros();
    // A deviation of 1 marks a column that is not scaled.
    if (now.values().length == 0 || scale.deviation() == 1) {
      return Optional.empty();
    }
    int inside = now.countBetween(scale.undo(-FAR_DEVIATIONS), scale.undo(FAR_DEVIATIONS));
    if (exceeds(now.values().length - inside, numbers, 1 / (FAR_DEVIATIONS * FAR_DEVIATIONS))) {
      return Optional.of(
          "most %s lie %s, but the model is scaled for values %s; check the unit"
              .formatted(noun(now), bulk(now), span(scale.undo(-1), scale.undo(1))));
    }
    double median = now.column().imputedValue();
    // A declared or agreed schema imputes the mean, or has round numbers.
    boolean isMeasured =
        median != scale.mean() && BigDecimal.valueOf(scale.deviation()).precision() > 10;
    int smaller = now.countBetween(0, median / FAR_FACTOR);
    int larger = now.countBetween(median * FAR_FACTOR, Double.POSITIVE_INFINITY);
    return isMeasured && median > 0 && exceeds(Math.max(smaller, larger), numbers, 0.5)
        ? Optional.of(
            "most %s lie %s, but the median in training was %s; check the unit"
                .formatted(noun(now), bulk(now), text(median)))
        : Optional.empty();
  }

  private static boolean exceeds(int part, int whole, double bound) {
    return new Share(part, whole).isFarAbove(new Share(bound * ASSUMED_ROWS, ASSUMED_ROWS));
  }

  private static String noun(ColumnSample now) {
    return now.zeros() > 0 ? "non-zero values" : "values";
  }

  private static String bulk(ColumnSample now) {
    return span(now.quantile(0.1), now.quantile(0.9));
  }

  private static String span(double low, double high) {
    return low == high ? "at " + text(low) : "from " + text(low) + " to " + text(high);
  }

  private static String text(double value) {
    if (!Double.isFinite(value)) {
      return Double.toString(value);
    }
    BigDecimal exact = BigDecimal.valueOf(value);
    int wholeDigits = exact.precision() - exact.scale();
    boolean isPlain = wholeDigits > -9 && wholeDigits < 16;
    BigDecimal rounded =
        exact.round(new MathContext(isPlain ? Math.max(4, wholeDigits) : 4)).stripTrailingZeros();
    return isPlain ? rounded.toPlainString() : rounded.toString();
  }
}
