package dev.starling.run.shard;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.SourceSpec;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.sample.DataSetBuilder;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.TableScan;
import dev.starling.model.Batch;
import dev.starling.model.Evaluation;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.Models;
import dev.starling.model.ScoreAccumulator;
import dev.starling.params.ParameterVector;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One model's outputs for the test rows, made where the model or the rows are.
 *
 * @param total the loss and accuracy over all test rows
 * @param targets one for each row; of every k-th row, if there would be more than 5 million values
 * @param outputs those of the same rows, row by row
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record TestPredictions(Evaluation total, float[] targets, float[] outputs) {
  private static final long MAX_VALUES = 5_000_000;
  private static final int BATCH_ROWS = 256;

  /**
   * A chunk's result starts with its rows, their total loss, and the number predicted correctly.
   */
  private static final int HEADER_BYTES = 3 * Double.BYTES;

  /** Returns the number of values that {@link Evaluator} keeps of a set; at least one per row. */
  public static long valuesOf(DataSet rows, int outputs) {
    return rows.size() * (outputs + 1L);
  }

  /** Returns whether the predictions for all rows of a set are few enough to be kept. */
  public static boolean isComplete(DataSet rows) {
    return valuesOf(rows, Math.max(1, rows.classes())) <= MAX_VALUES;
  }

  /**
   * @param kept see {@link Evaluator#evaluate(Model, ParameterVector, DataSet, Batch, float[])}
   */
  public static TestPredictions of(Evaluation total, int rows, float[] kept) {
    return new TestPredictions(
        total, Arrays.copyOf(kept, rows), Arrays.copyOfRange(kept, rows, kept.length));
  }

  /** Predicts a set in this process. Unless it {@link #isComplete}, the total is a sample's. */
  public static TestPredictions of(ModelSpec kind, float[] theta, DataSet test) {
    DataSet rows = test.sample((int) (MAX_VALUES / (Math.max(1, test.classes()) + 1)));
    return Evaluator.withModel(
        kind,
        theta,
        rows,
        (model, values, batch) -> {
          float[] kept = new float[(int) valuesOf(rows, model.outputs())];
          return of(Evaluator.evaluate(model, values, rows, batch, kept), rows.size(), kept);
        });
  }

  /** Has each test row scored once, by one of the workers. */
  public static TestPredictions collect(
      SourceSpec source, long seed, TablePlan plan, TableTask.Predict task, TableWorkers workers) {
    List<ByteBuffer> chunks = new ArrayList<>();
    workers.execute(
        new TableTask(source, seed, plan, task), bytes -> chunks.add(ByteBuffer.wrap(bytes)));
    DataSchema schema = plan.schema();
    try (Model model = create(task, schema)) {
      int width = model.outputs();
      int kept =
          chunks.stream()
              .mapToInt(chunk -> (chunk.limit() - HEADER_BYTES) / Float.BYTES / (width + 1))
              .sum();
      FloatBuffer outputs = FloatBuffer.allocate(kept * width);
      FloatBuffer targets = FloatBuffer.allocate(kept);
      double samples = 0;
      double loss = 0;
      double correct = 0;
      for (ByteBuffer chunk : chunks) {
        samples += chunk.getDouble();
        loss += chunk.getDouble();
        correct += chunk.getDouble();
        while (chunk.hasRemaining()) {
          targets.put(chunk.getFloat());
          for (int output = 0; output < width; output++) {
            outputs.put(chunk.getFloat());
          }
        }
      }
      return new TestPredictions(
          new Evaluation(
              loss / samples, model.classifies() ? correct / samples : Double.NaN, (int) samples),
          targets.array(),
          outputs.array());
    }
  }

  private static Model create(TableTask.Predict task, DataSchema schema) {
    return Models.parse(task.model())
        .withEmbeddings(task.embeddings())
        .create(schema.features(), schema.target().classes().size(), BATCH_ROWS);
  }

  static byte[] ofChunk(TableTask.Predict task, TablePlan plan, TableScan scan, int chunk) {
    DataSchema schema = plan.schema();
    try (Model model = create(task, schema);
        ParameterVector theta = ParameterVector.allocate(model.parameters());
        Batch batch = Batch.allocate(BATCH_ROWS, schema.features())) {
      theta.copyFrom(task.theta());
      long stride = 1 + plan.testRows() * (model.outputs() + 1) / MAX_VALUES;
      Scorer scorer =
          new Scorer(
              model, theta, batch, new DataSetBuilder(scan.name(), schema, BATCH_ROWS), stride);
      scan.read(chunk, schema, (line, set) -> set == StratifiedHoldOut.TEST ? scorer : null);
      return scorer.finish();
    }
  }

  /** Scores streamed rows one batch at a time. */
  private static final class Scorer implements CompactRows.Sink {
    private final Model model;
    private final ParameterVector theta;
    private final Batch batch;
    private final DataSetBuilder pending;
    private final long stride;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final ScoreAccumulator scores;
    private long samples;

    Scorer(Model model, ParameterVector theta, Batch batch, DataSetBuilder pending, long stride) {
      this.model = model;
      this.theta = theta;
      this.batch = batch;
      this.pending = pending;
      this.stride = stride;
      scores = new ScoreAccumulator(model.outputs(), model.classifies(), 0);
    }

    @Override
    public void accept(float[] rows, int offset, double target, double weight) {
      if (pending.size() == BATCH_ROWS) {
        scorePending();
      }
      pending.accept(rows, offset, target, weight);
    }

    private void scorePending() {
      int width = model.outputs();
      float[] outputs = new float[BATCH_ROWS * width];
      batch.clear();
      DataSet rows = pending.build();
      batch.addRange(rows, 0, pending.size());
      model.predict(theta, batch, outputs);
      scores.add(outputs, rows, 0, batch.rows(), ScoreAccumulator.UNWEIGHTED);
      pending.clear();
      ByteBuffer entry = ByteBuffer.allocate((width + 1) * Float.BYTES);
      for (int row = 0; row < batch.rows(); row++) {
        if (samples++ % stride == 0) {
          entry.asFloatBuffer().put(batch.target(row)).put(outputs, row * width, width);
          kept.writeBytes(entry.array());
        }
      }
    }

    byte[] finish() {
      if (pending.size() > 0) {
        scorePending();
      }
      Evaluation mean = scores.evaluation();
      return ByteBuffer.allocate(HEADER_BYTES + kept.size())
          .putDouble((double) samples)
          .putDouble(samples == 0 ? 0 : samples * mean.loss())
          .putDouble(samples == 0 ? 0 : Math.rint(samples * mean.accuracy()))
          .put(kept.toByteArray())
          .array();
    }
  }
}
