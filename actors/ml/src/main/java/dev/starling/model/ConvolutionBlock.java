package dev.starling.model;

import dev.starling.params.Kernels;
import dev.starling.params.MatrixView;
import dev.starling.params.ParameterVector;
import java.util.Arrays;
import org.agrona.CloseHelper;

/**
 * A 5 × 5 convolution with stride 1, then ReLU and 2 × 2 max pooling, on square images.
 *
 * <p>The convolution is a matrix product with the unfolded images U (im2col; Chellapilla, Puri and
 * Simard 2006), which has one row per window:
 *
 * <pre>  Z = U·Wᵀ      ∇W = Δᵀ·U      ∇U = Δ·W</pre>
 *
 * <p>Inputs and outputs are channels-first. Inside, images are channels-last, so that each line of
 * a window is one contiguous copy. Only a few images are unfolded at a time, which keeps U in the
 * CPU cache; the backward pass unfolds them again.
 *
 * <p>The slice of θ holds b, then W as maps × channels × 5 × 5, as in DL4J. All buffers are
 * allocated once. Used by one thread at a time.
 */
final class ConvolutionBlock implements AutoCloseable {
  private static final int KERNEL = 5;
  private static final int PLACES = KERNEL * KERNEL;

  /** Rows of U per product: enough to pay for BLAS's packing of W. */
  private static final int WINDOWS_PER_PRODUCT = 256;

  private final int channels;
  private final int side;
  private final int maps;
  private final int margin;
  private final int paddedSide;
  private final int convolvedSide;
  private final int pooledSide;
  private final int windows;
  private final int windowLength;
  private final int imagesPerProduct;
  private final int firstBias;

  private final ParameterVector weights;
  private final ParameterVector weightGradient;
  private final ParameterVector unfolded;
  private final ParameterVector products;
  private final ParameterVector paddedDerivatives;
  private final ParameterVector activated;

  /** For each output of the batch, the index in its image's Z of the pool's maximum. */
  private final int[] winners;

  private final float[] bias;
  private final float[] filter;
  private final float[] reordered;
  private final float[] image;
  private final float[] padded;
  private final float[] greyRow;
  private final float[] sums;
  private final float[] pooled;
  private final float[] deltas;
  private final MatrixView left = new MatrixView();
  private final MatrixView right = new MatrixView();
  private final MatrixView result = new MatrixView();

  /**
   * @param side height and width of the input
   * @param isPadded whether convolution and pooling use "same" padding, or none
   * @param firstParameter offset of this block's slice in θ
   * @param maxRows maximum batch size
   */
  ConvolutionBlock(
      int channels, int side, int maps, boolean isPadded, int firstParameter, int maxRows) {
    this.channels = channels;
    this.side = side;
    this.maps = maps;
    firstBias = firstParameter;
    margin = isPadded ? KERNEL / 2 : 0;
    paddedSide = side + 2 * margin;
    convolvedSide = paddedSide - KERNEL + 1;
    pooledSide = pooledSide(side, isPadded);
    windows = convolvedSide * convolvedSide;
    windowLength = PLACES * channels;
    imagesPerProduct = Math.max(1, WINDOWS_PER_PRODUCT / windows);
    winners = new int[Math.multiplyExact(maxRows, outputs())];
    bias = new float[maps];
    filter = new float[windowLength];
    reordered = new float[windowLength];
    image = new float[channels * side * side];
    padded = new float[channels * paddedSide * paddedSide];
    greyRow = new float[convolvedSide * PLACES];
    sums = new float[windows * maps];
    pooled = new float[outputs()];
    deltas = new float[outputs()];
    weights = ParameterVector.allocate(maps * windowLength);
    weightGradient = ParameterVector.allocate(maps * windowLength);
    unfolded =
        ParameterVector.allocate(Math.multiplyExact(imagesPerProduct * windows, windowLength));
    products = ParameterVector.allocate(imagesPerProduct * sums.length);
    paddedDerivatives = ParameterVector.allocate(padded.length);
    activated = ParameterVector.allocate(winners.length);
  }

  /** Returns the height and width of the output for an input of {@code side}. */
  static int pooledSide(int side, boolean isPadded) {
    return isPadded ? (side + 1) / 2 : (side - KERNEL + 1) / 2;
  }

  static int parameters(int channels, int maps) {
    return maps * (1 + PLACES * channels);
  }

  /** Returns the number of outputs per image. */
  int outputs() {
    return maps * pooledSide * pooledSide;
  }

