package dev.starling.ops.onnx;

import dev.starling.data.AsinhTransform;
import dev.starling.data.ColumnMapping;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.TimeFeatures;
import dev.starling.data.table.encoding.MappedCells;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import onnx.Onnx.TensorProto.DataType;

/**
 * Builds the preprocessing nodes of the graph: one-hot encoding of categorical columns, time
 * features, imputation of missing values, and standardization.
 *
 * <p>Numeric inputs are doubles and are standardized in double precision, as in training: in
 * float32, years, amounts of money and other values with a large mean lose their differences.
 */
record FeatureNodes(Graph graph, DataSchema data) {
  /** Name of the single input used when all columns are numeric and unnamed. */
  private static final String FEATURES = "features";

  private static final NumberText NUMBERS = NumberText.withAnyMinus(false);

  /**
   * Adds the inputs and the preprocessing nodes.
   *
   * @return the name of the float32 tensor of shape rows × features
   */
  String add() {
    String values = hasOneInput() ? oneInput() : concatenated(data.columns(), inputs());
    return standardized(values, isNaN(values));
  }

  /**
   * Adds the inputs, and preprocesses them for a model with embeddings.
   *
   * @return tensors of shape rows × 1 in the order of the columns: the int64 index of a category,
   *     or each float32 feature of another column, with NaN for a missing value
   */
  List<String> addColumns() {
    if (hasOneInput()) {
      return separated(oneInput());
    }
    List<String> inputs = inputs();
    List<FeatureColumn> numeric = new ArrayList<>();
    List<String> numericInputs = new ArrayList<>();
    for (int i = 0; i < inputs.size(); i++) {
      if (!data.columns().get(i).isCategorical()) {
        numeric.add(data.columns().get(i));
        numericInputs.add(inputs.get(i));
      }
    }
    List<String> tensors =
        numeric.isEmpty()
            ? new ArrayList<>()
            : new FeatureNodes(graph, new DataSchema(numeric, data.target()))
                .separated(concatenated(numeric, numericInputs));
    int position = 0;
    for (int i = 0; i < inputs.size(); i++) {
      FeatureColumn column = data.columns().get(i);
      if (column.isCategorical()) {
        tensors.add(position, index(inputs.get(i), column));
      }
      position += column.isCategorical() ? 1 : column.features();
    }
    return tensors;
  }

  /** Returns a tensor per standardized feature, in which a missing value is NaN. */
  private List<String> separated(String values) {
    String missing = isNaN(values);
    String all =
        apply(
            "Where",
            missing,
            graph.constant("NaN", Tensors.scalar(Float.NaN)),
            standardized(values, missing));
    List<String> tensors = new ArrayList<>();
    for (int feature = 0, count = data.features(); feature < count; feature++) {
      String position = graph.constant("position " + feature, Tensors.list(feature));
      tensors.add(
          graph.node(
              "number " + feature, "Gather", List.of(all, position), Tensors.attribute("axis", 1)));
    }
    return tensors;
  }

  private String standardized(String values, String missing) {
    String fillings = graph.constant("fillings", Tensors.row(fillings()));
    String filled = graph.node("filled", "Where", List.of(missing, fillings, values));
    return graph.node(
        "scaled",
        "Cast",
        List.of(scaled(compressed(filled))),
        Tensors.attribute("to", DataType.FLOAT_VALUE));
  }

  /** Tests in float32, because older runtimes have no IsNaN for doubles. */
  private String isNaN(String values) {
    return graph.node("is missing", "IsNaN", List.of(cast(values, DataType.FLOAT_VALUE)));
  }

  private String cast(String values, int type) {
    return graph.node(values + " cast", "Cast", List.of(values), Tensors.attribute("to", type));
  }

  private boolean hasOneInput() {
    return !data.isNamed()
        && data.mapping().isEmpty()
        && data.columns().stream().noneMatch(column -> column.isCategorical() || column.isTime());
  }

  private String oneInput() {
    return graph.input(FEATURES, DataType.DOUBLE, data.columns().size());
  }

  private List<String> inputs() {
    List<String> inputs = new ArrayList<>();
    for (FeatureColumn column : data.columns()) {
      ColumnMapping mapping = data.mapping().get(column.name());
      if (mapping == null || column.isCategorical() || column.isTime()) {
        DataType type = column.isCategorical() ? DataType.STRING : DataType.DOUBLE;
        inputs.add(graph.input(data.inputName(column.name()), type, 1));
      } else {
        inputs.add(mappedNumbers(mapping));
      }
    }
    return inputs;
  }

  /** Adds an input of numbers, which is a string if its mapping turns texts into numbers. */
  private String mappedNumbers(ColumnMapping mapping) {
    if (mapping.values().keySet().stream().noneMatch(cell -> Double.isNaN(NUMBERS.of(cell)))) {
      return converted(graph.input(mapping.from(), DataType.DOUBLE, 1), mapping);
    }
    String input = graph.input(mapping.from(), DataType.STRING, 1);
    Map<String, Long> indices = new LinkedHashMap<>();
    CategorySpellings.namedBy(mapping, CategorySpellings.ofMissingValue())
        .forEach(cell -> indices.putIfAbsent(cell, (long) indices.size()));
    // The index after the last is that of all other cells, which must be numbers.
    double[] values = new double[indices.size() + 1];
    indices.forEach((cell, index) -> values[index.intValue()] = mapped(mapping, cell.strip()));
    String index = lookUp(input, indices, indices.size());
    String isOther = apply("Equal", index, graph.constant("other", Tensors.list(indices.size())));
    String number = apply("Where", isOther, input, graph.constant("0", Tensors.list(List.of("0"))));
    String table = apply("Squeeze", row(values), graph.constant("axis", Tensors.list(0)));
    return apply(
        "Where",
        isOther,
        converted(cast(number, DataType.DOUBLE_VALUE), mapping),
        apply("Gather", table, index));
  }

