package dev.starling.sim.experiment;

import dev.starling.sim.group.GroupTraining.Outcome;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Metrics of a simulated group. */
enum GroupFigure implements SweptFigure {
  STALENESS("mean staleness (steps)", Outcome::staleness),
  TRAFFIC("traffic (bits per parameter, step and member)", Outcome::traffic),
  FINAL_LOSS("test loss of the final model", Outcome::loss),
  FINAL_ACCURACY("test accuracy of the final model", Outcome::accuracy),
  SECONDS("time until the final model (s)", Outcome::seconds);

  private final String title;

  @SuppressWarnings("ImmutableEnumChecker") // The function is stateless.
  private final ToDoubleFunction<Outcome> figure;

  GroupFigure(String title, ToDoubleFunction<Outcome> figure) {
    this.title = title;
    this.figure = figure;
  }

  double of(Outcome outcome) {
    return figure.applyAsDouble(outcome);
  }

  @Override
  public String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public double maximum() {
    return this == FINAL_ACCURACY ? 1 : Double.POSITIVE_INFINITY;
  }

  @Override
  public boolean isBetterLarge() {
    return this == FINAL_ACCURACY;
  }
}
