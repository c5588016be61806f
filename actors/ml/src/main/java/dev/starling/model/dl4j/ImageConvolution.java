package dev.starling.model.dl4j;

import dev.starling.params.Kernels;
import dev.starling.params.MatrixView;
import dev.starling.params.ParameterVector;
import java.nio.FloatBuffer;
import org.agrona.CloseHelper;

/**
 * An im2col convolution with one matrix product per image, so that the working set stays in the CPU
 * cache:
 *
 * <pre>  Z = W·U + b      ∇W = Σ Δ·Uᵀ      ∇U = Wᵀ·Δ</pre>
 *
 * <p>U is the image's {@link ImageWindows} matrix; W, Z and Δ have one row per feature map. Buffers
 * are read and written from their position to their limit. Used by one thread at a time.
 */
final class ImageConvolution implements AutoCloseable {
  private final ImageWindows windows;
  private final float[] image;
  private final Matrix weights;
  private final Matrix unfolded;
  private final Matrix maps;
  private final Matrix slope;
  private final Matrix slopes;

  ImageConvolution(ImageWindows windows, int mapCount) {
    this.windows = windows;
    image = new float[windows.pixels() + 1];
    weights = new Matrix(mapCount, windows.rows());
    unfolded = new Matrix(windows.rows(), windows.columns());
    maps = new Matrix(mapCount, windows.columns());
    slope = new Matrix(mapCount, windows.rows());
    slopes = new Matrix(mapCount, windows.rows());
  }

  void setWeights(FloatBuffer from) {
    weights.read(from);
  }

  void forward(FloatBuffer images, FloatBuffer bias, FloatBuffer sums) {
    int width = windows.columns();
    while (images.hasRemaining()) {
      unfoldNext(images);
      Kernels.multiply(weights.view, unfolded.view, maps.view);
      float[] values = maps.fetch();
      for (int from = 0; from < values.length; from += width) {
        float shift = bias.get(from / width);
        for (int at = from; at < from + width; at++) {
          values[at] += shift;
        }
      }
      sums.put(values);
    }
  }

  /**
   * Backpropagates {@code deltas}, the gradient with respect to the pre-activations. Writes the
   * weight and bias gradients, summed over all images, and each image's input gradient.
   */
  void backward(
      FloatBuffer images,
      FloatBuffer deltas,
      FloatBuffer byWeights,
      FloatBuffer byBias,
      FloatBuffer byPixels) {
    int width = windows.columns();
    float[] bias = new float[maps.view.rows()];
    slopes.vector.fill(0);
    while (images.hasRemaining()) {
      unfoldNext(images);
      maps.read(deltas);
      for (int map = 0; map < bias.length; map++) {
        bias[map] += sum(maps.values, map * width, width);
      }
      Kernels.multiplyTransposedRight(maps.view, unfolded.view, slope.view);
      Kernels.axpy(1, slope.vector, slopes.vector);
      Kernels.multiplyTransposedLeft(weights.view, maps.view, unfolded.view);
      windows.fold(unfolded.fetch(), image);
      byPixels.put(image, 0, windows.pixels());
    }
    byWeights.put(slopes.fetch());
    byBias.put(bias);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(weights.vector, unfolded.vector, maps.vector, slope.vector, slopes.vector);
  }

  private void unfoldNext(FloatBuffer images) {
    images.get(image, 0, windows.pixels());
    windows.unfold(image, unfolded.values);
    unfolded.vector.copyFrom(unfolded.values);
  }

  private static float sum(float[] values, int from, int count) {
    float sum = 0;
    for (int at = from; at < from + count; at++) {
      sum += values[at];
    }
    return sum;
  }

  /** A matrix stored twice: off-heap for BLAS, and as an array for loops. */
  private static final class Matrix {
    final ParameterVector vector;
    final MatrixView view;
    final float[] values;

    Matrix(int rows, int columns) {
      values = new float[rows * columns];
      vector = ParameterVector.allocate(values.length);
      view = new MatrixView().wrap(vector, 0, rows, columns);
    }

    void read(FloatBuffer from) {
      from.get(values);
      vector.copyFrom(values);
    }

    float[] fetch() {
      vector.copyTo(0, values, 0, values.length);
      return values;
    }
  }
}
