package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;

/** Samples on disk, which can be gone through again and again. */
public interface SampleFile {
  /** What people call it. */
  String name();

  /** Samples that {@link #forEach} hands out, at least 0. */
  int size();

  /** What its features and targets are, at no scale yet and with nothing to fill gaps with. */
  DataSchema schema();

  /**
   * Hands out every sample, in the order of the file.
   *
   * @throws DataException when a cell is not what it has to be
   */
  void forEach(Sink sink);

  /** Takes samples one by one. */
  interface Sink {
    /**
     * @param features in the unit of their column; NaN for a gap. Valid only in this call.
     * @param target the class, counted from 0, or the number
     */
    void accept(double[] features, double target);
  }
}
