package dev.starling.sim.experiment;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A metric that is read from the outcome of a run.
 *
 * @param <T> the outcome
 */
record OutcomeFigure<T>(
    String key, String title, ToDoubleFunction<T> reader, double maximum, boolean isBetterLarge)
    implements SweptFigure {
  /** Creates a metric without an upper bound, of which lower values are better. */
  OutcomeFigure(String key, String title, ToDoubleFunction<T> reader) {
    this(key, title, reader, Double.POSITIVE_INFINITY, false);
  }

  static <T> List<Double> read(List<OutcomeFigure<T>> figures, T outcome) {
    return figures.stream().map(figure -> figure.reader.applyAsDouble(outcome)).toList();
  }
}
