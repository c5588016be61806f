package dev.starling.ops.onnx;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import java.util.ArrayList;
import java.util.List;
import onnx.Onnx.TensorProto.DataType;

/**
 * The nodes that turn cells into features: words into ones and zeros, gaps into their filling, and
 * all to scale.
 *
 * <p>Numbers come in as doubles and are scaled as such, as in training: years, amounts of money and
 * measurements with a large mean lose what tells them apart in float32.
 */
final class FeatureNodes {
  /** The one input for numbers that have no names of their own. */
  private static final String FEATURES = "features";

  private final Graph graph;
  private final DataSchema data;

  FeatureNodes(Graph graph, DataSchema data) {
    this.graph = graph;
    this.data = data;
  }

  /**
   * Adds inputs and nodes.
   *
   * @return rows × features of float32
   */
  String add() {
    String values = values();
    String gaps = graph.node("is gap", "IsNaN", List.of(values));
    String fillings = graph.constant("fillings", Tensors.row(fillings()));
    String filled = graph.node("filled", "Where", List.of(gaps, fillings, values));
    return graph.node(
        "scaled", "Cast", List.of(scaled(filled)), Tensors.attribute("to", DataType.FLOAT_VALUE));
  }

  private String values() {
    List<FeatureColumn> columns = data.columns();
    if (!data.isNamed() && columns.stream().noneMatch(FeatureColumn::holdsWords)) {
      return graph.input(FEATURES, DataType.DOUBLE, columns.size());
    }
    List<String> inputs = new ArrayList<>();
    for (FeatureColumn column : columns) {
      DataType type = column.holdsWords() ? DataType.STRING : DataType.DOUBLE;
      inputs.add(graph.input(column.name(), type, 1));
    }
    List<String> values = new ArrayList<>();
    for (int i = 0; i < inputs.size(); i++) {
      values.add(columns.get(i).holdsWords() ? ones(inputs.get(i), columns.get(i)) : inputs.get(i));
    }
    return graph.node("values", "Concat", values, Tensors.attribute("axis", 1));
  }

  /** A word that is not known is 0 everywhere. */
  private String ones(String input, FeatureColumn column) {
    String encoded =
        graph.tableNode(
            input + " by word",
            "OneHotEncoder",
            input,
            Tensors.attribute("cats_strings", column.words()),
            Tensors.attribute("zeros", 1));
    String axis = graph.constant(input + " axis", Tensors.list(1));
    String flat = graph.node(input + " in a row", "Squeeze", List.of(encoded, axis));
    return graph.node(
        input + " as numbers",
        "Cast",
        List.of(flat),
        Tensors.attribute("to", DataType.DOUBLE_VALUE));
  }

  private double[] fillings() {
    return data.columns().stream()
        .flatMapToDouble(column -> column.scales().stream().mapToDouble(each -> column.filling()))
        .toArray();
  }

  /** What was the same in all of training becomes 0 whatever it is. */
  private String scaled(String filled) {
    List<Scale> scales = data.scales();
    double[] means = scales.stream().mapToDouble(Scale::mean).toArray();
    double[] deviations = new double[scales.size()];
    boolean[] constant = new boolean[scales.size()];
    boolean anyConstant = false;
    for (int i = 0; i < deviations.length; i++) {
      constant[i] = scales.get(i).deviation() == 0;
      deviations[i] = constant[i] ? 1 : scales.get(i).deviation();
      anyConstant |= constant[i];
    }
    String centred =
        graph.node("centred", "Sub", List.of(filled, graph.constant("means", Tensors.row(means))));
    String scaled =
        graph.node(
            "in deviations",
            "Div",
            List.of(centred, graph.constant("deviations", Tensors.row(deviations))));
    return anyConstant
        ? graph.node(
            "without constants",
            "Where",
            List.of(
                graph.constant("is constant", Tensors.row(constant)),
                graph.constant("zero", Tensors.row(0.0)),
                scaled))
        : scaled;
  }
}