  /** Returns the outputs of {@link #forward}, rows × outputs. */
  ParameterVector activated() {
    return activated;
  }

  void forward(ParameterVector theta, ParameterVector input, int rows) {
    readParameters(theta);
    for (int first = 0; first < rows; first += imagesPerProduct) {
      int images = Math.min(imagesPerProduct, rows - first);
      unfold(input, first, images);
      Kernels.multiplyTransposedRight(
          left.wrap(unfolded, 0, images * windows, windowLength),
          right.wrap(weights, 0, maps, windowLength),
          result.wrap(products, 0, images * windows, maps));
      for (int i = 0; i < images; i++) {
        products.copyTo(i * sums.length, sums, 0, sums.length);
        pool(first + i);
      }
    }
  }

  /**
   * Writes this block's slice of the gradient. Must follow {@link #forward} on the same input.
   *
   * @param byOutputs the loss gradient with respect to the outputs
   * @param byInputs receives the loss gradient with respect to the inputs; null to skip it
   */
  void backward(
      ParameterVector input,
      int rows,
      ParameterVector byOutputs,
      ParameterVector gradient,
      ParameterVector byInputs) {
    Arrays.fill(bias, 0);
    weightGradient.fill(0);
    for (int first = 0; first < rows; first += imagesPerProduct) {
      int images = Math.min(imagesPerProduct, rows - first);
      for (int i = 0; i < images; i++) {
        unpool(byOutputs, first + i);
        products.copyFrom(i * sums.length, sums, 0, sums.length);
      }
      unfold(input, first, images);
      left.wrap(products, 0, images * windows, maps);
      Kernels.addTransposedLeft(
          left,
          right.wrap(unfolded, 0, images * windows, windowLength),
          result.wrap(weightGradient, 0, maps, windowLength));
      if (byInputs != null) {
        Kernels.multiply(
            left,
            right.wrap(weights, 0, maps, windowLength),
            result.wrap(unfolded, 0, images * windows, windowLength));
        fold(byInputs, first, images);
      }
    }
    writeGradient(gradient);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(weights, weightGradient, unfolded, products, paddedDerivatives, activated);
  }

  private void readParameters(ParameterVector theta) {
    theta.copyTo(firstBias, bias, 0, maps);
    for (int map = 0; map < maps; map++) {
      theta.copyTo(firstBias + maps + map * windowLength, filter, 0, windowLength);
      transpose(filter, channels, PLACES, reordered);
      weights.copyFrom(map * windowLength, reordered, 0, windowLength);
    }
  }

  private void writeGradient(ParameterVector gradient) {
    gradient.copyFrom(firstBias, bias, 0, maps);
    for (int map = 0; map < maps; map++) {
      weightGradient.copyTo(map * windowLength, reordered, 0, windowLength);
      transpose(reordered, PLACES, channels, filter);
      gradient.copyFrom(firstBias + maps + map * windowLength, filter, 0, windowLength);
    }
  }

  private static void transpose(float[] source, int rows, int columns, float[] target) {
    for (int row = 0; row < rows; row++) {
      for (int column = 0; column < columns; column++) {
        target[column * rows + row] = source[row * columns + column];
      }
    }
  }

  /** Fills U from {@code images} rows of the input, starting at row {@code first}. */
  private void unfold(ParameterVector input, int first, int images) {
    for (int i = 0; i < images; i++) {
      input.copyTo((first + i) * image.length, image, 0, image.length);
      toChannelsLast();
      for (int y = 0; y < convolvedSide; y++) {
        int at = (i * convolvedSide + y) * convolvedSide * windowLength;
        if (channels == 1) {
          unfoldGreyRow(y, at);
        } else {
          unfoldRow(y, at);
        }
      }
    }
  }

  private void unfoldRow(int y, int offset) {
    int line = KERNEL * channels;
    for (int x = 0; x < convolvedSide; x++) {
      for (int down = 0; down < KERNEL; down++) {
        unfolded.copyFrom(
            offset + x * windowLength + down * line, padded, pixel(y + down, x), line);
      }
    }
  }

  /** Gathers the windows in an array, because a bulk copy of five values is mostly overhead. */
  private void unfoldGreyRow(int y, int offset) {
    for (int x = 0; x < convolvedSide; x++) {
      for (int down = 0; down < KERNEL; down++) {
        int from = (y + down) * paddedSide + x;
        for (int across = 0; across < KERNEL; across++) {
          greyRow[x * PLACES + down * KERNEL + across] = padded[from + across];
        }
      }
    }
    unfolded.copyFrom(offset, greyRow, 0, greyRow.length);
  }