  /** Converts the unit, and replaces the numbers that the mapping names. */
  private String converted(String x, ColumnMapping mapping) {
    String scaled = apply("Div", apply("Mul", x, row(mapping.multiply())), row(mapping.divide()));
    String result = apply("Add", scaled, row(mapping.add()));
    for (String cell :
        Stream.concat(mapping.values().keySet().stream(), mapping.missing().stream()).toList()) {
      // Older runtimes have no Equal for doubles. A text is NaN, and equals no number.
      String distance = apply("Abs", apply("Sub", x, row(NUMBERS.of(cell))));
      String isNamed = apply("Less", distance, row(Double.MIN_NORMAL));
      result = apply("Where", isNamed, row(mapped(mapping, cell)), result);
    }
    return result;
  }

  private static double mapped(ColumnMapping mapping, String cell) {
    String text = MappedCells.of(mapping, cell);
    return Double.isNaN(NUMBERS.of(text)) ? NumberText.parseBoolean(text) : NUMBERS.of(text);
  }

  private String concatenated(List<FeatureColumn> columns, List<String> inputs) {
    List<String> values = new ArrayList<>();
    for (int i = 0; i < inputs.size(); i++) {
      FeatureColumn column = columns.get(i);
      values.add(column.isCategorical() ? oneHot(inputs.get(i), column) : inputs.get(i));
      if (column.isTime() && column.features() > 1) {
        values.add(fourierTerms(inputs.get(i), column.time()));
      }
    }
    return graph.node("values", "Concat", values, Tensors.attribute("axis", 1));
  }

  /** Maps a category to its index, and an unknown one to the number of categories. */
  private String index(String input, FeatureColumn column) {
    ColumnMapping mapping = data.mapping().get(column.name());
    return lookUp(
        input,
        mapping == null ? CategorySpellings.of(column) : CategorySpellings.of(column, mapping),
        column.categories().size());
  }

  private String lookUp(String input, Map<String, Long> indices, long ofOthers) {
    return graph.tableNode(
        input + " index",
        "CategoryMapper",
        input,
        Tensors.attribute("cats_strings", List.copyOf(indices.keySet())),
        Tensors.attribute("cats_int64s", indices.values().stream().mapToLong(i -> i).toArray()),
        Tensors.attribute("default_int64", ofOthers));
  }

  /** One-hot encodes a column; an unknown category becomes the pooled feature, or all zeros. */
  private String oneHot(String input, FeatureColumn column) {
    String index = index(input, column);
    String all =
        graph.constant(
            input + " indices", Tensors.list(LongStream.range(0, column.features()).toArray()));
    return cast(
        graph.node(input + " one-hot", "Equal", List.of(index, all)), DataType.DOUBLE_VALUE);
  }

  private String fourierTerms(String seconds, TimeFeatures time) {
    double[] frequencies = new double[time.size() - 1];
    boolean[] isSine = new boolean[frequencies.length];
    for (int i = 0; i < frequencies.length; i++) {
      frequencies[i] = 2 * Math.PI / time.periodsSeconds().get(i / 2);
      isSine[i] = i % 2 == 0;
    }
    String angles = apply("Mul", seconds, row(frequencies));
    String sines = apply("Sin", angles);
    String terms =
        apply(
            "Where", graph.constant("is sine", Tensors.row(isSine)), sines, cosines(angles, sines));
    return apply("Where", isNaN(seconds), row(0), terms);
  }

  /**
   * Older runtimes have no Cos for doubles. A model may have knots within 1e-11 of a zero of the
   * cosine, so the angle must not be rounded again, as in sin(x + π/2). Doubling and halving are
   * exact: cos x is sin 2x / (2 sin x) near its zeros, and 1 − 2 sin²(x/2) near those of the sine.
   */
  private String cosines(String angles, String sines) {
    String quotient =
        apply("Div", apply("Sin", apply("Add", angles, angles)), apply("Add", sines, sines));
    String half = apply("Sin", apply("Mul", angles, row(0.5)));
    String difference = apply("Sub", row(1), apply("Mul", half, apply("Add", half, half)));
    return apply("Where", apply("Less", apply("Abs", sines), row(0.5)), difference, quotient);
  }

  /** Applies each {@link AsinhTransform}, by its formula because Asinh takes only float32. */
  private String compressed(String values) {
    List<Scale> scales = data.scales();
    if (scales.stream().allMatch(Scale::isLinear)) {
      return values;
    }
    double[] medians = new double[scales.size()];
    double[] spreads = new double[scales.size()];
    boolean[] isLinear = new boolean[scales.size()];
    for (int i = 0; i < isLinear.length; i++) {
      isLinear[i] = scales.get(i).isLinear();
      medians[i] = isLinear[i] ? 0 : scales.get(i).asinh().median();
      spreads[i] = isLinear[i] ? 1 : scales.get(i).asinh().spread();
    }
    String x = apply("Div", apply("Sub", values, row(medians)), row(spreads));
    String root = apply("Sqrt", apply("Add", apply("Mul", x, x), row(1)));
    String asinh =
        apply("Mul", apply("Sign", x), apply("Log", apply("Add", apply("Abs", x), root)));
    return apply("Where", graph.constant("is linear", Tensors.row(isLinear)), values, asinh);
  }

  private String apply(String operator, String... inputs) {
    return graph.node(operator, operator, List.of(inputs));
  }

  private String row(double... values) {
    return graph.constant("constant", Tensors.row(values));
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
