package dev.starling.sim.experiment;

import dev.starling.sim.staleness.StalenessTheory;

/** A metric that a run measures and that theory may predict. */
public interface SweptFigure {
  /** Returns the name used in experiment files. */
  String key();

  /** Returns a description, including the unit. */
  String title();

  /**
   * Returns whether this metric's prediction is exact, an estimate or a bound.
   *
   * @param ofTheRun the kind of prediction for the run as a whole
   */
  default StalenessTheory.Kind kind(StalenessTheory.Kind ofTheRun) {
    return ofTheRun;
  }

  /**
   * Returns the denominator of the relative error: the prediction's magnitude, unless overridden
   * for a metric whose prediction can be 0.
   */
  default double scale(double theory) {
    return Math.abs(theory);
  }

  /** Returns the unit to print with a value; empty if there is none or the key names it. */
  default String unit() {
    return "";
  }

  /** Returns the lowest possible value, at which confidence intervals are clipped. */
  default double minimum() {
    return 0;
  }

  /** Returns the highest possible value, at which confidence intervals are clipped. */
  default double maximum() {
    return Double.POSITIVE_INFINITY;
  }

  /** Returns whether higher values are better. */
  default boolean isBetterLarge() {
    return false;
  }

  /** Returns whether arms can be ranked by this metric; otherwise it is only displayed. */
  default boolean isRanked() {
    return true;
  }

  /** Returns whether runs that evaluate as they train record a curve of this metric. */
  default boolean hasCurve() {
    return false;
  }

  /** Returns the error for a metric that only the simulator can observe. */
  default IllegalArgumentException refusalInRealTime() {
    return new IllegalArgumentException("measure: " + key() + " is measured only in virtual time");
  }

  /** Returns the CSV column name. */
  default String column() {
    return key().replace('-', '_');
  }
}
