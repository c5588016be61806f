package dev.starling.model;

import dev.starling.params.FloatWindow;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * Embeds a category by its own vector. Three rules keep rare categories from fitting noise. For a
 * category with c of N training rows:
 *
 * <ul>
 *   <li>The vector v starts with the deviation 0.3·c/(c + 100).
 *   <li>The gradient gains 3·v/N, that of a Gaussian prior. Like weight decay, this penalty is not
 *       part of the reported loss.
 *   <li>Training replaces the category by the unknown one with probability 5/(5 + c), which also
 *       trains the vector that unseen categories get.
 * </ul>
 */
final class CategoryLookup implements EmbeddingBlock.Lookup {
  private static final double INITIAL_DEVIATION = 0.3;
  private static final double HALF_DEVIATION_ROWS = 100;
  private static final float PRIOR_PRECISION = 3;
  private static final double HALF_DROPOUT_ROWS = 5;

  private final int feature;
  private final int width;
  private final int[] trainingRows;
  private final EmbeddingBlock.Place place;
  private final float penalty;
  private final FloatWindow window = new FloatWindow();

  /** The entry of each row of the batch. */
  private final int[] entries;

  CategoryLookup(ColumnEmbedding.Categorical column, EmbeddingBlock.Place place, int maxRows) {
    feature = column.feature();
    width = column.width();
    trainingRows = column.rows();
    this.place = place;
    penalty = PRIOR_PRECISION / Math.max(1, Arrays.stream(trainingRows).asLongStream().sum());
    entries = new int[maxRows];
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    int at = place.parameter();
    for (int rows : trainingRows) {
      double deviation = INITIAL_DEVIATION * rows / (rows + HALF_DEVIATION_ROWS);
      for (int unit = 0; unit < width; unit++) {
        theta.set(at++, (float) (deviation * random.nextGaussian()));
      }
    }
  }

  @Override
  public void forward(ParameterVector theta, Batch batch, RandomStream noise, float[] outputs) {
    int unknown = trainingRows.length - 1;
    batch.copyCategories(feature, unknown, entries);
    for (int row = 0; noise != null && row < batch.rows(); row++) {
      if (noise.nextDouble() * (HALF_DROPOUT_ROWS + trainingRows[entries[row]])
          < HALF_DROPOUT_ROWS) {
        entries[row] = unknown;
      }
    }
    for (int unit = 0; unit < width; unit++) {
      gather(theta, unit, batch.rows(), outputs);
    }
  }

  private void gather(ParameterVector theta, int unit, int rows, float[] outputs) {
    int first = place.parameter() + unit;
    for (int row = 0, to = place.output() + unit; row < rows; row++, to += place.stride()) {
      outputs[to] = theta.get(first + entries[row] * width);
    }
  }

  @Override
  public void backward(
      ParameterVector theta, int rows, float[] derivatives, ParameterVector gradient) {
    int length = trainingRows.length * width;
    Kernels.clear(gradient, place.parameter(), length);
    Kernels.add(theta, place.parameter(), gradient, place.parameter(), length);
    Kernels.scale(penalty, gradient, place.parameter(), length);
    scatter(rows, derivatives, window.wrap(gradient, place.parameter(), length));
  }

  /** Adds row by row, so that additions to a frequent category do not wait for each other. */
  private void scatter(int rows, float[] derivatives, FloatWindow table) {
    for (int row = 0, from = place.output(); row < rows; row++, from += place.stride()) {
      int at = entries[row] * width;
      for (int unit = 0; unit < width; unit++) {
        table.set(at + unit, table.get(at + unit) + derivatives[from + unit]);
      }
    }
  }
}
