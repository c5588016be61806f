package dev.starling.model.dl4j;

import java.util.Arrays;

/**
 * The im2col index table of a convolution. The unfolded matrix has one row per channel and kernel
 * position, and one column per window. An image array has one extra element after its pixels, which
 * represents all padding. Immutable.
 */
final class ImageWindows {
  private final int[] pixelAt;
  private final int pixels;
  private final int windows;

  /** The geometry of one image axis, in pixels; {@code margin} is the leading padding. */
  record Axis(int length, int kernel, int stride, int margin, int dilation, int windows) {
    /** Returns the pixel index, which is negative within the padding. */
    private int pixel(int window, int place) {
      int pixel = window * stride + place * dilation - margin;
      return pixel < length ? pixel : -1;
    }
  }

  ImageWindows(int channels, Axis down, Axis across) {
    pixels = channels * down.length() * across.length();
    windows = down.windows() * across.windows();
    int places = down.kernel() * across.kernel();
    pixelAt = new int[Math.multiplyExact(channels * places, windows)];
    for (int at = 0; at < pixelAt.length; at++) {
      int window = at % windows;
      int place = at / windows % places;
      int channel = at / windows / places;
      int y = down.pixel(window / across.windows(), place / across.kernel());
      int x = across.pixel(window % across.windows(), place % across.kernel());
      pixelAt[at] = y < 0 || x < 0 ? pixels : (channel * down.length() + y) * across.length() + x;
    }
  }

  /** Returns the number of pixels over all channels. */
  int pixels() {
    return pixels;
  }

  int rows() {
    return pixelAt.length / windows;
  }

  int columns() {
    return windows;
  }

  void unfold(float[] image, float[] matrix) {
    image[pixels] = 0;
    for (int at = 0; at < pixelAt.length; at++) {
      matrix[at] = image[pixelAt[at]];
    }
  }

  /** Computes col2im: each pixel becomes the sum of all matrix entries that refer to it. */
  void fold(float[] matrix, float[] image) {
    Arrays.fill(image, 0);
    for (int at = 0; at < pixelAt.length; at++) {
      image[pixelAt[at]] += matrix[at];
    }
  }
}
