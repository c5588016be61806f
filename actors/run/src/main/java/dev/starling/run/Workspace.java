package dev.starling.run;

import dev.starling.data.DataSet;
import dev.starling.learning.SharedParts;
import dev.starling.model.Batch;
import dev.starling.model.Evaluation;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.params.ParameterVector;
import org.agrona.CloseHelper;

/**
 * What the learners of one thread share, because only one of them steps at a time: the model's
 * temporaries, the gradient, the mini-batch, and the parts that they have in common. Owned by the
 * thread that uses it.
 */
public final class Workspace implements AutoCloseable {
  private static final int EVALUATION_ROWS = 256;

  private final int batchSize;
  private final Model model;
  private final Batch batch;

  /** For learners that have all of a model; where they have stages it is made when one asks. */
  private ParameterVector gradient;

  private final SharedParts sharedParts = new SharedParts();

  /**
   * @param classWeights as {@link Batch#weigh} takes them
   */
  Workspace(ModelSpec spec, int features, int classes, int batchSize, float[] classWeights) {
    this(spec, features, classes, batchSize, EVALUATION_ROWS, classWeights);
    gradient = ParameterVector.allocate(model.parameters());
  }

  /**
   * @param evaluated samples that are judged at a time
   */
  Workspace(
      ModelSpec spec,
      int features,
      int classes,
      int batchSize,
      int evaluated,
      float[] classWeights) {
    this.batchSize = batchSize;
    int rows = Math.max(batchSize, evaluated);
    model = spec.create(features, classes, rows);
    batch = Batch.allocate(rows, features);
    batch.weigh(classWeights);
  }

  /** Length of θ. */
  public int parameters() {
    return model.parameters();
  }

  /** Loss and accuracy of a model on a part of the data. */
  public Evaluation evaluate(ParameterVector theta, DataSet part) {
    return Evaluator.evaluate(model, theta, part, batch);
  }

  Model model() {
    return model;
  }

  ParameterVector gradient() {
    if (gradient == null) {
      gradient = ParameterVector.allocate(model.parameters());
    }
    return gradient;
  }

  SharedParts sharedParts() {
    return sharedParts;
  }

  Batch batch() {
    return batch;
  }

  int batchSize() {
    return batchSize;
  }

  @Override
  public void close() {
    CloseHelper.closeAll(model, gradient, batch);
  }
}
