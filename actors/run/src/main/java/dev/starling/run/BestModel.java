package dev.starling.run;

import dev.starling.measure.ValidationPoint;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/** A copy of one learner's best model by the score of {@code run.monitor}. Used by one thread. */
public final class BestModel {

  private ValidationPoint point = ValidationPoint.NONE;
  private float[] theta = new float[0];

  /** Returns whether a run keeps its best models. A stage holds no model that could be scored. */
  public static boolean isKeptIn(RunDescription run) {
    return (run.limits().keepsBest() || run.limits().patience() > 0) && !run.isStaged();
  }

  /** Copies {@code model} if its loss is the lowest so far; ignores NaN. */
  void offer(ValidationPoint candidate, ParameterVector model) {
    if (candidate.loss() < point.loss()) {
      replace(candidate, model);
    }
  }

  /** Copies {@code model}, whatever its loss. */
  void replace(ValidationPoint candidate, ParameterVector model) {
    point = candidate;
    theta = model.toArray();
  }

  ValidationPoint point() {
    return point;
  }

  /** Overwrites the model of a stopped learner with the best one, if any was offered. */
  void copyTo(ParameterVector model) {
    if (point.isPresent()) {
      model.copyFrom(theta);
    }
  }

  void save(StateWriter out) {
    out.putLong(point.updates());
    out.putDouble(point.loss());
    for (float value : theta) {
      out.putInt(Float.floatToRawIntBits(value));
    }
  }

  void restore(StateReader in, int parameters) {
    point = new ValidationPoint(in.getLong(), in.getDouble());
    theta = new float[point.isPresent() ? parameters : 0];
    for (int i = 0; i < theta.length; i++) {
      theta[i] = Float.intBitsToFloat(in.getInt());
    }
  }
}
