package dev.starling.ops.onnx;

import dev.starling.model.ColumnEmbedding;
import java.util.ArrayList;
import java.util.List;

/** Builds the embeddings of the model {@code tabular}. */
final class EmbeddingNodes {
  private static final int ENTRIES_OF_LOOKUP = 4;
  private static final int ENTRIES_OF_INTERPOLATION = 23;
  private static final int ENTRIES_OF_SEARCH_STEP = 5;

  private final Graph graph;

  EmbeddingNodes(Graph graph) {
    this.graph = graph;
  }

  /** Returns the number of nodes and constants that an embedding and its input add. */
  static int entries(ColumnEmbedding embedding) {
    if (!(embedding instanceof ColumnEmbedding.Numeric numeric)) {
      return ENTRIES_OF_LOOKUP;
    }
    int searchSteps = Integer.SIZE - Integer.numberOfLeadingZeros(numeric.knots().length - 2);
    return ENTRIES_OF_INTERPOLATION + ENTRIES_OF_SEARCH_STEP * searchSteps;
  }

  /**
   * Adds the embeddings, and returns the name of their concatenation.
   *
   * @param inputs one per embedding, from {@link FeatureNodes#addColumns}
   */
  String add(List<ColumnEmbedding> embeddings, float[] theta, List<String> inputs) {
    List<String> vectors = new ArrayList<>();
    int offset = 0;
    for (ColumnEmbedding embedding : embeddings) {
      String input = inputs.get(vectors.size());
      float[] table = embedding.table(theta, offset);
      vectors.add(
          embedding instanceof ColumnEmbedding.Numeric numeric
              ? interpolated(input, numeric, table)
              : lookedUp(input, embedding, table, input));
      offset += table.length;
    }
    return graph.node("embeddings", "Concat", vectors, Tensors.attribute("axis", 1));
  }

  /** Returns the vectors of {@code table} at an index of shape rows × 1. */
  private String lookedUp(String column, ColumnEmbedding embedding, float[] table, String index) {
    int width = embedding.width();
    String vectors =
        graph.constant(column + " table", Tensors.slice(table, 0, table.length / width, width));
    return apply(column, "Flatten", apply(column, "Gather", vectors, index));
  }

  private String interpolated(String x, ColumnEmbedding.Numeric embedding, float[] table) {
    int width = embedding.width();
    String knots = graph.constant(x + " knots", Tensors.list(embedding.knots()));
    String lengths = graph.constant(x + " bins", Tensors.list(differences(embedding.knots(), 1)));
    String bin = bin(x, knots, embedding.knots().length - 1);
    String distance = apply(x, "Sub", x, apply(x, "Gather", knots, bin));
    String weight =
        apply(
            x,
            "Clip",
            apply(x, "Div", distance, apply(x, "Gather", lengths, bin)),
            graph.constant(x + " min", Tensors.scalar(0)),
            graph.constant(x + " max", Tensors.scalar(1)));
    String rise = apply(x, "Mul", weight, lookedUp(x, embedding, differences(table, width), bin));
    String known = apply(x, "Add", lookedUp(x, embedding, table, bin), rise);
    String missing =
        graph.constant(x + " missing", Tensors.slice(table, table.length - width, 1, width));
    return apply(x, "Where", apply(x, "IsNaN", x), missing, known);
  }

  /** Finds the bin of each row by an unrolled binary search, for which ONNX has no operator. */
  private String bin(String x, String knots, int allBins) {
    String lower = graph.constant(x + " first bin", Tensors.list(0));
    for (int bins = allBins; bins > 1; bins -= bins / 2) {
      String middle = apply(x, "Add", lower, graph.constant(x + " half", Tensors.list(bins / 2)));
      lower =
          apply(x, "Where", apply(x, "Less", apply(x, "Gather", knots, middle), x), middle, lower);
    }
    return lower;
  }

  private static float[] differences(float[] values, int lag) {
    float[] differences = new float[values.length - lag];
    for (int i = 0; i < differences.length; i++) {
      differences[i] = values[i + lag] - values[i];
    }
    return differences;
  }

  private String apply(String column, String operator, String... inputs) {
    return graph.node(column + " " + operator, operator, List.of(inputs));
  }
}
