package dev.starling.data;

import java.util.List;
import java.util.Objects;

/**
 * The encoding of a column of dates or timestamps: the time t in seconds since 1970-01-01 UTC, then
 * sin(2πt/P) and cos(2πt/P) for each period P (Fourier terms, as in Taylor and Letham, "Forecasting
 * at scale", 2018). A missing time has NaN for t, which is imputed later, and 0 for the Fourier
 * terms.
 *
 * @param order the reading of dates such as 03/04/2024
 * @param periodsSeconds each above 0
 */
public record TimeFeatures(DateOrder order, List<Double> periodsSeconds) {
  public TimeFeatures {
    Objects.requireNonNull(order, "order");
    periodsSeconds = List.copyOf(periodsSeconds);
    if (!periodsSeconds.stream().allMatch(period -> period > 0 && Double.isFinite(period))) {
      throw new IllegalArgumentException("periods must be above 0, were " + periodsSeconds);
    }
  }

  public int size() {
    return 1 + 2 * periodsSeconds.size();
  }

  /** Returns one of the {@link #size} unscaled features. */
  public double feature(double epochSeconds, int index) {
    if (index == 0 || Double.isNaN(epochSeconds)) {
      return index == 0 ? epochSeconds : 0;
    }
    double angle = epochSeconds * (2 * Math.PI / periodsSeconds.get((index - 1) / 2));
    // StrictMath, because nodes compare their features bit by bit.
    return index % 2 == 1 ? StrictMath.sin(angle) : StrictMath.cos(angle);
  }
}
