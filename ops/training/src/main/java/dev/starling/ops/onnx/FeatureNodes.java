package dev.starling.ops.onnx;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import java.util.ArrayList;
import java.util.List;
import onnx.Onnx.TensorProto.DataType;

/**
 * Builds the preprocessing nodes of the graph: one-hot encoding of categorical columns, imputation
 * of missing values, and standardization.
 *
 * <p>Numeric inputs are doubles and are standardized in double precision, as in training: in
 * float32, years, amounts of money and other values with a large mean lose their differences.
 */
final class FeatureNodes {
  /** Name of the single input used when all columns are numeric and unnamed. */
  private static final String FEATURES = "features";

  private final Graph graph;
  private final DataSchema data;

  FeatureNodes(Graph graph, DataSchema data) {
    this.graph = graph;
    this.data = data;
  }

  /**
   * Adds the inputs and the preprocessing nodes.
   *
   * @return the name of the float32 tensor of shape rows × features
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
    if (!data.isNamed() && columns.stream().noneMatch(FeatureColumn::isCategorical)) {
      return graph.input(FEATURES, DataType.DOUBLE, columns.size());
    }
    List<String> inputs = new ArrayList<>();
    for (FeatureColumn column : columns) {
      DataType type = column.isCategorical() ? DataType.STRING : DataType.DOUBLE;
      inputs.add(graph.input(column.name(), type, 1));
    }
    List<String> values = new ArrayList<>();
    for (int i = 0; i < inputs.size(); i++) {
      values.add(
          columns.get(i).isCategorical() ? ones(inputs.get(i), columns.get(i)) : inputs.get(i));
    }
    return graph.node("values", "Concat", values, Tensors.attribute("axis", 1));
  }

  /** One-hot encodes a column; an unknown category becomes all zeros. */
  private String ones(String input, FeatureColumn column) {
    String encoded =
        graph.tableNode(
            input + " by word",
            "OneHotEncoder",
            input,
            Tensors.attribute("cats_strings", column.categories()),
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
        .flatMapToDouble(
            column -> column.scales().stream().mapToDouble(each -> column.imputedValue()))
        .toArray();
  }

  /** Standardizes the features. A feature that was constant in training always becomes 0. */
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
