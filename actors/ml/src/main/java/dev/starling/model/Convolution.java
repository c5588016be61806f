package dev.starling.model;

/**
 * The shape of a 5 × 5 convolution with stride 1, followed by ReLU and 2 × 2 max pooling. Its slice
 * of θ holds b, then W as maps × channels × 5 × 5, as in DL4J.
 *
 * @param height of the input, in pixels
 * @param maps number of output channels
 * @param padding zeros on each side of the input
 * @param poolsEdge whether an odd last row or column is pooled, as with PyTorch's {@code ceil_mode}
 */
public record Convolution(
    int channels, int height, int width, int maps, int padding, boolean poolsEdge) {
  public static final int KERNEL = 5;

  /** Returns the convolution that takes this one's output. */
  public Convolution then(int nextMaps, int nextPadding) {
    return new Convolution(maps, pooled(height), pooled(width), nextMaps, nextPadding, poolsEdge);
  }

  /** Returns the number of weights of one map. */
  public int fanIn() {
    return channels * KERNEL * KERNEL;
  }

  public int parameters() {
    return Math.multiplyExact(maps, 1 + fanIn());
  }

  int inputs() {
    return channels * height * width;
  }

  int outputs() {
    return Math.multiplyExact(maps, pooled(height) * pooled(width));
  }

  /** Returns what the convolution leaves of the input's height or width. */
  int convolved(int side) {
    return side + 2 * padding - KERNEL + 1;
  }

  /** Returns what convolution and pooling leave of the input's height or width. */
  int pooled(int side) {
    return (convolved(side) + (poolsEdge ? 1 : 0)) / 2;
  }
}
