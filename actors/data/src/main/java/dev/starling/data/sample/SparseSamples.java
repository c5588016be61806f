package dev.starling.data.sample;

/** The non-zero features of a {@link SampleFile} that is to be stored sparsely. */
public interface SparseSamples {
  /** Returns the number of entries that {@link #forEachSparse} yields for a sample. */
  int entries(int sample);

  /** Passes every sample to {@code sink}, in file order. */
  void forEachSparse(Sink sink);

  /** Receives samples one at a time. The arrays are valid only during the call. */
  interface Sink {
    /**
     * @param features zero-based and ascending
     * @param values in their columns' units, none of them 0
     * @param count number of valid elements in both arrays
     * @param target the zero-based class, or the regression target
     */
    void accept(int[] features, double[] values, int count, double target);
  }
}
