package dev.starling.ops.onnx;

import dev.starling.saved.ModelDescription;
import java.util.Optional;
import onnx.Onnx;

/**
 * A model in the Open Neural Network Exchange format, which takes cells as a table has them and
 * gives out what the model tells. Stateless.
 */
public final class OnnxFile {
  /** Of ONNX 1.8, which every runtime since 2020 reads. */
  private static final int IR_VERSION = 7;

  private static final int OPERATORS = 13;
  private static final int TABLE_OPERATORS = 1;

  /** Protocol buffers end at 2 GiB; what is no parameter takes far less than the rest. */
  private static final int MAX_PARAMETERS = 500_000_000;

  private OnnxFile() {}

  /** Why {@code model} cannot be written so; empty when it can. */
  public static Optional<String> obstacle(ModelDescription model) {
    if (model.layers().isEmpty()) {
      return Optional.of(model.model() + " alone knows what its numbers mean");
    }
    return model.parameters() <= MAX_PARAMETERS
        ? Optional.empty()
        : Optional.of(
            "%,d parameters are above the %,d that such a file holds"
                .formatted(model.parameters(), MAX_PARAMETERS));
  }

  /**
   * The bytes of the file.
   *
   * @param model one without an {@link #obstacle}
   * @param theta as long as {@code model} says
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
