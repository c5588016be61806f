package dev.starling.ops.onnx;

import dev.starling.data.FeatureColumn;
import dev.starling.data.HeapFullException;
import dev.starling.model.LeNet5;
import dev.starling.saved.ModelDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onnx.Onnx;

/**
 * Exports a model to ONNX (Open Neural Network Exchange). The graph includes preprocessing, except
 * for the parsing of text, which {@link #instructions} leaves to the caller. Stateless.
 */
public final class OnnxFile {
  /** The IR version of ONNX 1.8. */
  private static final int IR_VERSION = 7;

  private static final int OPERATORS = 13;
  private static final int TABLE_OPERATORS = 1;

  /**
   * Protocol buffers are limited to 2 GiB; the rest of the graph easily fits in what this leaves.
   */
  private static final int MAX_PARAMETERS = 500_000_000;

  /** Heap for a node or a constant, with its name. */
  private static final long BYTES_PER_ENTRY = 450;

  /** A category has four spellings, each as a string and as bytes. */
  private static final long SPELLING_COPIES = 8;

  private static final String INPUTS =
      "Pass numbers as float64, with NaN for a missing value and 1 and 0 for true and false. Pass"
          + " categories as strings with at most one space on either side.";

  private OnnxFile() {}

  /** Returns why {@code model} cannot be exported; empty if it can. */
  public static Optional<String> obstacle(ModelDescription model) {
    return obstacle(model, Runtime.getRuntime().maxMemory());
  }

  static Optional<String> obstacle(ModelDescription model, long heapBytes) {
    if (model.layers().isEmpty() && !LeNet5.isNamedBy(model.model())) {
      return Optional.of(
          model.model() + " is a custom model whose computation Starling cannot export");
    }
    if (model.parameters() > MAX_PARAMETERS) {
      return Optional.of(
          "%,d parameters exceed the ONNX export limit of %,d"
              .formatted(model.parameters(), MAX_PARAMETERS));
    }
    long bytes = minBytes(model);
    return HeapFullException.fits(bytes, heapBytes)
        ? Optional.empty()
        // Serializing takes up to as much again.
        : Optional.of(HeapFullException.of("the export", 2 * bytes, null).getMessage());
  }

  /** Returns a lower bound on the heap for θ and the graph. */
  private static long minBytes(ModelDescription model) {
    long entries = model.embeddings().stream().mapToLong(EmbeddingNodes::entries).sum();
    long categories =
        model.data().columns().stream()
            .flatMap(column -> column.categories().stream())
            .mapToLong(category -> SPELLING_COPIES * category.length())
            .sum();
    return BYTES_PER_ENTRY * entries + categories + 2L * Float.BYTES * model.parameters();
  }

  /** Returns what the caller must know beyond the types of the inputs, one line each. */
  public static List<String> instructions(ModelDescription model) {
    List<String> lines = new ArrayList<>();
    Set<String> outputs =
        model.data().target().isNumber() ? Set.of("prediction") : Set.of("label", "probabilities");
    for (FeatureColumn column : model.data().columns()) {
      String name = model.data().inputName(column.name());
      if (column.isTime()) {
        lines.add(
            "pass '%s' as seconds since 1970-01-01 UTC, because ONNX cannot parse dates"
                .formatted(name));
      }
      if (model.data().units().containsKey(column.name())) {
        lines.add(
            "pass the duration '%s' in %s"
                .formatted(name, model.data().units().get(column.name())));
      }
      if (outputs.contains(name)) {
        lines.add(
            "the output '%s' is named '%s_', because an input has that name".formatted(name, name));
      }
    }
    return lines;
  }

  /**
   * Serializes the model.
   *
   * @param model a model without an {@link #obstacle}
   * @param theta the parameters, as many as {@code model} declares
   */
  public static byte[] of(ModelDescription model, float[] theta) {
    Graph graph = new Graph();
    FeatureNodes columns = new FeatureNodes(graph, model.data());
    String features =
        model.embeddings().isEmpty()
            ? columns.add()
            : new EmbeddingNodes(graph).add(model.embeddings(), theta, columns.addColumns());
    new NetworkNodes(graph, model, theta).add(features);
    return Onnx.ModelProto.newBuilder()
        .setIrVersion(IR_VERSION)
        .setProducerName("Starling")
        .setDocString(String.join("\n", INPUTS, String.join("\n", instructions(model))).strip())
        .setProducerVersion(model.starling())
        .addOpsetImport(Onnx.OperatorSetIdProto.newBuilder().setDomain("").setVersion(OPERATORS))
        .addOpsetImport(
            Onnx.OperatorSetIdProto.newBuilder()
                .setDomain(Graph.TABLES)
                .setVersion(TABLE_OPERATORS))
        .setGraph(graph.build(model.model()))
        .build()
        .toByteArray();
  }
}
