package dev.starling.model;

import java.util.Arrays;
import java.util.List;

/**
 * The model {@code tabular}: a learnt embedding per column, and then an MLP with dropout. {@code
 * docs/tabular.md} gives an overview.
 *
 * <p>{@link EmbeddingFit} chooses the knots and widths. {@link KnotTable} has the formula and the
 * sources for a number, and {@link CategoryLookup} the rules for a category. A date counts as the
 * numbers of its time and its Fourier terms.
 *
 * <p>The hidden layers have He initialization and the activation {@link Activation#ALGEBRAIC_SILU},
 * which needs no exponential. The output layer starts at 0. {@link RegularizationScale} lowers the
 * dropout and the weight decay of a regression with little noise.
 */
final class TabularSpec implements ModelSpec {
  private static final String DEFAULT_WIDTHS = "128,128,128";
  private static final double DROPOUT = 0.1;

  private final int[] widths;
  private final List<ColumnEmbedding> embeddings;

  private TabularSpec(int[] widths, List<ColumnEmbedding> embeddings) {
    this.widths = widths;
    this.embeddings = embeddings;
  }

  /** Parses {@code tabular[:WIDTH[,WIDTH…]]}. */
  static TabularSpec parse(String name) {
    int colon = name.indexOf(':');
    return new TabularSpec(
        MlpSpec.parseWidths("tabular", colon < 0 ? DEFAULT_WIDTHS : name.substring(colon + 1)),
        List.of());
  }

  boolean hasWidthsOf(TabularSpec other) {
    return Arrays.equals(widths, other.widths);
  }

  @Override
  public ModelSpec withEmbeddings(List<ColumnEmbedding> fitted) {
    return new TabularSpec(widths, fitted);
  }

  @Override
  public Model create(int features, int classes, int maxBatch) {
    if (embeddings.isEmpty()) {
      throw new IllegalArgumentException(
          "the model tabular needs the embeddings that its run fitted and saved in model.json");
    }
    return new Network(
        new EmbeddingBlock(features, embeddings, maxBatch),
        new Network.Hidden(widths, Activation.ALGEBRAIC_SILU, DROPOUT, true),
        Math.max(1, classes),
        classes == 0 ? Loss.SQUARED : Loss.FLUSHED_SOFTMAX,
        maxBatch);
  }
}
