package dev.starling.ops.onnx;

import dev.starling.saved.ModelDescription;
import java.util.Optional;
import onnx.Onnx;

/**
 * Exports a model to ONNX (Open Neural Network Exchange). The graph includes preprocessing, so it
 * maps raw table cells to predictions. Stateless.
 */
public final class OnnxFile {
  /** The IR version of ONNX 1.8, which every runtime since 2020 reads. */
  private static final int IR_VERSION = 7;

  private static final int OPERATORS = 13;
  private static final int TABLE_OPERATORS = 1;

  /**
   * Protocol buffers are limited to 2 GiB; the rest of the graph easily fits in what this leaves.
   */
  private static final int MAX_PARAMETERS = 500_000_000;

  private OnnxFile() {}

  /** Returns why {@code model} cannot be exported; empty if it can. */
  public static Optional<String> obstacle(ModelDescription model) {
    if (model.layers().isEmpty()) {
      return Optional.of(
          model.model() + " is a custom model whose computation Starling cannot export");
    }
    return model.parameters() <= MAX_PARAMETERS
        ? Optional.empty()
        : Optional.of(
            "%,d parameters exceed the ONNX export limit of %,d"
                .formatted(model.parameters(), MAX_PARAMETERS));
  }

  /**
   * Serializes the model.
   *
   * @param model a model without an {@link #obstacle}
   * @param theta the parameters, as many as {@code model} declares
   */
  public static byte[] of(ModelDescription model, float[] theta) {
    Graph graph = new Graph();
    String features = new FeatureNodes(graph, model.data()).add();
    new NetworkNodes(graph, model, theta).add(features);
    return Onnx.ModelProto.newBuilder()
        .setIrVersion(IR_VERSION)
        .setProducerName("Starling")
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
