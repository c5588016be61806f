package dev.starling.ops.onnx;

import dev.starling.saved.NewNames;
import java.util.Arrays;
import java.util.List;
import onnx.Onnx;
import onnx.Onnx.AttributeProto;
import onnx.Onnx.TensorProto.DataType;
import onnx.Onnx.TensorShapeProto.Dimension;

/**
 * An ONNX graph that grows node by node, in the order in which it is computed. Values are known by
 * their names, which are {@link NewNames}. Used by one thread.
 */
final class Graph {
  /** Operators for tables, which are no part of ONNX's own. */
  static final String TABLES = "ai.onnx.ml";

  private static final String ROWS = "N";

  private final Onnx.GraphProto.Builder graph = Onnx.GraphProto.newBuilder();
  private final NewNames names = new NewNames();

  /** Takes in rows × {@code columns} values. */
  String input(String name, DataType type, int columns) {
    String own = names.of(name);
    graph.addInput(value(own, type, rows(), columns(columns)));
    return own;
  }

  /** Gives out one value for each row. */
  String output(String name, DataType type) {
    String own = names.of(name);
    graph.addOutput(value(own, type, rows()));
    return own;
  }

  /** Gives out rows × {@code columns} values. */
  String output(String name, DataType type, int columns) {
    String own = names.of(name);
    graph.addOutput(value(own, type, rows(), columns(columns)));
    return own;
  }

  /** Names a tensor that is a part of the file. */
  String constant(String name, Onnx.TensorProto tensor) {
    String own = names.of(name);
    graph.addInitializer(tensor.toBuilder().setName(own));
    return own;
  }

  /**
   * Computes a value.
   *
   * @param name of the value
   * @return its name as it is in the end
   */
  String node(String name, String operator, List<String> inputs, AttributeProto... attributes) {
    String own = names.of(name);
    compute(own, operator, inputs, attributes);
    return own;
  }

  /** Computes an output, which has its name already. */
  void compute(String output, String operator, List<String> inputs, AttributeProto... attributes) {
    graph.addNode(
        Onnx.NodeProto.newBuilder()
            .setName(output)
            .setOpType(operator)
            .addAllInput(inputs)
            .addOutput(output)
            .addAllAttribute(Arrays.asList(attributes)));
  }

  /** As {@link #node}, by an operator of {@link #TABLES}. */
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
