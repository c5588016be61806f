package dev.starling.ops.predict;

import dev.starling.data.DataException;
import dev.starling.model.Batch;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.params.ParameterVector;
import dev.starling.saved.ModelDescription;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import org.agrona.CloseHelper;

/**
 * Runs inference on batches of samples. A classifier yields a class and the probability of each
 * class; a regression model yields a value in the target's unit. Not thread-safe.
 */
public final class Predictor implements AutoCloseable {
  /** Maximum batch size. */
  public static final int MAX_ROWS = 256;

  /** Limits the batches of wide data to 16 MB. */
  private static final int MAX_VALUES = 1 << 22;

  /** Approximate resolution of float32 near 1. */
  private static final double FLOAT_STEP = 1e-7;

  private final ModelDescription description;
  private final List<String> classes;
  private final Model model;
  private final ParameterVector theta;
  private final Batch batch;
  private final float[] outputs;
  private Optional<Threshold> threshold = Optional.empty();

  /**
   * @param theta the parameters, which are copied
   * @throws DataException if a custom model's number of outputs does not match its data's classes
   */
  public Predictor(ModelDescription description, float[] theta) {
    this.description = description;
    int width = description.data().features();
    int rows = Math.max(1, Math.min(MAX_ROWS, MAX_VALUES / width));
    model = description.create(rows);
    classes = model.classifies() ? description.classes() : List.of();
    requireAllClasses();
    this.theta = ParameterVector.allocate(theta.length);
    this.theta.copyFrom(theta);
    batch = Batch.allocate(rows, width);
    outputs = new float[rows * model.outputs()];
  }

  private void requireAllClasses() {
    boolean isSecondOfTwo = model.outputs() == 1 && classes.size() == 2;
    if (model.classifies() && !isSecondOfTwo && model.outputs() != classes.size()) {
      int modelOutputs = model.outputs();
      model.close();
      throw new DataException(
          "%s predicts %d classes, but its data have %d"
              .formatted(description.model(), modelOutputs, classes.size()));
    }
  }

  /** Returns the batch size: {@link #MAX_ROWS}, or fewer if the model has very many features. */
  public int maxRows() {
    return batch.capacity();
  }

  /** Sets the decision threshold; without one, the most probable class is predicted. */
  public void decideBy(Optional<Threshold> decision) {
    threshold = decision;
  }

  /** Returns true for classification, false for regression. */
  public boolean classifies() {
    return model.classifies();
  }

  /** Returns the class names in the order of their probabilities; empty for regression. */
  public List<String> classes() {
    return classes;
  }

  /**
   * Runs inference on a batch, replacing the previous batch's results.
   *
   * @param features row-major, standardized like the model's training data
   * @param rows at most {@link #maxRows}
   */
  public void take(float[] features, int rows) {
    batch.clear();
    batch.addUnlabelled(features, rows);
    if (rows > 0) {
      model.predict(theta, batch, outputs);
    }
  }

  /** Returns the predicted class of sample {@code row}; "" if the model has diverged. */
  public String label(int row) {
    int answer =
        threshold.isPresent()
            ? threshold.get().decide(probability(row, threshold.get().label()))
            : Evaluator.predictedClass(outputs, row, model.outputs());
    return answer < 0 ? "" : classes.get(answer);
  }

  /** Returns the probability, from 0 to 1, that sample {@code row} belongs to a class. */
  public float probability(int row, int ofClass) {
    if (model.outputs() == 1) {
      return ofClass == 1 ? outputs[row] : 1 - outputs[row];
    }
    return outputs[row * model.outputs() + ofClass];
  }

  /** Returns the regression output for sample {@code row}, in the target's unit. */
  public double number(int row) {
    return description.data().target().scale().undo(outputs[row]);
  }

  /** Returns the prediction for sample {@code row} as text; "" if the model has diverged. */
  String prediction(int row) {
    if (classifies()) {
      return label(row);
    }
    return Float.isFinite(outputs[row]) ? plain(number(row)) : "";
  }

  /** Formats a value with as many digits as float32 resolves at the target's scale. */
  private String plain(double number) {
    double step = FLOAT_STEP * description.data().target().scale().deviation();
    BigDecimal exact = BigDecimal.valueOf(number);
    BigDecimal smallest = BigDecimal.valueOf(step);
    int decimals = Math.max(0, smallest.scale() - smallest.precision() + 1);
    BigDecimal rounded = step == 0 ? exact : exact.setScale(decimals, RoundingMode.HALF_EVEN);
    return rounded.stripTrailingZeros().toPlainString();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(model, theta, batch);
  }
}
