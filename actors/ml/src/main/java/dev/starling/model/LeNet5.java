package dev.starling.model;

import dev.starling.model.ConvolutionalNetwork.Shape;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * LeNet-5 as papers write it in PyTorch: convolutions to 6 maps, with a padding of 2, and to 16
 * maps, then dense layers of 120 and 84 units. The widths are those of LeCun, Bottou, Bengio and
 * Haffner, "Gradient-based learning applied to document recognition" (1998).
 *
 * @param name {@code lenet5} for square greyscale or RGB images, or {@code
 *     lenet5:CHANNELSxHEIGHTxWIDTH}
 */
public record LeNet5(String name) implements ModelSpec {
  private static final Pattern NAME =
      Pattern.compile("lenet5(?::([1-9]\\d{0,4})x([1-9]\\d{0,4})x([1-9]\\d{0,4}))?");

  /** The second pooling would leave nothing of a smaller image. */
  private static final int SMALLEST_SIDE = 12;

  public LeNet5 {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "lenet5 takes the shape of the images as CHANNELSxHEIGHTxWIDTH, such as lenet5:3x32x48;"
              + " got '%s'".formatted(name));
    }
  }

  public static boolean isNamedBy(String model) {
    return NAME.matcher(model).matches();
  }

  @Override
  public Model create(int features, int classes, int maxBatch) {
    if (classes < 2) {
      throw new IllegalArgumentException(
          "the model lenet5 is a classifier, but the data have a regression target;"
              + " use linear or mlp");
    }
    return new ConvolutionalNetwork(shape(features), classes, maxBatch);
  }

  /**
   * Returns the network for images of {@code features} values.
   *
   * @throws IllegalArgumentException if the images do not have the named shape, or are too small
   */
  public Shape shape(int features) {
    int channels = StrictMath.sqrt(features) % 1 == 0 ? 1 : 3;
    int height = (int) StrictMath.sqrt((double) features / channels);
    int width = height;
    Matcher stated = NAME.matcher(name);
    if (stated.matches() && stated.group(1) != null) {
      channels = Integer.parseInt(stated.group(1));
      height = Integer.parseInt(stated.group(2));
      width = Integer.parseInt(stated.group(3));
    }
    if ((long) channels * height * width != features) {
      throw new IllegalArgumentException(
          ("the model %s does not fit the data's %d features: lenet5 is for square greyscale or RGB"
                  + " images, and lenet5:CHANNELSxHEIGHTxWIDTH for others, with one feature for"
                  + " each value")
              .formatted(name, features));
    }
    if (Math.min(height, width) < SMALLEST_SIDE) {
      throw new IllegalArgumentException(
          "the model lenet5 needs images of at least %d × %d pixels, not %d × %d; use lenet or mlp"
              .formatted(SMALLEST_SIDE, SMALLEST_SIDE, height, width));
    }
    Convolution first = new Convolution(channels, height, width, 6, 2, false);
    return new Shape(first, first.then(16, 0), List.of(120, 84));
  }
}
