package dev.starling.ops.onnx;

import dev.starling.saved.UniqueNames;
import java.util.Arrays;
import java.util.List;
import onnx.Onnx;
import onnx.Onnx.AttributeProto;
import onnx.Onnx.TensorProto.DataType;
import onnx.Onnx.TensorShapeProto.Dimension;

/**
 * Builder of an ONNX graph; nodes are added in topological order. Values are referred to by name,
 * and {@link UniqueNames} makes the names unique. Not thread-safe.
 */
final class Graph {
  /** The operator domain of ONNX-ML, which is separate from the default domain. */
  static final String TABLES = "ai.onnx.ml";

  private static final String ROWS = "N";

  private final Onnx.GraphProto.Builder graph = Onnx.GraphProto.newBuilder();
  private final UniqueNames names = new UniqueNames();

  /** Declares an input of shape rows × {@code columns}. */
  String input(String name, DataType type, int columns) {
    String own = names.of(name);
    graph.addInput(value(own, type, rows(), columns(columns)));
    return own;
  }

  /** Declares an output with one value per row. */
  String output(String name, DataType type) {
    String own = names.of(name);
    graph.addOutput(value(own, type, rows()));
    return own;
  }

  /** Declares an output of shape rows × {@code columns}. */
  String output(String name, DataType type, int columns) {
    String own = names.of(name);
    graph.addOutput(value(own, type, rows(), columns(columns)));
    return own;
  }

  /** Adds a constant tensor as an initializer and returns its name. */
  String constant(String name, Onnx.TensorProto tensor) {
    String own = names.of(name);
    graph.addInitializer(tensor.toBuilder().setName(own));
    return own;
  }

  /**
   * Adds a node that computes an intermediate value.
   *
   * @param name the preferred name of the value
   * @return the unique name that the value was given
   */
  String node(String name, String operator, List<String> inputs, AttributeProto... attributes) {
    String own = names.of(name);
    compute(own, operator, inputs, attributes);
    return own;
  }

  /** Adds a node that computes an already named output. */
  void compute(String output, String operator, List<String> inputs, AttributeProto... attributes) {
    graph.addNode(
        Onnx.NodeProto.newBuilder()
            .setName(output)
            .setOpType(operator)
            .addAllInput(inputs)
            .addOutput(output)
            .addAllAttribute(Arrays.asList(attributes)));
  }

  /** Adds a node like {@link #node}, with an operator of the {@link #TABLES} domain. */
  String tableNode(String name, String operator, String input, AttributeProto... attributes) {
    String own = node(name, operator, List.of(input), attributes);
    graph.getNodeBuilder(graph.getNodeCount() - 1).setDomain(TABLES);
    return own;
  }

  Onnx.GraphProto build(String name) {
    return graph.setName(name).build();
  }

  private static Dimension rows() {
    return Dimension.newBuilder().setDimParam(ROWS).build();
  }

  private static Dimension columns(int columns) {
    return Dimension.newBuilder().setDimValue(columns).build();
  }

  private static Onnx.ValueInfoProto value(String name, DataType type, Dimension... shape) {
    Onnx.TypeProto.Tensor tensor =
        Onnx.TypeProto.Tensor.newBuilder()
            .setElemType(type.getNumber())
            .setShape(Onnx.TensorShapeProto.newBuilder().addAllDim(Arrays.asList(shape)))
            .build();
    return Onnx.ValueInfoProto.newBuilder()
        .setName(name)
        .setType(Onnx.TypeProto.newBuilder().setTensorType(tensor))
        .build();
  }
}
