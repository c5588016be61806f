package dev.starling.run;

import dev.starling.data.DataSet;
import dev.starling.learning.SharedParts;
import dev.starling.learning.method.GossipMethods;
import dev.starling.model.Batch;
import dev.starling.model.ClippedGradientSum;
import dev.starling.model.Evaluation;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.PersonalTensors;
import dev.starling.model.ScoreAccumulator;
import dev.starling.model.TorchModel;
import dev.starling.params.ParameterVector;
import java.util.List;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * Scratch memory shared by the learners of one thread, of which only one steps at a time: the
 * model's activations, the gradient, the mini-batch and the {@link SharedParts}. Confined to that
 * thread.
 */
public final class Workspace implements AutoCloseable {
  static final int EVALUATION_ROWS = 256;

  /** On a GPU, a batch of 256 takes little longer than starting its kernels. */
  static final int EVALUATION_ROWS_ON_DEVICE = 1024;

  private final int batchSize;
  private final Model model;
  private final Batch batch;

  /** Allocated lazily in a run with stages, whose learners do not need a whole gradient. */
  private ParameterVector gradient;

  /** Allocated lazily, because only DP-SGD needs it. */
  private ClippedGradientSum clippedSum;

  private PersonalTensors personalTensors;

  private final SharedParts sharedParts = new SharedParts(GossipMethods::create);

  /**
   * Creates a workspace for whole models.
   *
   * @param classWeights passed to {@link Batch#weigh}
   */
  Workspace(ModelSpec spec, int features, int classes, int batchSize, float[] classWeights) {
    this(spec, features, classes, batchSize, EVALUATION_ROWS, classWeights);
    gradient();
  }

  /**
   * Creates a workspace that allocates its gradient lazily.
   *
   * @param evaluated batch size for evaluation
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

  /** Returns the length of θ. */
  public int parameters() {
    return model.parameters();
  }

  /** Returns the loss and accuracy of a model on a data set. */
  public Evaluation evaluate(ParameterVector theta, DataSet part) {
    return Evaluator.evaluate(model, theta, part, batch);
  }

  /** Returns the ROC AUC of a model on a data set; NaN unless there are exactly two classes. */
  public double rocAuc(ParameterVector theta, DataSet part) {
    return model.classifies() && part.classes() == 2
        ? Evaluator.score(model, theta, part, batch, ScoreAccumulator.UNWEIGHTED, true)
            .roc(1)
            .rocAuc()
        : Double.NaN;
  }

  /** Runs the constructor of a learner, or of anything else that computes with its vectors. */
  public <T> T create(Supplier<T> constructor) {
    return model instanceof TorchModel torch ? torch.allocating(constructor) : constructor.get();
  }

  Model model() {
    return model;
  }

  ParameterVector gradient() {
    if (gradient == null) {
      gradient =
          model instanceof TorchModel torch
              ? torch.sharedGradient()
              : ParameterVector.allocate(model.parameters());
    }
    return gradient;
  }

  /** Divides the model once; a workspace serves one run. */
  PersonalTensors personalTensors(List<String> patterns) {
    if (personalTensors == null) {
      personalTensors = new PersonalTensors(model, patterns);
    }
    return personalTensors;
  }

  ClippedGradientSum clippedSum() {
    if (clippedSum == null) {
      clippedSum = new ClippedGradientSum(model, batch);
    }
    return clippedSum;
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
