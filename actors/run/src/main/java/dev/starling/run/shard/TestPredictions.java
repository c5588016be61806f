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
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.model.ScoreAccumulator;
import dev.starling.params.ParameterVector;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * One model's outputs for the test rows of a sharded table, which no machine holds.
 *
 * @param total the loss and accuracy over all test rows
 * @param rows the outputs as features, with the targets; every k-th row if there would be more than
 *     5 million values
 */
public record TestPredictions(Evaluation total, DataSet rows, boolean classifies) {
  private static final long MAX_VALUES = 5_000_000;
  private static final int BATCH_ROWS = 256;

  /**
   * A chunk's result starts with its rows, their total loss, and the number predicted correctly.
   */
  private static final int HEADER_BYTES = 3 * Double.BYTES;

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
          new Evaluation(loss / samples, correct / samples, (int) samples),
          new DataSet(
              "the predictions",
              width,
              schema.target().classes().size(),
              outputs.array(),
              targets.array()),
          model.classifies());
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