  /** Computes col2im: each pixel's derivative is the sum over the windows that contain it. */
  private void fold(ParameterVector byInputs, int first, int images) {
    int line = KERNEL * channels;
    int at = 0;
    for (int row = first; row < first + images; row++) {
      paddedDerivatives.fill(0);
      for (int y = 0; y < convolvedSide; y++) {
        for (int x = 0; x < convolvedSide; x++) {
          for (int down = 0; down < KERNEL; down++, at += line) {
            Kernels.add(unfolded, at, paddedDerivatives, pixel(y + down, x), line);
          }
        }
      }
      paddedDerivatives.copyTo(0, padded, 0, padded.length);
      toChannelsFirst();
      byInputs.copyFrom(row * image.length, image, 0, image.length);
    }
  }

  private void toChannelsLast() {
    if (margin > 0) {
      Arrays.fill(padded, 0);
    }
    for (int y = 0; y < side; y++) {
      for (int channel = 0; channel < channels; channel++) {
        int from = (channel * side + y) * side;
        int to = pixel(y + margin, margin) + channel;
        for (int x = 0; x < side; x++) {
          padded[to + x * channels] = image[from + x];
        }
      }
    }
  }

  private void toChannelsFirst() {
    for (int y = 0; y < side; y++) {
      for (int channel = 0; channel < channels; channel++) {
        int to = (channel * side + y) * side;
        int from = pixel(y + margin, margin) + channel;
        for (int x = 0; x < side; x++) {
          image[to + x] = padded[from + x * channels];
        }
      }
    }
  }

  /** Returns the index of a pixel's first channel in the padded image. */
  private int pixel(int y, int x) {
    return (y * paddedSide + x) * channels;
  }

  /** Pools one image's Z. Bias and ReLU are monotonic, so they can follow, on a quarter of it. */
  private void pool(int row) {
    int area = pooledSide * pooledSide;
    for (int y = 0; y < pooledSide; y++) {
      for (int x = 0; x < pooledSide; x++) {
        // At a padded edge, the pool repeats its last row or column.
        int across = 2 * x + 1 < convolvedSide ? maps : 0;
        int down = 2 * y + 1 < convolvedSide ? convolvedSide * maps : 0;
        int corner = 2 * (y * convolvedSide + x) * maps;
        poolMaps(corner, across, down, y * pooledSide + x, area, row * pooled.length);
      }
    }
    applyRelu(pooled);
    activated.copyFrom(row * pooled.length, pooled, 0, pooled.length);
  }

  private void poolMaps(int corner, int across, int down, int place, int area, int firstWinner) {
    for (int map = 0; map < maps; map++) {
      int top = larger(corner + map, across);
      int bottom = larger(corner + map + down, across);
      int winner = larger(top, bottom - top);
      winners[firstWinner + map * area + place] = winner;
      pooled[map * area + place] = sums[winner] + bias[map];
    }
  }

  /** Returns whichever of two indices holds the larger sum, and the first for a tie. */
  private int larger(int index, int distance) {
    // Select by the sign bit: a branch would be mispredicted every other time.
    int isLess = Float.floatToRawIntBits(sums[index] - sums[index + distance]) >> 31;
    return index + (distance & isLess);
  }

  /** Fills one image's Δ, which is 0 except at the pools' maxima, and adds to the bias gradient. */
  private void unpool(ParameterVector byOutputs, int row) {
    int first = row * pooled.length;
    byOutputs.copyTo(first, deltas, 0, deltas.length);
    activated.copyTo(first, pooled, 0, pooled.length);
    multiplyByReluSlopes(deltas, pooled);
    Arrays.fill(sums, 0);
    int area = pooledSide * pooledSide;
    for (int map = 0; map < maps; map++) {
      float sum = 0;
      for (int at = map * area; at < (map + 1) * area; at++) {
        sums[winners[first + at]] = deltas[at];
        sum += deltas[at];
      }
      bias[map] += sum;
    }
  }

  private static void applyRelu(float[] values) {
    for (int i = 0; i < values.length; i++) {
      values[i] = Math.max(values[i], 0);
    }
  }

  private static void multiplyByReluSlopes(float[] deltas, float[] activated) {
    for (int i = 0; i < deltas.length; i++) {
      deltas[i] *= Activation.reluSlope(activated[i]);
    }
  }
}
