package dev.starling.model;

/** The properties of a model that a run's defaults depend on, known without loading the model. */
public enum ModelTraits {
  /** {@code linear}, {@code logistic} and {@code softmax}. */
  LINEAR,
  MLP,
  TABULAR,
  /** A convolutional network, a DL4J or PyTorch network, a user's class, or an unknown name. */
  OTHER;

  /** Returns the traits of a model name, such as {@code mlp:64}. */
  public static ModelTraits of(String model) {
    return switch (model.split(":", 2)[0]) {
      case "linear", "logistic", "softmax" -> LINEAR;
      case "mlp" -> MLP;
      case "tabular" -> TABULAR;
      default -> OTHER;
    };
  }

  /**
   * Returns whether the model has a {@link ColumnEmbedding} per column instead of one-hot input.
   */
  public boolean embedsColumns() {
    return this == TABULAR;
  }
}
