package dev.starling.model;

import static dev.starling.model.Convolution.KERNEL;

import dev.starling.params.Kernels;
import dev.starling.params.MatrixView;
import dev.starling.params.ParameterVector;
import java.util.Arrays;
import org.agrona.CloseHelper;

/**
 * Computes a {@link Convolution} with its ReLU and max pooling.
 *
 * <p>The forward pass is a matrix product Z = F·Uᵀ with the unfolded images U (im2col; Chellapilla,
 * Puri and Simard 2006). U has one row per pool: the patch of 6 × 6 pixels that the pool's four
 * windows cover. F has each filter four times, padded with zeros to each corner of a patch. That
 * takes 1.44 times the multiplications of a row per window, but only 0.36 times the copying, which
 * costs more. Only a few images are unfolded at a time, which keeps U in the CPU cache.
 *
 * <p>The backward pass is sparse: it visits only the maximum of each pool, and only if that is
 * positive, which leaves about one window in eight.
 *
 * <p>Inputs and outputs are channels-first. Inside, images are channels-last, so that each line of
 * a patch is contiguous. All buffers are allocated once. Used by one thread at a time.
 */
final class ConvolutionBlock implements AutoCloseable {
  private static final int PATCH = KERNEL + 1;
  private static final int CORNERS = 4;

  /** Rows of U per product: enough to pay for BLAS's packing of F. */
  private static final int PATCHES_PER_PRODUCT = 200;

  private final Convolution shape;
  private final int channels;
  private final int maps;
  private final int firstParameter;
  private final int patchLength;
  private final int imagesPerProduct;

  /** Distance between two lines of {@link #padded}. */
  private final int stride;

  /** For each pool, the index of its patch in {@link #padded}. */
  private final int[] origins;

  /** For each pool, 1 if it has a right column plus 2 if it has a lower row: 3 but at an edge. */
  private final int[] lastCorners;

  /** For each weight of a filter in θ, its index in a patch when it is in the upper left corner. */
  private final int[] places;

  /** For each output of the batch, the corner that has the pool's maximum. */
  private final byte[] winners;

  /** The rows of F, by map and then by corner. C2 vectorizes loops over whole arrays. */
  private final float[][] filters;

  private final float[][] filterGradients;
  private final ParameterVector filterMatrix;
  private final ParameterVector unfolded;
  private final ParameterVector products;
  private final ParameterVector activated;

  private final float[] parameters;
  private final float[] image;
  private final float[] padded;
  private final float[] byPadded;
  private final float[] patches;
  private final float[] patch;
  private final float[] byPatch;
  private final float[] sums;
  private final float[] pooled;
  private final float[] deltas;
  private final int[] activeIndices;
  private final float[] activeDeltas;
  private final MatrixView left = new MatrixView();
  private final MatrixView right = new MatrixView();
  private final MatrixView result = new MatrixView();

  /**
   * @param firstParameter offset of this block's slice in θ
   * @param maxRows maximum batch size
   */
  ConvolutionBlock(Convolution shape, int firstParameter, int maxRows) {
    this.shape = shape;
    this.firstParameter = firstParameter;
    channels = shape.channels();
    maps = shape.maps();
    patchLength = PATCH * PATCH * channels;
    // One more line and column, for the patches of pools that reach over the edge.
    stride = (shape.convolved(shape.width()) + KERNEL) * channels;
    padded = new float[(shape.convolved(shape.height()) + KERNEL) * stride];
    byPadded = new float[padded.length];
    int across = shape.pooled(shape.width());
    int pools = shape.outputs() / maps;
    origins = new int[pools];
    lastCorners = new int[pools];
    for (int pool = 0; pool < pools; pool++) {
      int y = pool / across * 2;
      int x = pool % across * 2;
      origins[pool] = y * stride + x * channels;
      lastCorners[pool] =
          (x + 1 < shape.convolved(shape.width()) ? 1 : 0)
              + (y + 1 < shape.convolved(shape.height()) ? 2 : 0);
    }
    places = new int[shape.fanIn()];
    Arrays.setAll(
        places, i -> (i / KERNEL % KERNEL * PATCH + i % KERNEL) * channels + i / (KERNEL * KERNEL));
    imagesPerProduct = Math.min(maxRows, Math.max(1, PATCHES_PER_PRODUCT / pools));
    winners = new byte[Math.multiplyExact(maxRows, shape.outputs())];
    filters = new float[CORNERS * maps][patchLength];
    filterGradients = new float[CORNERS * maps][patchLength];
    parameters = new float[shape.parameters()];
    image = new float[shape.inputs()];
    patches = new float[Math.multiplyExact(pools, patchLength)];
    patch = new float[patchLength];
    byPatch = new float[patchLength];
    sums = new float[imagesPerProduct * CORNERS * shape.outputs()];
    pooled = new float[shape.outputs()];
    deltas = new float[shape.outputs()];
    activeIndices = new int[Math.max(pools, maps)];
    activeDeltas = new float[activeIndices.length];
    filterMatrix = ParameterVector.allocate(filters.length * patchLength);
    unfolded = ParameterVector.allocate(imagesPerProduct * patches.length);
    products = ParameterVector.allocate(sums.length);
    activated = ParameterVector.allocate(winners.length);
  }

