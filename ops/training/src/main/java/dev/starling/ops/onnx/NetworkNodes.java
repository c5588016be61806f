package dev.starling.ops.onnx;

import dev.starling.data.Scale;
import dev.starling.model.Convolution;
import dev.starling.model.ConvolutionalNetwork.Shape;
import dev.starling.model.Layer;
import dev.starling.model.LeNet5;
import dev.starling.saved.ModelDescription;
import java.util.List;
import onnx.Onnx.TensorProto.DataType;

/**
 * Builds the network's layers and outputs: {@code label} and {@code probabilities} for
 * classification, or {@code prediction} in the target's unit for regression.
 */
final class NetworkNodes {
  private static final float EVEN = 0.5f;

  private final Graph graph;
  private final ModelDescription model;
  private final float[] theta;

  NetworkNodes(Graph graph, ModelDescription model, float[] theta) {
    this.graph = graph;
    this.model = model;
    this.theta = theta;
  }

  /**
   * Adds the layers and the outputs.
   *
   * @param features the name of the float32 tensor of shape rows × features
   */
  void add(String features) {
    String values = features;
    Layer.End end = Layer.End.LINEAR;
    List<Layer> layers = model.layers();
    boolean isConvolutional = LeNet5.isNamedBy(model.model());
    if (isConvolutional) {
      Shape shape = new LeNet5(model.model()).shape(model.data().features());
      values = convolutions(shape.first(), shape.second(), features);
      layers = shape.layers(model.classes().size());
    }
    for (int i = 0; i < layers.size(); i++) {
      end = layers.get(i).end();
      values = ended(end, sums("layer " + (i + 1), layers.get(i), isConvolutional, values));
    }
    switch (end) {
      case SOFTMAX -> addClassOutputs(highest(values), values);
      case SIGMOID -> addClassOutputs(secondOfTwo(values), both(values));
      default -> tellNumber(values);
    }
  }

  private String convolutions(Convolution first, Convolution second, String features) {
    String shape =
        graph.constant(
            "image shape", Tensors.list(-1, first.channels(), first.height(), first.width()));
    String values = graph.node("images", "Reshape", List.of(features, shape));
    values = pooled("convolution 1", first, 0, values);
    values = pooled("convolution 2", second, first.parameters(), values);
    return graph.node("flattened", "Flatten", List.of(values));
  }

  private String pooled(String name, Convolution layer, int offset, String images) {
    int[] shape = {layer.maps(), layer.channels(), Convolution.KERNEL, Convolution.KERNEL};
    String biases = graph.constant(name + " biases", Tensors.slice(theta, offset, layer.maps()));
    String weights =
        graph.constant(name + " weights", Tensors.slice(theta, offset + layer.maps(), shape));
    long[] pads = {layer.padding(), layer.padding(), layer.padding(), layer.padding()};
    String sums =
        graph.node(name, "Conv", List.of(images, weights, biases), Tensors.attribute("pads", pads));
    return graph.node(
        name + " pooled",
        "MaxPool",
        List.of(ended(Layer.End.RELU, sums)),
        Tensors.attribute("kernel_shape", new long[] {2, 2}),
        Tensors.attribute("strides", new long[] {2, 2}));
  }

  private String sums(String name, Layer layer, boolean isTransposed, String values) {
    String weights =
        graph.constant(
            name + " weights",
            isTransposed
                ? Tensors.slice(theta, layer.weights(), layer.outputs(), layer.inputs())
                : Tensors.slice(theta, layer.weights(), layer.inputs(), layer.outputs()));
    String biases =
        graph.constant(name + " biases", Tensors.slice(theta, layer.biases(), 1, layer.outputs()));
    return graph.node(
        name,
        "Gemm",
        List.of(values, weights, biases),
        Tensors.attribute("transB", isTransposed ? 1 : 0));
  }

  private String ended(Layer.End end, String sums) {
    return switch (end) {
      case LINEAR -> sums;
      case RELU -> graph.node(sums + " relu", "Relu", List.of(sums));
      case TANH -> graph.node(sums + " tanh", "Tanh", List.of(sums));
      case ALGEBRAIC_SILU -> algebraicSilu(sums);
      case SIGMOID -> graph.node(sums + " sigmoid", "Sigmoid", List.of(sums));
      case SOFTMAX ->
          graph.node(sums + " softmax", "Softmax", List.of(sums), Tensors.attribute("axis", 1));
    };
  }

  private String algebraicSilu(String x) {
    String three = graph.constant(x + " three", Tensors.scalar(3));
    String half = graph.constant(x + " half", Tensors.scalar(0.5f));
    String square = graph.node(x + " square", "Mul", List.of(x, x));
    String shifted = graph.node(x + " shifted", "Add", List.of(square, three));
    String root = graph.node(x + " root", "Sqrt", List.of(shifted));
    String even = graph.node(x + " even part", "Div", List.of(square, root));
    String twice = graph.node(x + " twice", "Add", List.of(x, even));
    return graph.node(x + " silu", "Mul", List.of(twice, half));
  }

  /** Adds an argmax over the classes; the lower index wins a tie. */
  private String highest(String probabilities) {
    return graph.node(
        "class",
        "ArgMax",
        List.of(probabilities),
        Tensors.attribute("axis", 1),
        Tensors.attribute("keepdims", 0));
  }

  /** Thresholds a binary classifier at 0.5; the second class wins a tie. */
  private String secondOfTwo(String probability) {
    String even = graph.constant("even", Tensors.scalar(EVEN));
    String isSecond = graph.node("is second", "GreaterOrEqual", List.of(probability, even));
    String axis = graph.constant("class axis", Tensors.list(1));
    String flat = graph.node("is second in a row", "Squeeze", List.of(isSecond, axis));
    return graph.node(
        "class", "Cast", List.of(flat), Tensors.attribute("to", DataType.INT64_VALUE));
  }

  private String both(String probability) {
    String one = graph.constant("one", Tensors.scalar(1));
    String other = graph.node("first", "Sub", List.of(one, probability));
    return graph.node("both", "Concat", List.of(other, probability), Tensors.attribute("axis", 1));
  }

  private void addClassOutputs(String index, String probabilities) {
    List<String> classes = model.classes();
    String names = graph.constant("classes", Tensors.list(classes));
    graph.compute(graph.output("label", DataType.STRING), "Gather", List.of(names, index));
    graph.compute(
        graph.output("probabilities", DataType.FLOAT, classes.size()),
        "Identity",
        List.of(probabilities));
  }

  private void tellNumber(String scaled) {
    Scale scale = model.data().target().scale();
    String exact =
        graph.node(
            "number", "Cast", List.of(scaled), Tensors.attribute("to", DataType.DOUBLE_VALUE));
    String deviation = graph.constant("target deviation", Tensors.row(scale.deviation()));
    String mean = graph.constant("target mean", Tensors.row(scale.mean()));
    String stretched = graph.node("stretched", "Mul", List.of(exact, deviation));
    graph.compute(graph.output("prediction", DataType.DOUBLE, 1), "Add", List.of(stretched, mean));
  }
}
