package dev.starling.measure;

import dev.starling.params.DeferredNorm;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import java.util.Optional;
import org.agrona.CloseHelper;

/**
 * Computes the consensus distance from all parameters: the root mean square, over models and
 * parameters, of the distance to the mean model. Sums are taken of differences to the first model,
 * which avoids cancellation when the models agree in most digits. Models on a device stay there.
 * Used by one thread.
 */
public final class ModelDistance implements AutoCloseable {
  private final ParameterVector first;
  private final ParameterVector difference;
  private final ParameterVector sum;
  private final DeferredNorm norm = new DeferredNorm();
  private double squares;
  private int models;

  public ModelDistance(int parameters) {
    first = ParameterVector.allocate(parameters);
    difference = ParameterVector.allocate(parameters);
    sum = ParameterVector.allocate(parameters);
  }

  public void add(ParameterVector theta) {
    if (models++ == 0) {
      first.copyFrom(theta);
    } else {
      difference.copyFrom(theta);
      addDifference();
    }
  }

  /** The array is not kept. */
  public void add(float[] theta) {
    if (models++ == 0) {
      first.copyFrom(theta);
    } else {
      difference.copyFrom(theta);
      addDifference();
    }
  }

  private void addDifference() {
    Kernels.axpy(-1, first, difference);
    Kernels.axpy(1, difference, sum);
    squares += squaredNorm(difference);
  }

  private double squaredNorm(ParameterVector vector) {
    norm.measure(vector);
    return norm.value() * norm.value();
  }

  /** Returns the distance; NaN without models. */
  public double rms() {
    double variance = Math.max(0, squares - squaredNorm(sum) / models) / models;
    return Math.sqrt(variance / first.length());
  }

  /** Returns the mean of the models, which is valid until the next call; empty without any. */
  public Optional<ParameterVector> mean() {
    if (models == 0) {
      return Optional.empty();
    }
    difference.copyFrom(first);
    Kernels.axpy(1f / models, sum, difference);
    return Optional.of(difference);
  }

  /** Returns moments that have this distance, for a set that is merged with no other. */
  public ModelMoments moments() {
    double rms = rms();
    return models == 0 ? ModelMoments.NONE : new ModelMoments(models, new double[1], rms * rms);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(first, difference, sum);
  }
}
