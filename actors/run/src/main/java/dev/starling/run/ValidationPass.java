package dev.starling.run;

import dev.starling.data.DataSet;
import dev.starling.measure.ValidationPoint;
import dev.starling.model.Batch;
import dev.starling.model.Criterion;
import dev.starling.model.Evaluator;
import dev.starling.params.ParameterVector;

/**
 * Computes the validation loss of a snapshot of a model in slices, between which the learner trains
 * and gossips. Rows have the weights of the training loss: by the unweighted loss, a model of
 * balanced classes would seem to get worse as it learns. Any other score is computed in one slice.
 * Owns the snapshot. Used by one thread.
 */
final class ValidationPass implements AutoCloseable {

  private static final int SLICE_ROWS = 1024;

  private final Workspace workspace;
  private final DataSet rows;
  private final long updates;
  private final Criterion criterion;
  private final ParameterVector snapshot;
  private final float[] outputs;
  private int nextRow;
  private double lossSum;
  private double weightSum;

  ValidationPass(
      Workspace workspace, DataSet rows, ParameterVector model, long updates, Criterion criterion) {
    this.criterion = criterion;
    this.workspace = workspace;
    this.rows = rows;
    this.updates = updates;
    outputs =
        new float[Math.multiplyExact(workspace.batch().capacity(), workspace.model().outputs())];
    snapshot = ParameterVector.allocate(model.length());
    snapshot.copyFrom(model);
  }

  void evaluateSlice() {
    if (!criterion.equals(Criterion.LOSS)) {
      lossSum = criterion.cost(workspace.evaluate(snapshot, rows));
      weightSum = 1;
      nextRow = rows.size();
    }
    Batch batch = workspace.batch();
    int end = Math.min(rows.size(), nextRow + SLICE_ROWS);
    while (nextRow < end) {
      Evaluator.fill(batch, rows, nextRow);
      workspace.model().predict(snapshot, batch, outputs);
      for (int row = 0; row < batch.rows(); row++) {
        lossSum += batch.weight(row) * Evaluator.lossOf(workspace.model(), batch, outputs, row);
        weightSum += batch.weight(row);
      }
      nextRow += batch.rows();
    }
  }

  boolean isComplete() {
    return nextRow == rows.size();
  }

  /** Evaluates the remaining slices, and returns the result. */
  ValidationPoint complete() {
    while (!isComplete()) {
      evaluateSlice();
    }
    return new ValidationPoint(updates, lossSum / weightSum);
  }

  ParameterVector snapshot() {
    return snapshot;
  }

  @Override
  public void close() {
    snapshot.close();
  }
}