  /** Returns the outputs of {@link #forward}, rows × outputs. */
  ParameterVector activated() {
    return activated;
  }

  void forward(ParameterVector theta, ParameterVector input, int rows) {
    theta.copyTo(firstParameter, parameters, 0, parameters.length);
    for (int filter = 0; filter < filters.length; filter++) {
      readFilter(filter);
    }
    for (int first = 0; first < rows; first += imagesPerProduct) {
      int images = Math.min(imagesPerProduct, rows - first);
      for (int i = 0; i < images; i++) {
        readImage(input, first + i);
        for (int pool = 0; pool < origins.length; pool++) {
          copyPatch(pool, patches, pool * patchLength);
        }
        unfolded.copyFrom(i * patches.length, patches, 0, patches.length);
      }
      int columns = images * origins.length;
      Kernels.multiplyTransposedRight(
          left.wrap(filterMatrix, 0, filters.length, patchLength),
          right.wrap(unfolded, 0, columns, patchLength),
          result.wrap(products, 0, filters.length, columns));
      products.copyTo(0, sums, 0, filters.length * columns);
      for (int i = 0; i < images; i++) {
        for (int map = 0; map < maps; map++) {
          pool(first + i, map, map * CORNERS * columns + i * origins.length, columns);
        }
        applyRelu(pooled);
        activated.copyFrom((first + i) * pooled.length, pooled, 0, pooled.length);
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
    Arrays.fill(parameters, 0);
    for (int row = 0; row < rows; row++) {
      readImage(input, row);
      byOutputs.copyTo(row * deltas.length, deltas, 0, deltas.length);
      activated.copyTo(row * pooled.length, pooled, 0, pooled.length);
      multiplyByReluSlopes(deltas, pooled);
      if (byInputs == null) {
        for (int map = 0; map < maps; map++) {
          addWindows(row, map);
        }
      } else {
        Arrays.fill(byPadded, 0);
        for (int pool = 0; pool < origins.length; pool++) {
          backwardThroughPatch(row, pool);
        }
        writeImage(byInputs, row);
      }
    }
    for (int filter = 0; filter < filters.length; filter++) {
      takeFilterGradient(filter);
    }
    gradient.copyFrom(firstParameter, parameters, 0, parameters.length);
  }

  @Override
  public void close() {
    CloseHelper.closeAll(filterMatrix, unfolded, products, activated);
  }

  private void readFilter(int filter) {
    int from = maps + filter / CORNERS * places.length;
    int corner = offset(filter % CORNERS, PATCH * channels);
    for (int i = 0; i < places.length; i++) {
      filters[filter][corner + places[i]] = parameters[from + i];
    }
    filterMatrix.copyFrom(filter * patchLength, filters[filter], 0, patchLength);
  }

  private void takeFilterGradient(int filter) {
    int to = maps + filter / CORNERS * places.length;
    int corner = offset(filter % CORNERS, PATCH * channels);
    for (int i = 0; i < places.length; i++) {
      parameters[to + i] += filterGradients[filter][corner + places[i]];
    }
    Arrays.fill(filterGradients[filter], 0);
  }

  /** Returns the distance of a corner's window from the start of its patch. */
  private int offset(int corner, int lineLength) {
    return (corner >> 1) * lineLength + (corner & 1) * channels;
  }

  private void readImage(ParameterVector input, int row) {
    input.copyTo(row * image.length, image, 0, image.length);
    for (int line = 0, width = shape.width(); line * width < image.length; line++) {
      for (int x = 0, to = paddedLine(line); x < width; x++) {
        padded[to + x * channels] = image[line * width + x];
      }
    }
  }

  private void writeImage(ParameterVector byInputs, int row) {
    for (int line = 0, width = shape.width(); line * width < image.length; line++) {
      for (int x = 0, from = paddedLine(line); x < width; x++) {
        image[line * width + x] = byPadded[from + x * channels];
      }
    }
    byInputs.copyFrom(row * image.length, image, 0, image.length);
  }

  /** Returns where a line of the channels-first image starts in the padded one. */
  private int paddedLine(int line) {
    int y = line % shape.height() + shape.padding();
    return y * stride + shape.padding() * channels + line / shape.height();
  }

  private void copyPatch(int pool, float[] target, int at) {
    int from = origins[pool];
    for (int down = 0; down < PATCH; down++, from += stride) {
      if (channels == 1) {
        // With a constant length, the compiler replaces the call by six moves.
        System.arraycopy(padded, from, target, at + down * PATCH, PATCH);
      } else {
        System.arraycopy(padded, from, target, at + down * PATCH * channels, PATCH * channels);
      }
    }
  }

  /**
   * Pools one map of one image. Bias and ReLU are monotonic, so they can follow.
   *
   * @param start the index in Z of the first pool's first corner
   * @param columns of Z, which is the distance between corners
   */
  private void pool(int row, int map, int start, int columns) {
    int output = map * origins.length;
    int firstWinner = row * pooled.length + output;
    float bias = parameters[map];
    for (int pool = 0; pool < lastCorners.length; pool++) {
      int at = start + pool;
      int top = isLess(at, at + columns) & lastCorners[pool] & 1;
      int bottom = 2 + (isLess(at + 2 * columns, at + 3 * columns) & lastCorners[pool] & 1);
      int isLower = isLess(at + top * columns, at + bottom * columns) & -(lastCorners[pool] >> 1);
      int winner = top + ((bottom - top) & isLower);
      winners[firstWinner + pool] = (byte) winner;
      pooled[output + pool] = sums[at + winner * columns] + bias;
    }
  }

  /** Returns −1 if the first sum is less, or else 0. A branch would often be mispredicted. */
  private int isLess(int first, int second) {
    return Float.floatToRawIntBits(sums[first] - sums[second]) >> 31;
  }

  /** Returns 0 for ±0, or else 1, without a branch. */
  private static int countIfNonzero(float value) {
    return -(Float.floatToRawIntBits(value) & Integer.MAX_VALUE) >>> 31;
  }

  /**
   * Adds one image's part of a map's gradient straight from the image. The patches of a first layer
   * are too short for vector instructions.
   */
  private void addWindows(int row, int map) {
    int output = map * origins.length;
    int firstWinner = row * pooled.length + output;
    int active = 0;
    float sum = 0;
    for (int pool = 0; pool < origins.length; pool++) {
      float delta = deltas[output + pool];
      activeIndices[active] = origins[pool] + offset(winners[firstWinner + pool], stride);
      activeDeltas[active] = delta;
      active += countIfNonzero(delta);
      sum += delta;
    }
    parameters[map] += sum;
    for (int down = 0; down < KERNEL; down++) {
      for (int x = 0; x < KERNEL * channels; x += KERNEL) {
        addFive(
            active, down * stride + x, filterGradients[map * CORNERS], down * PATCH * channels + x);
      }
    }
  }

  /** Adds five adjacent values of each active window, times its delta, with sums in registers. */
  private void addFive(int active, int inWindow, float[] target, int at) {
    float a = 0;
    float b = 0;
    float c = 0;
    float d = 0;
    float e = 0;
    for (int i = 0; i < active; i++) {
      int from = activeIndices[i] + inWindow;
      float delta = activeDeltas[i];
      a += delta * padded[from];
      b += delta * padded[from + 1];
      c += delta * padded[from + 2];
      d += delta * padded[from + 3];
      e += delta * padded[from + 4];
    }
    target[at] += a;
    target[at + 1] += b;
    target[at + 2] += c;
    target[at + 3] += d;
    target[at + 4] += e;
  }

  /** Adds one pool's part of the gradients of all maps, and of the image (col2im). */
  private void backwardThroughPatch(int row, int pool) {
    int active = 0;
    for (int map = 0, output = pool; map < maps; map++, output += origins.length) {
      activeIndices[active] = map * CORNERS + winners[row * pooled.length + output];
      activeDeltas[active] = deltas[output];
      active += countIfNonzero(deltas[output]);
      parameters[map] += deltas[output];
    }
    copyPatch(pool, patch, 0);
    Arrays.fill(byPatch, 0);
    for (int i = 0; i < active; i++) {
      addProducts(activeDeltas[i], filters[activeIndices[i]], filterGradients[activeIndices[i]]);
    }
    int line = PATCH * channels;
    for (int down = 0; down < PATCH; down++) {
      for (int i = 0, to = origins[pool] + down * stride; i < line; i++) {
        byPadded[to + i] += byPatch[down * line + i];
      }
    }
  }

  private void addProducts(float delta, float[] filter, float[] byFilter) {
    for (int i = 0; i < byFilter.length; i++) {
      byFilter[i] += delta * patch[i];
      byPatch[i] += delta * filter[i];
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
