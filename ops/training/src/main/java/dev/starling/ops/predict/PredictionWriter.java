package dev.starling.ops.predict;

import dev.starling.saved.UniqueNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Writes input rows with their predictions in two steps, of which the first runs in parallel. */
interface PredictionWriter extends AutoCloseable {
  /** Name of the prediction column. */
  String PREDICTION = "prediction";

  /** Encoded rows, which are written in the order of the input, by one thread at a time. */
  interface Encoded {
    void write() throws IOException;
  }

  /** Returns the unique names of the input columns, the prediction and each class's probability. */
  static List<String> names(List<String> columns, List<String> classes) {
    List<String> all = new ArrayList<>(columns);
    all.add(PREDICTION);
    classes.forEach(each -> all.add("probability " + each));
    all.replaceAll(new UniqueNames()::of);
    return all;
  }

  /**
   * Encodes rows. Several threads may call this at once.
   *
   * @param answers holds the results for these rows during the call
   */
  Encoded encode(RowChunk rows, Predictor answers);

  /** Completes the output after the last rows. */
  void finish() throws IOException;

  @Override
  default void close() throws IOException {}
}
