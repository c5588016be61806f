package dev.starling.sim.experiment;

/** A parameter that an experiment can sweep. */
public interface SweepKey {
  /** Returns the name used in experiment files. */
  String key();

  /** Returns a description, including the unit. */
  String meaning();

  /** Returns the value of a point that does not set the key. */
  String fallback();

  /** Returns a short description for an axis label. */
  default String title() {
    return meaning();
  }

  /**
   * Returns whether the key only controls how long or how finely a run is measured. Tables omit
   * such keys.
   */
  default boolean isTechnical() {
    return false;
  }

  /** Returns the CSV column name. */
  default String column() {
    return key().replace('-', '_').replace('.', '_');
  }
}
