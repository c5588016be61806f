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
import org.agrona.CloseHelper;

/**
 * Tells what a model says of samples, some at a time: a class with the probability of each, or a
 * number in the unit of its column. Used by one thread.
 */
public final class Predictor implements AutoCloseable {
  /** Samples that are told of at once. */
  public static final int MAX_ROWS = 256;

  /** Numbers near 1 that differ by less may be one in float32. */
  private static final double FLOAT_STEP = 1e-7;

  private final ModelDescription description;
  private final List<String> classes;
  private final Model model;
  private final ParameterVector theta;
  private final Batch batch;
  private final float[] outputs;

  /**
   * @param theta copied
   * @throws DataException when the model is one of the user's own that tells other classes than its
   *     data have
   */
  public Predictor(ModelDescription description, float[] theta) {
    this.description = description;
    model = description.create(MAX_ROWS);
    classes = model.classifies() ? description.classes() : List.of();
    requireAllClasses();
    this.theta = ParameterVector.allocate(theta.length);
    this.theta.copyFrom(theta);
    batch = Batch.allocate(MAX_ROWS, description.data().features());
    outputs = new float[MAX_ROWS * model.outputs()];
  }

  private void requireAllClasses() {
    boolean isSecondOfTwo = model.outputs() == 1 && classes.size() == 2;
    if (model.classifies() && !isSecondOfTwo && model.outputs() != classes.size()) {
      int told = model.outputs();
      model.close();
      throw new DataException(
          "%s tells %d classes apart, its data have %d"
              .formatted(description.model(), told, classes.size()));
    }
  }

  /** Whether it tells classes; else numbers. */
  public boolean classifies() {
    return model.classifies();
  }

  /** What the classes are called, in the order of their probabilities; empty for numbers. */
  public List<String> classes() {
    return classes;
  }

  /**
   * Takes in samples and forgets those before.
   *
   * @param features row by row, at the scales of the model's data
   * @param rows at most {@link #MAX_ROWS}
   */
  public void take(float[] features, int rows) {
    batch.clear();
    batch.addUnlabelled(features, rows);
    if (rows > 0) {
      model.predict(theta, batch, outputs);
    }
  }

  /** The class of sample {@code row}; "" where the model has diverged and tells none. */
  public String label(int row) {
    int answer = Evaluator.answer(outputs, row, model.outputs());
    return answer < 0 ? "" : classes.get(answer);
  }

  /** How likely sample {@code row} is of a class, from 0 to 1. */
  public float probability(int row, int ofClass) {
    if (model.outputs() == 1) {
      return ofClass == 1 ? outputs[row] : 1 - outputs[row];
    }
    return outputs[row * model.outputs() + ofClass];
  }

  /** The number of sample {@code row}, in the unit of its column. */
  public double number(int row) {
    return description.data().target().scale().undo(outputs[row]);
  }

  /** The class or the number of sample {@code row}; "" where the model has diverged. */
  String told(int row) {
    if (classifies()) {
      return label(row);
    }
    return Float.isFinite(outputs[row]) ? plain(number(row)) : "";
  }

  /** In as many digits as float32 tells apart at the scale of the target. */
  private String plain(double number) {
    double step = FLOAT_STEP * description.data().target().scale().deviation();
    BigDecimal exact = BigDecimal.valueOf(number);
    BigDecimal smallest = BigDecimal.valueOf(step);
    int decimals = Math.max(0, smallest.scale() - smallest.precision() + 1);
    BigDecimal told = step == 0 ? exact : exact.setScale(decimals, RoundingMode.HALF_EVEN);
    return told.stripTrailingZeros().toPlainString();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(model, theta, batch);
  }
}
