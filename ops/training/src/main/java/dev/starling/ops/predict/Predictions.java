package dev.starling.ops.predict;

import dev.starling.data.drift.DriftCheck;
import dev.starling.data.parquet.OutputColumn;
import dev.starling.data.sample.PredictionInput;
import dev.starling.saved.SavedModel;
import dev.starling.summary.NumberFormats;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.CloseHelper;
import org.agrona.LangUtil;

/**
 * Streaming batch inference on several threads: writes each input row with its prediction, in the
 * order of the input. The output does not depend on the number of threads. Used by one thread.
 */
public final class Predictions {
  private static final int CHUNK_CELLS = 1 << 18;

  /** The heap that is reserved for the chunks of one thread, if all their cells differ. */
  private static final long THREAD_BYTES = 256L * CHUNK_CELLS;

  private final SavedModel model;
  private final Optional<Threshold> threshold;
  private final int threads;
  private final Queue<Predictor> idle = new ConcurrentLinkedQueue<>();
  private final DriftCheck drift;
  private long rows;
  private boolean hasReadAll;

  /**
   * @param threshold decides between two classes, if given
   * @param cores the most threads; fewer are used if memory is short, since each has a copy of θ
   */
  public Predictions(SavedModel model, Optional<Threshold> threshold, int cores) {
    this.model = model;
    this.threshold = threshold;
    drift = new DriftCheck(model.description().data(), model.description().knownProfile(), false);
    long bytes = THREAD_BYTES + (long) Float.BYTES * model.theta().length;
    threads = (int) Math.max(1, Math.min(cores, Runtime.getRuntime().maxMemory() / 2 / bytes));
  }

  /** Describes how far {@link #write} has come, for a progress line. */
  public String activity() {
    return (hasReadAll ? "writing %s rows" : "predicting, at row %s")
        .formatted(NumberFormats.count(rows));
  }

  /**
   * Predicts and writes all rows.
   *
   * @param out left open
   * @throws IOException if writing to {@code out} fails
   */
  public void write(PredictionInput input, PredictionFormat format, OutputStream out)
      throws IOException {
    Predictor first = newPredictor();
    idle.add(first);
    int columns = input.columns().size() + 1 + first.classes().size();
    long cells =
        Math.min(CHUNK_CELLS, CHUNK_CELLS * Runtime.getRuntime().maxMemory() / 2 / THREAD_BYTES);
    int chunkRows = (int) Math.min(OutputColumn.MAX_ROWS, cells / columns);
    try (PredictionWriter writer = format.writer(input, first.classes(), out)) {
      try (OrderedWrites writes = new OrderedWrites(threads)) {
        Chunker chunker =
            new Chunker(
                first.maxRows(), chunkRows, chunk -> writes.submit(() -> encode(chunk, writer)));
        input.forEachBlock(block -> {
          rows += block.rows().size();
          drift.add(block.rows());
          chunker.add(block);
        });
        chunker.flush();
      }
      hasReadAll = true;
      writer.finish();
    } catch (CompletionException failure) {
      // Unwrapped only here, because the reader would take a write error for a read error.
      LangUtil.rethrowUnchecked(failure.getCause());
    } finally {
      CloseHelper.closeAll(idle);
      idle.clear();
    }
  }

  /** Returns the classes that get a probability; none for regression. */
  List<String> classes() {
    try (Predictor predictor = newPredictor()) {
      return predictor.classes();
    }
  }

  /** Returns the name of the column that the model was trained to predict. */
  String target() {
    return model.description().data().target().name();
  }

  /** Returns a line for each column whose written rows are unlike the model's training rows. */
  public List<String> warnings(PredictionInput input) {
    return drift.warnings(input.warnings());
  }

  private PredictionWriter.Encoded encode(RowChunk chunk, PredictionWriter writer) {
    Predictor predictor = Objects.requireNonNullElseGet(idle.poll(), this::newPredictor);
    try {
      predictor.take(chunk.samples());
      return writer.encode(chunk, predictor);
    } finally {
      idle.add(predictor);
    }
  }

  /** Synchronized, because the constructor of a custom model need not be thread-safe. */
  private synchronized Predictor newPredictor() {
    Predictor predictor = new Predictor(model.description(), model.theta());
    predictor.decideBy(threshold);
    return predictor;
  }
}
