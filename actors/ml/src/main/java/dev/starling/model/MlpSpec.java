package dev.starling.model;

import java.util.stream.Stream;

/**
 * A multilayer perceptron: hidden layers of the given widths, then a softmax for classification or
 * one linear output with squared loss for regression.
 */
final class MlpSpec implements ModelSpec {
  private final int[] widths;
  private final Activation activation;

  private MlpSpec(int[] widths, Activation activation) {
    this.widths = widths;
    this.activation = activation;
  }

  /** Parses {@code WIDTH[,WIDTH…][:relu|:tanh]}. */
  static MlpSpec parse(String text) {
    int colon = text.indexOf(':');
    String widths = colon < 0 ? text : text.substring(0, colon);
    String activation = colon < 0 ? "relu" : text.substring(colon + 1);
    return new MlpSpec(parseWidths("mlp", widths), parseActivation(activation));
  }

  @Override
  public Model create(int features, int classes, int maxBatch) {
    return classes == 0
        ? new Network(features, widths, activation, 1, Loss.SQUARED, maxBatch)
        : new Network(features, widths, activation, classes, Loss.SOFTMAX, maxBatch);
  }

  /** Parses the hidden widths of the model {@code kind}. */
  static int[] parseWidths(String kind, String text) {
    return Stream.of(text.split(",", -1)).mapToInt(part -> parseWidth(kind, part.trim())).toArray();
  }

  private static int parseWidth(String kind, String text) {
    try {
      int width = Integer.parseInt(text);
      if (width > 0) {
        return width;
      }
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(widthMessage(kind, text), e);
    }
    throw new IllegalArgumentException(widthMessage(kind, text));
  }

  private static String widthMessage(String kind, String text) {
    return "'%s' is not a valid hidden layer width; use, for example, %s:100 or %s:100,50"
        .formatted(text, kind, kind);
  }

  private static Activation parseActivation(String text) {
    return switch (text) {
      case "relu" -> Activation.RELU;
      case "tanh" -> Activation.TANH;
      default ->
          throw new IllegalArgumentException(
              "unknown activation '" + text + "'; known: relu, tanh");
    };
  }
}
