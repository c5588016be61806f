package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;

/** A file of samples that can be read in multiple passes. */
public interface SampleFile {
  /** Returns the display name. */
  String name();

  /** Returns the number of samples that {@link #forEach} yields, at least 0. */
  int size();

  /** Returns the unfitted schema: columns and target, without scales or imputation values. */
  DataSchema schema();

  /**
   * Passes every sample to {@code sink}, in file order.
   *
   * @throws DataException if a cell is invalid
   */
  void forEach(Sink sink);

  /** Receives samples one at a time. */
  interface Sink {
    /**
     * @param features in their columns' units; NaN for a missing value. Valid only during this
     *     call.
     * @param target the zero-based class, or the regression target
     */
    void accept(double[] features, double target);
  }
}
