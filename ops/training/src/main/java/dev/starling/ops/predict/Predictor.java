package dev.starling.ops.predict;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.data.sample.PredictionInput.Cells;
import dev.starling.model.Batch;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelTraits;
import dev.starling.model.Models;
import dev.starling.params.ParameterVector;
import dev.starling.saved.ModelDescription;
import java.util.ArrayList;
import java.util.Arrays;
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

  private final ModelDescription description;
  private final List<String> classes;
  private final Model model;
  private final ParameterVector theta;
  private final Batch batch;
  private final float[] batchOutputs;
  private float[] outputs = new float[0];
  private int predictedRows;
  private Optional<Threshold> threshold = Optional.empty();

  /**
   * @param theta the parameters, which are copied
   * @throws DataException if a custom model's number of outputs does not match its data's classes,
   *     or if the task is custom
   */
  public Predictor(ModelDescription description, float[] theta) {
    if (description.data().target().isCustom()) {
      throw new DataException(
          "the model has a custom task, so Starling knows only its loss: to predict, load model.pt into your module");
    }
    this.description = description;
    int width = description.data().features();
    boolean isExpanded = !ModelTraits.of(description.model()).embedsColumns();
    int rows = isExpanded ? Math.max(1, Math.min(MAX_ROWS, MAX_VALUES / width)) : MAX_ROWS;
    model = description.create(rows);
    classes = model.classifies() ? description.classes() : List.of();
    requireAllClasses();
    this.theta = ParameterVector.allocate(theta.length);
    this.theta.copyFrom(theta);
    Models.freeze(model, this.theta);
    batch = Batch.allocate(rows, width);
    batchOutputs = new float[rows * model.outputs()];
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
   * Runs inference on samples that are encoded by the model's schema, replacing earlier results.
   */
  public void take(DataSet samples) {
    int width = model.outputs();
    predictedRows = samples.size();
    outputs = new float[Math.multiplyExact(predictedRows, width)];
    for (int first = 0; first < predictedRows; first += batch.rows()) {
      batch.clear();
      batch.addRange(samples, first, Math.min(batch.capacity(), predictedRows - first));
      model.predict(theta, batch, batchOutputs);
      System.arraycopy(batchOutputs, 0, outputs, first * width, batch.rows() * width);
    }
  }

  /** Returns the predicted class of sample {@code row}; "" if the model has diverged. */
  public String label(int row) {
    int answer = classIndex(row);
    return answer < 0 ? "" : classes.get(answer);
  }

  private int classIndex(int row) {
    return threshold.isPresent()
        ? threshold.get().decide(probability(row, threshold.get().label()))
        : Evaluator.predictedClass(outputs, row, model.outputs());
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

  /** Returns the predictions of all samples as text; "" where the model has diverged. */
  Cells predictions() {
    List<Cell> values = new ArrayList<>();
    int[] codes = new int[predictedRows];
    if (classifies()) {
      values.add(new Cell("", false));
      classes.forEach(name -> values.add(new Cell(name, false)));
      Arrays.setAll(codes, row -> 1 + classIndex(row));
    } else {
      TargetDigits digits = new TargetDigits(description.data().target().scale().deviation());
      for (int row = 0; row < predictedRows; row++) {
        values.add(new Cell(Float.isFinite(outputs[row]) ? digits.format(number(row)) : "", true));
        codes[row] = row;
      }
    }
    return new Cells(values, codes);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(model, theta, batch);
  }
}
