package dev.starling.run;

import dev.starling.params.ParameterVector;
import java.nio.ByteBuffer;

/**
 * Keeps a copy of the model with which one learner had its lowest validation loss, so that early
 * stopping ends with that model and not with the last. Used by the learner's thread.
 */
public final class BestModel {

  private double lowestLoss = Double.POSITIVE_INFINITY;
  private float[] theta;

  /** Returns whether a run keeps its best models. A stage holds no model that could be scored. */
  public static boolean isKeptIn(RunDescription run) {
    return run.limits().patience() > 0 && !run.isStaged();
  }

  /** Copies {@code model} if {@code loss} is the lowest so far; ignores NaN. */
  public void offer(double loss, ParameterVector model) {
    if (loss < lowestLoss) {
      lowestLoss = loss;
      theta = model.toArray();
    }
  }

  /** Overwrites the model of a stopped learner with the best one, if any was offered. */
  public void restore(ParameterVector model) {
    if (theta != null) {
      model.copyFrom(theta);
    }
  }

  /** Returns the size of what {@link #write} writes. */
  public int bytes() {
    return Double.BYTES + Integer.BYTES + (theta == null ? 0 : theta.length * Float.BYTES);
  }

  /** Appends the model and its loss, for a learner that moves to another node. */
  public void write(ByteBuffer out) {
    out.putDouble(lowestLoss).putInt(theta == null ? 0 : theta.length);
    for (int i = 0; theta != null && i < theta.length; i++) {
      out.putFloat(theta[i]);
    }
  }

  /** Reads what {@link #write} wrote. */
  public static BestModel read(ByteBuffer in) {
    BestModel best = new BestModel();
    best.lowestLoss = in.getDouble();
    int length = in.getInt();
    best.theta = length == 0 ? null : new float[length];
    for (int i = 0; i < length; i++) {
      best.theta[i] = in.getFloat();
    }
    return best;
  }
}
