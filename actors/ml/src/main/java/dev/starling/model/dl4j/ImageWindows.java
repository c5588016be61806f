package dev.starling.model.dl4j;

import java.util.Arrays;

/**
 * What the windows of a convolution see of an image, as a matrix: a row for each channel and place
 * within a window, a column for each window. An image has one number more than pixels, which stands
 * for all of the margin. Immutable.
 */
final class ImageWindows {
  private final int[] pixelAt;
  private final int pixels;
  private final int windows;

  /** One direction of an image, in pixels; {@code margin} is that before the first. */
  record Axis(int length, int kernel, int stride, int margin, int dilation, int windows) {
    /** Below 0 in the margin. */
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

  /** Of all channels. */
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

  /** The way back: each pixel is the sum over all places that saw it. */
  void fold(float[] matrix, float[] image) {
    Arrays.fill(image, 0);
    for (int at = 0; at < pixelAt.length; at++) {
      image[pixelAt[at]] += matrix[at];
    }
  }
}
